// Members that no get returns, such as a group's machines. A method of their own lists them, and they then count as a
// list field of the resource. `listCalls` writes them like any list that has its own methods.

import type { Omission } from '../../../../core/changes/ignored-by-drift.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { isJsonObject, type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Target } from '../../../read-records.ts';
import { type Answer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { afterProject } from '../../tables/names.ts';
import type { MergeHistory } from '../merge/comparison.ts';
import { type Live, ownWrite } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

/** The fields of members that a step can declare. */
export function memberFields({ collection: { members = {} } }: Resource): string[] {
  return Object.keys(members).filter((field) => members[field]?.list !== undefined);
}

/** Adds the members that the step declares or has applied. No other step pays for their list. */
export function withManagedMembers(
  resource: Resource,
  live: Live,
  { recorded, history }: Pick<MergeHistory, 'recorded' | 'history'>,
  reads: Reads,
): Promise<Answer<Live>> {
  const isManaged = (field: string) =>
    field in resource.fields ||
    field in objectOf(recorded) ||
    history?.memory?.dropped?.some(({ path }) => path === field) === true;
  return withMembers(resource, live, reads, memberFields(resource).filter(isManaged));
}

/** Like a get, it leaves an empty list out. */
export async function withMembers(
  resource: Resource,
  live: Live,
  reads: Reads,
  fields = memberFields(resource),
): Promise<Answer<Live>> {
  let body = live.body;
  for (const field of resource.rules.lists.lacksMembers?.(body) === true ? [] : fields) {
    const members = await listMembers(resource, live, field, reads);
    if (members.kind === 'failed') return members;
    if (members.value.length > 0) body = { ...body, [field]: members.value };
  }
  return { kind: 'ok', value: { ...live, body } };
}

async function listMembers(resource: Resource, live: Live, field: string, reads: Reads): Promise<Answer<Json[]>> {
  const { method = {}, item = '' } = resource.collection.members?.[field]?.list ?? {};
  const request = ownWrite(resource, method, () => ({ body: {} }))?.build(live);
  if (request === undefined) throw new TypeError(`no method lists ${field}`);
  return mapAnswer(await reads.list(request, 'items'), (items) => items.map((one) => one[item] ?? null));
}

/** Whether a member is the resource of this name. An endpoint may have only its machine's id. */
export function isMemberNamed(member: Json, name: string): boolean {
  const texts = isJsonObject(member) ? Object.values(member) : [member];
  const ending = afterProject(name);
  return texts.some((text) => `/${text}`.endsWith(ending) || text === lastId(name));
}

/** A deleted resource leaves its groups. So the plan adds a member again that the same run replaces. */
export function withoutReplacedMembers(resource: Resource, live: Live, { dependencies, pending }: Target): Live {
  const fields = memberFields(resource).filter((field) => field in live.body);
  if (fields.length === 0 || pending.size === 0) return live;
  const replaced = (dependencies?.() ?? [])
    .filter(({ address, resource: old, writes }) => pending.has(address) && old !== null && writes.length > 0)
    .map(({ desired }) => textAt(desired, 'name'))
    .filter((name) => name !== '');
  const stays = (member: Json) => !replaced.some((name) => isMemberNamed(member, name));
  const lists = fields.map((field) => [field, listOf(live.body[field]).filter(stays)]);
  return { ...live, body: { ...live.body, ...Object.fromEntries(lists) } };
}

/** The lists of members that the API has, less those that the step declares. */
export function uncheckedMembers({ collection, rules, fields }: Resource, live: JsonObject): Omission[] {
  if (collection.members === undefined || !rules.changes.knownInDepth || rules.lists.lacksMembers?.(live)) return [];
  return Object.keys(collection.members).flatMap((path) => (path in fields ? [] : { reason: 'unread_members', path }));
}
