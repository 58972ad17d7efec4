// Which results of a resource an update leaves alone, as far as the API tables and the kind's rules can tell.

import { SOURCE_CONTENT } from '../../../../core/changes/differences.ts';
import type { UntouchedResult } from '../../../../core/steps/action-spec.ts';
import { lastId, lastKey } from '../../../../core/text/last-part.ts';
import { isAtOrBelow, isRelated } from '../../../../core/value-paths.ts';
import { pieceName } from '../../tables/names.ts';
import { fieldsAlong } from '../secrets/live-secrets.ts';
import type { Field } from './field.ts';
import { isBookkeeping, profileOf, rivalsOf, spellingsOf, TOP_IDS, TOP_TIMES } from './profile.ts';
import { REVISION, type Resource } from './resource.ts';

/** The older APIs don't call these output only. */
const SET_BY_GOOGLE = [...TOP_IDS, ...TOP_TIMES, 'state', 'status'];

/**
 * Whether an untouched result keeps its value. A single value outside lists does if it is a part of the resource's
 * name, or if a client may set it and Google does not derive it from a field that the update changes.
 */
export function keepsResult(resource: Resource, { keys, value, changed, live }: UntouchedResult): boolean {
  const [, ...fields] = fieldsAlong(resource.schema, keys, live.resource);
  if (typeof value === 'object' || fields.some((field) => field.type === 'list')) return false;
  if (isPartOfName(resource, keys, String(value))) return true;
  // An upload makes a new object, which has only the declared fields.
  if (resource.rules.naming.updateRecreates) return false;
  const path = keys.join('.');
  if (isBookkeeping(keys.at(-1) ?? '', value) || SET_BY_GOOGLE.includes(path)) return false;
  if (!fields.every(isSetByClient) || live.change.followed?.some((one) => isRelated(one.path, path))) return false;
  return !sourcesOf(resource, fields).some((source) => changed.some((one) => isRelated(one, source)));
}

/** Such as an object's `bucket`, a table's `tableReference.datasetId`, or the link in a disk's `zone`. */
function isPartOfName({ name, collectionName, collection }: Resource, keys: readonly string[], value: string): boolean {
  const slots = Object.keys(collection.create?.carries ?? {});
  if (slots.includes(keys.join('.'))) return true;
  if (keys.length > 1) return false;
  const segments = (name || collectionName).split('/');
  const isNamedAfter = (word = '') => [pieceName(word), `${pieceName(word)}Id`].includes(keys[0] ?? '');
  return segments.some((id, at) => id === lastId(value) && isNamedAfter(segments[at - 1]));
}

/** False also for a field that the table does not describe, and for one that each deployment moves. */
function isSetByClient(field: Field): boolean {
  if (field.isOutputOnly || field.isWriteOnly || field.isNewer || field.type === 'any') return false;
  const { outputOnly, moved } = profileOf(field);
  return !outputOnly && moved?.isRollout !== true;
}

/** The paths whose edit may move the last of these nested fields. */
function sourcesOf({ rules, schema }: Resource, fields: readonly Field[]): readonly string[] {
  const path = fields.at(-1)?.path ?? '';
  const { update, compare } = rules;
  const isAround = (other: string) => isAtOrBelow(path, other);
  const rivals = fields.flatMap((field, depth) => {
    const holder = fields[depth - 1] ?? schema;
    if (holder.type !== 'object') return [];
    const key = lastKey(field.path);
    return [...rivalsOf(holder, key), ...holder.alternativesTo(key)].map((other) => holder.at(other).path);
  });
  const spellings = spellingsOf(rules).flatMap(({ older, newer }) =>
    [older, newer.path].some(isAround) ? [older, newer.path] : [],
  );
  const copies = compare.serverRewritten?.filter(isAround) ?? [];
  return [
    ...Object.entries(update.derived ?? {}).flatMap(([derived, { from }]) => (isAround(derived) ? from : [])),
    ...Object.entries(compare.storedAs ?? {}).flatMap(([sent, stored]) => (isAround(stored) ? [sent, REVISION] : [])),
    ...(copies.length > 0 ? [...copies, REVISION, SOURCE_CONTENT] : []),
    ...fields.flatMap((field) => profileOf(field).movesWith ?? []),
    ...spellings,
    ...rivals,
  ];
}
