// Reads the flags of each attribute from the Go source of a handwritten resource.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folded } from '../terraform/provider-source.mjs';

const TOKEN = /`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|\/\/.*|\/\*[\s\S]*?\*\/|\w+|[{}():,]/g;
/** A template's directive on a line of its own. Both branches of a condition are read. */
const DIRECTIVE = /^\s*\{\{.*\}\}\s*$/gm;
const FLAGS = ['ForceNew', 'Sensitive', 'WriteOnly', 'Optional', 'Required'];

/** The flags that are true, by the attribute's folded path. */
export function attributesOf(folder, file) {
  const declarations = declarationsIn(folder);
  const attributes = new Map();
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
      else if (isKey && FLAGS.includes(token) && tokens[at + 2] === 'true')
        attributes.set(path.join('.'), { ...attributes.get(path.join('.')), [token]: true });
      else if (declarations.has(token) && !callers.includes(token)) walk(token, path, [...callers, token]);
    }
  };
  for (const [name, declaration] of declarations)
    if (declaration.file === file && /^Resource[A-Z]/.test(name)) walk(name, [], [name]);
  return attributes;
}

const folders = new Map();

/** The functions and variables of a package whose type is a schema, but for those of a former version. */
function declarationsIn(folder) {
  if (folders.has(folder)) return folders.get(folder);
  const declarations = new Map();
  const files = readdirSync(folder).filter(
    (file) => /\.go(\.tmpl)?$/.test(file) && !/_test\.|migrat|^data_/.test(file),
  );
  for (const file of files.sort()) {
    const code = readFileSync(join(folder, file), 'utf8').replace(DIRECTIVE, '');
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
