// Finds the default that a description states without a condition.
import { documentNames, readDocument } from '../discovery-documents.mjs';
import { folded } from './provider-source.mjs';

const IF_UNSET = String.raw`(?:If (?:\w+ ){0,4}(?:not (?:specified|set|provided)|unspecified|unset|omitted), (?:it |this )?)?`;
const IS_DEFAULT = '(?:(?:the )?default(?: value)? is|(?:will )?defaults? to)';
/** A number, a truth value, an enum's value, or a quoted word. */
const VALUE = /^(?:["'`]([\w./-]+)["'`]|(\d+(?:\.\d+)?|true|false|[A-Z][A-Z\d_]+|\/))$/;
const SENTENCE = new RegExp(String.raw`^${IF_UNSET}${IS_DEFAULT} (\S+?)(?: seconds)?\.?$`, 'i');

export function statedDefault(description = '') {
  const sentences = description
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<=\.) /);
  const [sentence = '', ...more] = sentences.filter((one) => /default/i.test(one));
  const [, quoted, bare] = VALUE.exec(SENTENCE.exec(sentence)?.[1] ?? '') ?? [];
  return more.length === 0 ? (quoted ?? bare) : undefined;
}

/** Gives `defaultsOf(service, field)`: the stated default of each field of that name whose description speaks of one. */
export function documentedDefaults(folder) {
  const files = documentNames(folder).filter((file) => /^\w+\.v\d+\.json$/.test(file));
  const byService = new Map();
  const fieldsOf = (service) =>
    files
      .filter((file) => file.startsWith(`${service}.`))
      .flatMap((file) => Object.values(readDocument(folder, file).schemas ?? {}))
      .flatMap(({ properties = {} }) => Object.entries(properties))
      .filter(([, { description }]) => /default/i.test(description))
      .map(([key, { description }]) => [folded(key), statedDefault(description)]);
  return (service, field) => {
    if (!byService.has(service)) byService.set(service, fieldsOf(service));
    const wanted = folded(field.split('.').at(-1));
    return byService.get(service).flatMap(([key, value]) => (key === wanted ? [value] : []));
  };
}
