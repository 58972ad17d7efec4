// Finds the protos of an API, and what only they say about a field: its `oneof`, and whether a zero differs from no value.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { namesIn } from '../inputs.mjs';
import { parseProto } from './proto-syntax.mjs';

const WRAPPER = /protobuf\.(Bool|U?Int\d+|Float|Double)Value$/;

/** A folder that has `google/`, as the package google-proto-files does. */
export class Protos {
  #root;
  /** The files that define a service, by host and version. */
  #services = new Map();

  constructor(root) {
    this.#root = root;
    const files = namesIn(root, /\.proto$/, 'an unpacked copy of google-proto-files', { recursive: true });
    for (const file of files) {
      const host = /default_host\)\s*=\s*"([\w.-]+)/.exec(this.#read(file))?.[1];
      const key = `${host} ${basename(dirname(file))}`;
      if (host !== undefined) this.#services.set(key, [...(this.#services.get(key) ?? []), file]);
    }
  }

  /** The methods of one version of an API, with the messages and enums of its files and of those that they import. */
  apiOf(host, version) {
    const own = this.#services.get(`${host} ${version}`) ?? [];
    const files = new Set(own);
    const api = { rpcs: [], messages: [], enums: [] };
    for (const file of files) {
      if (file.startsWith('google/protobuf/')) continue;
      const { imports, rpcs, messages, enums } = parseProto(this.#read(file));
      for (const imported of imports) files.add(imported);
      if (own.includes(file)) api.rpcs.push(...rpcs);
      api.messages.push(...messages);
      api.enums.push(...enums);
    }
    return api;
  }

  #read(file) {
    const path = join(this.#root, file);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }
}

function marksOf({ oneof, label, type, behaviours }) {
  return {
    oneof,
    isOptional: label === 'optional' || WRAPPER.test(type),
    isFixed: behaviours.includes('IMMUTABLE'),
    isInputOnly: behaviours.includes('INPUT_ONLY'),
  };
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
  const [best] = candidates.sort((a, b) => b.shared - a.shared || b.length - a.length);
  return new Map([...(best?.fields ?? [])].map(([name, field]) => [name, marksOf(field)]));
}
