// Reads the flags and validations of each attribute from the Go source of a handwritten resource.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folded } from '../terraform/provider-source.mjs';

const TOKEN = /`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|\/\/.*|\/\*[\s\S]*?\*\/|-?\d[\d.]*\b|\w+|[{}():,*<]/g;
/** A template's directive on a line of its own. Both branches of a condition are read. */
const DIRECTIVE = /^\s*\{\{.*\}\}\s*$/gm;
const FLAGS = ['ForceNew', 'Sensitive', 'WriteOnly', 'Optional', 'Required'];

const VALIDATIONS = ['ValidateFunc', 'MinItems', 'MaxItems', 'ConflictsWith', 'ExactlyOneOf'];

/** The flags that are true, and the source of each validation, by the attribute's folded path. */
export function attributesOf(folder, file) {
  const declarations = declarationsIn(folder);
  const attributes = new Map();
  const note = (path, facts) => attributes.set(path.join('.'), { ...attributes.get(path.join('.')), ...facts });
  const walk = (name, outer, callers) => {
    const open = [];
    const tokens = declarations.get(name).tokens;
    // The attribute whose value is being read at the innermost level.
    let path = outer;
    for (const [at, token] of tokens.entries()) {
      const isKey = tokens[at + 1] === ':';
      if (token === '{' || token === '(') open.push(path);
      else if (token === '}' || token === ')') path = open.pop() ?? outer;
      else if (token === ',') path = open.at(-1) ?? outer;
      else if (isKey && /^"\w+"$/.test(token)) path = [...(open.at(-1) ?? outer), folded(token.slice(1, -1))];
      else if (isKey && isFact(token)) note(path, factAt(tokens, at, listsIn(folder)));
      else if (declarations.has(token) && !callers.includes(token)) walk(token, path, [...callers, token]);
    }
  };
  for (const [name, declaration] of declarations)
    if (declaration.file === file && /^Resource[A-Z]/.test(name)) walk(name, [], [name]);
  return attributes;
}

const isFact = (key) => FLAGS.includes(key) || VALIDATIONS.includes(key);

function factAt(tokens, at, lists) {
  const key = tokens[at];
  if (FLAGS.includes(key)) return tokens[at + 2] === 'true' ? { [key]: true } : {};
  const value = valueFrom(tokens, at + 2);
  if (key === 'ValidateFunc') return { [key]: value.join(' ') };
  if (key.endsWith('Items')) return { [key]: Number(value.join('')) };
  return { [key]: lists.get(value[0]) ?? stringsIn(value.join(' ')) };
}

/** The tokens up to the comma that ends a member's value. */
function valueFrom(tokens, start) {
  let [end, depth] = [start, 0];
  for (; end < tokens.length && (depth > 0 || !/^[,}]$/.test(tokens[end])); end += 1)
    depth += Number(/^[{(]$/.test(tokens[end])) - Number(/^[})]$/.test(tokens[end]));
  return tokens.slice(start, end).filter((token) => !token.startsWith('//'));
}

export const stringsIn = (code) => [...code.matchAll(/"([^"]*)"/g)].map(([, text]) => text);

const listsByFolder = new Map();

/** A package's lists of strings, by name. */
function listsIn(folder) {
  if (!listsByFolder.has(folder)) {
    const found = sourcesIn(folder).flatMap(({ code }) => [...code.matchAll(/(\w+) += \[\]string\{([^}]*)\}/g)]);
    listsByFolder.set(folder, new Map(found.map(([, name, items]) => [name, stringsIn(items)])));
  }
  return listsByFolder.get(folder);
}

function sourcesIn(folder) {
  return readdirSync(folder)
    .filter((file) => /\.go(\.tmpl)?$/.test(file) && !/_test\.|migrat|^data_/.test(file))
    .sort()
    .map((file) => ({ file, code: readFileSync(join(folder, file), 'utf8').replace(DIRECTIVE, '') }));
}

const folders = new Map();

/** The functions and variables of a package whose type is a schema, but for those of a former version. */
function declarationsIn(folder) {
  if (folders.has(folder)) return folders.get(folder);
  const declarations = new Map();
  for (const { file, code } of sourcesIn(folder)) {
    const found = code.matchAll(/^(?:func|var) (\w+)\b.*schema\.(?:Schema|Resource) ?\{\n[\s\S]*?^\}$/gm);
    for (const [text, name] of found)
      if (!/V\d$/.test(name)) declarations.set(name, { file, tokens: text.match(TOKEN).slice(2) });
  }
  folders.set(folder, declarations);
  return declarations;
}

/** The folded paths of the attributes that the resource's code replaces it for under some condition. */
export function conditionallyFixedIn(code) {
  return [...code.matchAll(/ForceNew(?:If|IfChange)?\("([\w.]+)"/g)].map(([, path]) =>
    folded(path.replace(/\.\d+/g, '')),
  );
}
