// Writes tables/defaults/ from recordings, Google's discovery documents and magic-modules, and prints what changed.
// See docs/maintainers/defaults.md.
import { join } from 'node:path';
import { root } from '../../build/load-source.ts';
import { shortTypeName, Types } from '../api-tables/fields.mjs';
import { documentNames, readDocument } from '../discovery-documents.mjs';
import { commandLine } from '../inputs.mjs';
import { readDefinitions } from '../provider-facts/definitions.mjs';
import { find, matchesOf, ofOwnVersion } from '../provider-facts/matching.mjs';
import { checkedOut, loadTables } from '../provider-facts/sources.mjs';
import { writeRows } from '../row-files.mjs';
import { NOT_FIXED } from './corrections.mjs';
import { sightingsIn } from './recorded.mjs';
import { recordedCreates, recordedResources } from './recordings.mjs';
import { rowOf, statedRow } from './rows.mjs';
import { meantByUnspecified, statedDefault } from './stated.mjs';

const USAGE =
  'npm run tables:defaults -- <checkout of magic-modules> <folder of discovery documents> <checkout of Config Connector> <folder of recorded resources> [--out <folder>]';

const { values, positionals } = commandLine(USAGE, { least: 4, options: ['out'] });
const [checkout, documents] = [checkedOut(positionals[0]), positionals[1]];
const documentFiles = documentNames(documents);
const samples = [...recordedCreates(positionals[2]), ...recordedResources(positionals[3])];
const definitions = readDefinitions(checkout);
const { idsIn, majorVersion, profileOf, serviceNames, writableCollections } = await loadTables();

/** What each row was read from, for the person who reviews it. */
const reasons = new Map();
const tables = serviceNames().map((service) => [service, rowsOf(service)]);
writeRows(values.out ?? join(root, 'src/providers/google/tables/defaults'), tables, reasons);

function typeKey({ collection, names }) {
  return `${majorVersion(collection.version)} ${names.member}`;
}

function kindKey({ collection, names }) {
  return `${majorVersion(collection.version)} ${collection.kind} ${names.shape}`;
}

function isNotFixed({ collection: { service, kind }, names }) {
  return (
    NOT_FIXED[service]?.some((one) => one === names.member || `${kind} ${names.shape}.`.startsWith(`${one}.`)) === true
  );
}

function rowsOf(service) {
  const collections = writableCollections(service);
  const stated = statedByType(collections);
  const ofTypes = new Map(
    [...stated].flatMap(([key, { field, ...found }]) => {
      const row = NOT_FIXED[service]?.includes(field.names.member) ? undefined : statedRow(field, found, 'document');
      reasons.set(`${service} ${key}`, found.sentence);
      return row === undefined ? [] : [[key, row]];
    }),
  );
  const evidence = [...sightingsOf(service, collections), ...providersFields(service, collections)];
  const ofKinds = [...Map.groupBy(evidence, ({ field }) => kindKey(field))].flatMap(([key, found]) => {
    const [{ field }] = found;
    if (profileOf(field).outputOnly || field.isOutputOnly) return [];
    const documented = ofTypes.get(typeKey(field));
    const [sightings, ofProvider] = [found.filter((one) => one.from), found.filter((one) => one.stated)];
    const sources = { sightings, documented, stated: stated.get(typeKey(field)) ?? {}, ofProvider };
    const row = isNotFixed(field) ? null : rowOf(field, sources);
    if (row?.from === 'magic-modules') reasons.set(`${service} ${key}`, ofProvider[0].stated.sentence);
    const isNews = row !== undefined && JSON.stringify(row ?? undefined) !== JSON.stringify(documented);
    return isNews ? [[key, row]] : [];
  });
  return [...ofTypes, ...ofKinds];
}

/** What Google's description states of each member of a type that a step can write, by `typeKey`. */
function statedByType(collections) {
  const stated = new Map();
  for (const [version, ofVersion] of Map.groupBy(collections, (one) => one.version)) {
    const file = `${ofVersion[0].service}.${version}.json`;
    if (!documentFiles.includes(file)) continue;
    const properties = propertiesIn(readDocument(documents, file), ofVersion[0].api.types);
    const seen = new Set();
    const visit = (object) => {
      for (const field of object.writableKeys.map((key) => object.at(key))) {
        if (seen.has(field.names.member)) continue;
        seen.add(field.names.member);
        const property = properties.get(field.names.member) ?? {};
        if (!stated.has(typeKey(field))) stated.set(typeKey(field), { field, ...statedBy(property, field) });
        visit(field.innermost);
      }
    };
    for (const { schema } of ofVersion) visit(schema);
  }
  return stated;
}

function statedBy(property, field) {
  const found = statedDefault(field, property.description);
  // A member of a `oneof` means something by being there.
  const mayBeUnspecified = field.type === 'enum' && found.value === undefined && !field.isAlternative;
  return (mayBeUnspecified && meantByUnspecified(property)) || found;
}

/** By `Type.member`, with the types' names of the API table. */
function propertiesIn(document, types) {
  return new Map(
    Object.entries(new Types(document).schemas).flatMap(([id, { properties = {} }]) =>
      Object.entries(properties).map(([key, one]) => [`${id in types ? id : shortTypeName(id)}.${key}`, one]),
    ),
  );
}

function sightingsOf(service, collections) {
  return samples
    .filter((sample) => sample.service === service)
    .flatMap((sample) => {
      const { name, version, answer } = sample;
      const named = collections.filter(({ base, pattern }) => idsIn(name, base + pattern) !== null);
      const known = ({ schema }) => Object.keys(answer).filter((key) => schema.has(key)).length;
      const [collection] =
        version === undefined
          ? named.toSorted((a, b) => known(b) - known(a))
          : [
              ...named.filter((one) => one.version === version),
              ...named.filter((one) => one.major === majorVersion(version)),
            ];
      return collection === undefined ? [] : [...sightingsIn(sample, collection)];
    });
}

function providersFields(service, collections) {
  const ofService = definitions.filter((one) => one.service === service);
  return [...Map.groupBy(matchesOf(ofService, collections), ({ key }) => key).values()]
    .flatMap(ofOwnVersion)
    .flatMap(({ versions, definition }) =>
      definition.fields.flatMap((one) => {
        const { field, beyond } = (one.isInput && one.usual && find(versions, one)) || {};
        if (field === undefined || beyond.length > 0) return [];
        return [{ ...one.usual, field, stated: statedDefault(field, one.usual.description) }];
      }),
    );
}
