// Reads one .proto file: its imports, methods, messages and enums, each with the comment above it.

const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|[^;{}[\]"/]+|[\s\S]/g;
const FIELD = /^(?:(optional|repeated) )?(?:map ?<.*?, ?([\w.]+) ?>|([\w.]+)) (\w+) ?= ?\d+(.*)$/;
const RPC = /^rpc \w+ ?\( ?([\w.]+) ?\) ?returns ?\( ?([\w.]+) ?\)/;

export function jsonName(name) {
  return name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
}

export function parseProto(source) {
  const file = { imports: [], rpcs: [], messages: [], enums: [] };
  let scope = '';
  for (const statement of statementsOf(source)) {
    const { keyword, name, children } = statement;
    if (keyword === 'package') scope = name;
    else if (keyword === 'import') file.imports.push(statement.text.split('"')[1]);
    else if (keyword === 'service') file.rpcs.push(...children.flatMap((child) => rpcOf(child, scope)));
    else addType(file, statement, { fullName: scope, nestedName: '' });
  }
  return file;
}

/** A tree of statements. The braces of an option's value open no block. */
function statementsOf(source) {
  const blocks = [[]];
  let [words, comments, depth] = ['', [], 0];
  for (const [token] of source.matchAll(TOKEN)) {
    if (/^\/[/*]/.test(token)) comments.push(token.slice(2).trim());
    else if (token === '[' || (token === '{' && (depth > 0 || /^\s*option\b/.test(words)))) {
      depth += 1;
      words += token;
    } else if (depth > 0 || !';{}'.includes(token)) {
      if (token === ']' || token === '}') depth -= 1;
      words += token;
    } else {
      const text = words.replace(/\s+/g, ' ').trim();
      const [keyword, name] = text.split(/[ (]/, 2);
      const statement = { text, keyword, name, comment: comments.join(' '), children: [] };
      if (token === '}') blocks.pop();
      else blocks.at(-1).push(statement);
      if (token === '{') blocks.push(statement.children);
      [words, comments] = ['', []];
    }
  }
  return blocks[0];
}

/** Empty for a streaming method, which has no REST form. */
function rpcOf({ text, name, comment, children }, scope) {
  const [, request, response] = RPC.exec(text) ?? [];
  if (request === undefined) return [];
  const http = children.find((option) => option.text.includes('(google.api.http)'))?.text ?? '';
  // A long path is written as adjacent strings.
  const rules = http.replace(/" "/g, '').split('additional_bindings');
  const bindings = rules.flatMap((rule) => {
    const [, verb, template] = /\b(get|post|put|patch|delete) ?[:=] ?"\/(.*?)"/.exec(rule) ?? [];
    return verb === undefined ? [] : { verb: verb.toUpperCase(), template, body: /\bbody: ?"(.*?)"/.exec(rule)?.[1] };
  });
  return { name, comment, scope, request, response, bindings };
}

function addType(file, { keyword, name, children }, outer) {
  const names = { name, fullName: `${outer.fullName}.${name}`, nestedName: outer.nestedName + name };
  if (keyword === 'enum') {
    const values = children.flatMap(({ text }) => /^(\w+) ?= ?-?\d/.exec(text)?.[1] ?? []);
    file.enums.push({ ...names, values });
  }
  if (keyword !== 'message') return;
  const fields = children.flatMap((child) =>
    child.keyword === 'oneof' ? child.children.flatMap((member) => fieldOf(member, child.name)) : fieldOf(child),
  );
  file.messages.push({ ...names, fields: new Map(fields) });
  for (const child of children) addType(file, child, names);
}

function fieldOf({ text, comment }, oneof) {
  const [, label, mapped, plain, name, options] = FIELD.exec(text) ?? [];
  if (name === undefined) return [];
  const behaviours = [...options.matchAll(/field_behavior\) ?= ?(\w+)/g)].map(([, behaviour]) => behaviour);
  const isDeprecated = /\bdeprecated ?= ?true/.test(options);
  const field = { label: mapped ? 'map' : label, type: mapped ?? plain, oneof, behaviours, isDeprecated, comment };
  return [[jsonName(name), { ...field, name, options }]];
}
