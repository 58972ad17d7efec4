import { lastId } from '../../../../core/text/last-part.ts';
import { type Json, type JsonObject, jsonEquals, textAt } from '../../../../core/values/value.ts';
import type { Answer, Reads } from '../../read-kit/cached-reads.ts';
import type { Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { isGone, listResources, lookUp } from '../read/observe.ts';

export const namesOf = (keys: readonly Live[]) => keys.map(({ name }) => name);

export function nameOfKey(resource: Resource, body: JsonObject): string {
  const id = textAt(body, resource.rules.secrets.issued?.idField ?? '');
  return id === '' ? resource.nameOf(body) : `${resource.collectionName}/${id}`;
}

/** The log may name the project or the account in another form than Google's response. */
export function isSameKey(one: string, other: string): boolean {
  return lastId(one) === lastId(other);
}

export function isGoogles({ rules }: Resource, body: JsonObject): boolean {
  return rules.secrets.issued?.isGoogles?.(body) === true;
}

export async function listKeys(resource: Resource, reads: Reads): Promise<Answer<readonly Live[]>> {
  const listed = await listResources(resource, reads);
  if (listed.kind === 'failed') return listed.status === 404 ? { kind: 'ok', value: [] } : listed;
  const bodies = listed.value.filter((body) => !isGone(body) && !isGoogles(resource, body));
  return { kind: 'ok', value: bodies.map((body) => ({ name: nameOfKey(resource, body), body })) };
}

/** Null if the key is gone. The list may lag behind a create, so a key that it lacks is read by itself. */
export async function readKey(resource: Resource, id: string, reads: Reads): Promise<Answer<Live | null>> {
  const listed = resource.name === '' ? await listKeys(resource, reads) : null;
  if (listed?.kind === 'failed') return listed;
  const inList = listed?.value.find(({ name }) => isSameKey(name, id));
  if (inList !== undefined) return { kind: 'ok', value: { name: id, body: inList.body } };
  const read = await lookUp(resource, reads, id);
  // IAM may return 403 for a deleted key.
  if (read.kind === 'failed') return read.status === 403 && listed !== null ? { kind: 'ok', value: null } : read;
  return { kind: 'ok', value: read.kind === 'found' && !isGoogles(resource, read.live.body) ? read.live : null };
}

/** The fields in which a key differs from a newly created one. */
export function unlikeNew({ rules }: Resource, fields: JsonObject): readonly (readonly [string, Json])[] {
  const isOther = ([field, value]: [string, Json]) => fields[field] != null && !jsonEquals(fields[field], value);
  return Object.entries(rules.secrets.issued?.whenNew ?? {}).filter(isOther);
}
