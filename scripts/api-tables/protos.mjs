// Reads what only the protos say about a field: its `oneof`, and whether a zero differs from no value.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const TEXT_OR_COMMENT = /"(?:\\.|[^"\\\n])*"|\/\/.*|\/\*[\s\S]*?\*\//g;
/** Up to the next `;` or brace that is outside a field's options. */
const STATEMENT = /((?:\[[^\]]*\]|[^;{}[])*)([;{}])/g;
const FIELD = /^(optional |repeated )?(map ?<.*?>|[\w.]+) (\w+) ?= ?\d+(.*)$/;
const WRAPPER = /protobuf\.(Bool|U?Int\d+|Float|Double)Value$/;

/** A folder that has `google/`, as the package google-proto-files does. */
export class Protos {
  #root;
  /** The files that define a service, by host and version. */
  #services = new Map();

  constructor(root) {
    this.#root = root;
    const files = readdirSync(root, { recursive: true }).filter((file) => file.endsWith('.proto'));
    for (const file of files.sort()) {
      const host = /default_host\)\s*=\s*"([\w.-]+)/.exec(this.#read(file))?.[1];
      const key = `${host} ${basename(dirname(file))}`;
      if (host !== undefined) this.#services.set(key, [...(this.#services.get(key) ?? []), file]);
    }
  }

  /** The messages of one version of an API, with those that it imports. */
  messagesOf(host, version) {
    const files = new Set(this.#services.get(`${host} ${version}`));
    const messages = [];
    for (const file of files) {
      const text = this.#read(file);
      for (const [, imported] of text.matchAll(/^import (?:public )?"(.+)";/gm)) files.add(imported);
      if (!file.startsWith('google/protobuf/')) messages.push(...parseMessages(text));
    }
    return messages;
  }

  #read(file) {
    const path = join(this.#root, file);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }
}

function parseMessages(text) {
  const messages = [];
  const blocks = [];
  for (const [, words, end] of text.replace(TEXT_OR_COMMENT, '').matchAll(STATEMENT)) {
    const statement = words.replace(/\s+/g, ' ').trim();
    const { message, oneof } = blocks.at(-1) ?? {};
    const [keyword, name] = statement.split(' ');
    if (end === '}') blocks.pop();
    else if (end === ';') addField(message, statement, oneof);
    else if (keyword === 'message') {
      messages.push({ name, nestedName: (message?.nestedName ?? '') + name, fields: new Map() });
      blocks.push({ message: messages.at(-1) });
    } else blocks.push(keyword === 'oneof' ? { message, oneof: name } : {});
  }
  return messages;
}

function addField(message, statement, oneof) {
  const [, label, type, name, options] = FIELD.exec(statement) ?? [];
  if (message === undefined || name === undefined) return;
  const jsonName = name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  message.fields.set(jsonName, {
    oneof,
    isOptional: label === 'optional ' || WRAPPER.test(type),
    isFixed: options.includes('IMMUTABLE'),
    isInputOnly: options.includes('INPUT_ONLY'),
  });
}

/**
 * The fields of the message behind a discovery document's schema. A schema's id has some of the message's package and
 * outer messages before its name, so shared fields decide between the candidates, and then the longer name.
 */
export function protoFieldsOf(messages, id, fieldNames) {
  const plainId = id.replace(/[._]/g, '').toLowerCase();
  const fits = (name) => plainId.endsWith(name.toLowerCase());
  const candidates = messages
    .filter(({ name }) => fits(name))
    .map(({ name, nestedName, fields }) => ({
      fields,
      shared: fieldNames.filter((field) => fields.has(field)).length,
      length: (fits(nestedName) ? nestedName : name).length,
    }))
    .filter(({ fields, shared }) => shared > fields.size / 2);
  return candidates.sort((a, b) => b.shared - a.shared || b.length - a.length)[0]?.fields ?? new Map();
}
