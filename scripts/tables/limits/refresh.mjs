// Writes tables/limits/ from magic-modules and Google's discovery documents, and prints what changed.
// See docs/maintainers/provider-facts.md.
import { join } from 'node:path';
import { root } from '../../build/load-source.ts';
import { documentNames, readDocument } from '../discovery-documents.mjs';
import { commandLine } from '../inputs.mjs';
import { readDefinitions } from '../provider-facts/definitions.mjs';
import { matchesOf, ofOwnVersion } from '../provider-facts/matching.mjs';
import { checkedOut, loadTables } from '../provider-facts/sources.mjs';
import { writeRows } from '../row-files.mjs';
import { NO_LIMIT } from './corrections.mjs';
import { statedLimit } from './stated.mjs';
import { validatedLimits } from './validations.mjs';

const USAGE = 'npm run tables:limits -- <checkout of magic-modules> <folder of discovery documents> [--out <folder>]';

const { values, positionals } = commandLine(USAGE, { least: 2, options: ['out'] });
const [checkout, documents] = [checkedOut(positionals[0]), positionals[1]];
const documentFiles = documentNames(documents);
const definitions = readDefinitions(checkout);
const { descriptionsIn, majorVersion, serviceNames, writableCollections } = await loadTables();

/** The source of each row, for the person who reviews it. */
const reasons = new Map();
const tables = serviceNames().map((service) => [service, rowsOf(service)]);
writeRows(values.out ?? join(root, 'src/providers/google/tables/limits'), tables, reasons);

function rowsOf(service) {
  const collections = writableCollections(service);
  const described = describedFields(collections);
  const keyOf = ({ collection, names }) => `${majorVersion(collection.version)} ${names.member}`;
  const descriptionOf = (field) => described.get(keyOf(field))?.description ?? '';
  const isDropped = ({ names }) => NO_LIMIT[service]?.includes(names.member) === true;
  const stated = [...described].flatMap(([key, { field, description }]) => {
    // A resource's own name is a path, and its limit is one of the id.
    if (field.path === 'name' || isDropped(field)) return [];
    const { limit, stating } = statedLimit(field, description);
    reasons.set(`${service} ${key}`, stating.join('. '));
    return [[key, limit]];
  });
  const statedByKey = new Map(stated);
  const matches = matchesOf(
    definitions.filter((one) => one.service === service),
    collections,
  );
  const validated = [...Map.groupBy(matches, ({ key }) => key)].flatMap(([key, found]) =>
    validatedLimits(ofOwnVersion(found), descriptionOf).flatMap(({ path, field, limit }) =>
      isDropped(field) ? [] : [[`${key} ${path}`, unstated(limit, statedByKey.get(keyOf(field)) ?? {})]],
    ),
  );
  return [...stated, ...validated].filter(([, limit]) => Object.keys(limit).length > 0);
}

/** Where both sources have a bound, the wider one holds. */
function unstated(validated, stated) {
  const isNeeded = ([key, value]) =>
    !(key in stated) ||
    (key.startsWith('min') && value < stated[key]) ||
    (key.startsWith('max') && value > stated[key]);
  return Object.fromEntries(Object.entries(validated).filter(isNeeded));
}

/** Each member of a type that a step can write, by major version and `Type.member`. */
function describedFields(collections) {
  const described = new Map();
  for (const [version, ofVersion] of Map.groupBy(collections, (one) => one.version)) {
    const [{ service, major }] = ofVersion;
    const file = `${service}.${version}.json`;
    if (!documentFiles.includes(file)) continue;
    const descriptions = descriptionsIn(readDocument(documents, file), ofVersion[0]);
    const visit = (object) => {
      for (const member of object.writableKeys) {
        const field = object.at(member);
        const key = `${major} ${field.names.member}`;
        if (described.has(key)) continue;
        described.set(key, { field, description: descriptions?.get(`${object.typeName}.${member}`) ?? '' });
        visit(field.innermost);
      }
    };
    for (const { schema, create, update } of ofVersion) if (create ?? update) visit(schema);
  }
  return described;
}
