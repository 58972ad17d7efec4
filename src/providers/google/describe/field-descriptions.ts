// Google's descriptions of fields. They are read from an API's discovery document, and are no part of the package.

import { isJsonObject, type Json, memberOf, objectOf, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Collection } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import { CONVENTIONS } from '../tables/conventions.ts';

/** One version of one API. */
export type Api = Pick<Collection, 'service' | 'version' | 'api'>;

/** Gives the description of an object's member, if it has one. */
export type Describe = (object: Field, key: string) => string | undefined;

export function discoveryUrl({ service, version, api: { host } }: Api): URL {
  const isCentral =
    CONVENTIONS.some((one) => one.service === service && one.hasCentralDiscovery) || host === 'www.googleapis.com';
  return new URL(
    isCentral
      ? `https://www.googleapis.com/discovery/v1/apis/${service}/${version}/rest`
      : `https://${host}/$discovery/rest?version=${version}`,
  );
}

/** The API tables name a type without its package, unless that is ambiguous. */
const PACKAGE = /^Google\w*?(V\d+(?:p\d)?(?:(?:alpha|beta)\d*)?)_*(?=[A-Z])/;

/** The document's descriptions, by `<Field.typeName>.<key>`. Null if it is no discovery document. */
export function descriptionsIn(document: Json, { service, version }: Api): ReadonlyMap<string, string> | null {
  const schemas = memberOf(document, 'schemas');
  if (!isJsonObject(schemas)) return null;
  const ids = Object.keys(schemas);
  const ofVersion = ids.filter((id) => PACKAGE.exec(id)?.[1]?.toLowerCase() === version);
  const idByName = new Map([...ids, ...ofVersion].map((id) => [id.replace(PACKAGE, ''), id]));
  for (const id of ids) idByName.set(id, id);
  return new Map([...idByName].flatMap(([name, id]) => membersOf(schemas[id], `${service}.${version}.${name}`)));
}

/** An object without a type of its own is named after its field. */
function membersOf(schema: Json | undefined, typeName: string): (readonly [string, string])[] {
  const { items, properties } = objectOf(schema);
  if (items !== undefined) return membersOf(items, typeName);
  return Object.entries(objectOf(properties)).flatMap(([key, property]) => {
    const [name, text] = [`${typeName}.${key}`, textAt(objectOf(property), 'description').trim()];
    return [...(text === '' ? [] : [[name, text] as const]), ...membersOf(property, name)];
  });
}

/** An input of a hand-written kind has the description of the API's field of its name: `display_name` is `displayName`. */
export function describeInput(describe: Describe, action: string, input: string): string | undefined {
  const collection = GENERIC_KINDS.byAction(action)?.api.collections()[0];
  const resource = collection && new Field(collection);
  const key = resource?.keys.find((one) => one.toLowerCase() === input.replaceAll('_', '').toLowerCase());
  return resource && key ? describe(resource, key) : undefined;
}
