import { type Hint, joinHints, sentence } from '../../../../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic } from '../../../../core/diagnostics.ts';
import type { Declaration, PresentObservation } from '../../../../core/steps/action-spec.ts';
import { type Occupant, occupiedBy } from '../../../../core/steps/blocking-contents.ts';
import { type JsonObject, listOf, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import type { WriteResult } from '../../../write-records.ts';
import { mapSome } from '../../definition/listing.ts';
import { type FailedRead, isApiOff, type ListAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { afterProject, relativeName } from '../../tables/names.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES } from '../model/kind-rules.ts';
import { type Contents, isForced, type OwnList, occupantNamed, type Users } from '../model/refused-delete.ts';
import { type Live, listMember, listRequest } from '../model/requests.ts';
import { Resource } from '../model/resource.ts';
import { isGone, listResources, lookUp } from '../read/observe.ts';

// Reads the contents and users that a kind's `deletion.refused` names.

/** A bucket may have millions of objects. */
const MOST_CONTENTS = 1000;

/** Google returns these statuses for a list if the resource does not have that feature. */
export const NO_SUCH_LIST: ReadonlySet<number | null> = new Set([400, 404, 409, 412, 501]);

type Found = Occupant | FailedRead;

/** A resource that is to be deleted, with the step that does it. */
export interface Deleted {
  readonly resource: Resource;
  readonly declaration: Declaration;
}

/** A list that can't be read gives a warning: Google still refuses the delete if it has to. */
export async function findOccupants(deleted: Deleted, seen: PresentObservation, reads: Reads) {
  const { resource } = deleted;
  const found = await occupantsOf(deleted, { name: seen.id ?? resource.name, body: objectOf(seen.resource) }, reads);
  const failure = found.find((one) => 'why' in one && !NO_SUCH_LIST.has(one.status) && !isApiOff(one));
  const warnings = failure !== undefined && 'why' in failure ? [unlisted(resource, failure)] : [];
  return { warnings, occupants: withoutFailures(found) };
}

function unlisted({ name, rules }: Resource, { why }: FailedRead): Diagnostic {
  const detail = sentence`Google refuses the delete if it has contents or users, and they can't be listed: ${why.detail}`;
  return diagnostic('DELETE_UNCHECKED', detail, {
    hint: rules.deletion.refused?.unlistedContents?.(name) ?? why.hint,
  });
}

const SAYS_NOT_EMPTY = /not ?empty|non-empty|(nested|child) resources|has children|Dataset \S+ is still in use/i;
const SAYS_IN_USE = /\bin use\b|being used|still (using|referenced|attached)|resourceInUse/i;
/** The error codes that were chosen from the HTTP status alone, and so may hide the real cause. */
const BY_STATUS = ['ALREADY_EXISTS', 'CONFLICT', 'REQUEST_REFUSED'];

/** Explains a refused delete as a plan would have. Google's statuses for it read like a duplicate or a conflict. */
export async function explainRefusedDelete(deleted: Deleted, id: string, result: WriteResult, reads: Reads) {
  const { resource } = deleted;
  if (result.kind !== 'failed' || !BY_STATUS.includes(result.why.code)) return result;
  const { address, urn, response } = result.why;
  const quote = response?.quotation ?? detailText(result.why);
  const now = resource.rules.deletion.refused === undefined ? null : await lookUp(resource, reads, id);
  const found = now?.kind === 'found' ? await occupantsOf(deleted, now.live, reads) : [];
  const why = occupiedBy(withoutFailures(found))[0] ?? byWords(deleted, id, quote);
  return why === null ? result : { ...result, why: { ...why, address, urn, detail: sentence`${why.detail} ${quote}` } };
}

function byWords(deleted: Deleted, id: string, quote: string): Diagnostic | null {
  if (SAYS_NOT_EMPTY.test(quote))
    return diagnostic('NOT_EMPTY', "It can't be deleted while it has contents.", { hint: remedy(deleted, EMPTY_IT) });
  if (!SAYS_IN_USE.test(quote)) return null;
  const { users, unlistedUsers } = deleted.resource.rules.deletion.refused ?? {};
  const hint = remedy(deleted, unlistedUsers?.(id) ?? FREE_IT);
  return users?.heldByGoogle?.(quote) ?? diagnostic('IN_USE', "It can't be deleted while it is in use.", { hint });
}

const EMPTY_IT = 'Empty it first: delete or move its contents.';
const FREE_IT = 'Delete or change the resources that depend on it first.';

function remedy({ resource, declaration }: Deleted, usual: Hint): Hint {
  const hasForce = resource.collection.delete?.options?.['force'] !== undefined;
  const option = resource.rules.deletion.refused?.option ?? (hasForce ? 'force' : null);
  if (option === null) return usual;
  // A prune, whose address is its URN, and a replacement take the options that were last applied.
  const takesOwnOptions = declaration.address !== declaration.urn && declaration.replacedBy === undefined;
  const edit = `options: { ${option}: true }`;
  const way = takesOwnOptions ? `write ${edit} in this step` : `apply ${edit} to a step that declares it`;
  return joinHints([usual, `Or ${way} to delete it regardless.`], ' ');
}

async function occupantsOf(deleted: Deleted, live: Live, reads: Reads): Promise<readonly Found[]> {
  const { resource } = deleted;
  const kind = `${resource.collection.service}.${resource.collection.kind}`;
  const rule = resource.rules.deletion.refused;
  if (rule === undefined || isForced(rule, resource.options)) return [];
  const collections = (rule.contents ?? []).map((one) => (typeof one === 'string' ? { kind: `${kind}.${one}` } : one));
  const lists = await Promise.all([
    ...collections.map((contents) => contentsIn(deleted, live, contents, reads)),
    rule.users === undefined ? [] : usersOf(deleted, live, rule.users, reads),
    rule.boundBy === undefined ? [] : usersOf(deleted, live, { kinds: rule.boundBy }, reads).then(withoutFailures),
  ]);
  return [...lists.flat(), ...(rule.listsUsers === undefined ? [] : listedUsers(live, rule.listsUsers))];
}

function withoutFailures(found: readonly Found[]): readonly Occupant[] {
  return found.filter((one) => 'relation' in one);
}

function collectionIn(parent: string, kind: string): Resource | null {
  return Resource.find(new ApiKind(kind, () => NO_RULES), { parent });
}

async function contentsIn(outer: Deleted, live: Live, contents: Contents, reads: Reads): Promise<readonly Found[]> {
  const { kind, below = '', isInTheWay = () => true } = contents;
  const inner = collectionIn(live.name + below, kind);
  if (inner === null) return [];
  const request = listRequest(inner);
  const query = { ...request.query, ...contents.query };
  const occupant = (item: JsonObject): Occupant => {
    if (contents.describe !== undefined) return contents.describe(live, item);
    const id = inner.nameOf(item);
    const name = id.startsWith(`${live.name}/`) ? id.slice(live.name.length + 1) : textAt(item, 'namespacedName') || id;
    return {
      ...occupantNamed(kind, id),
      name,
      relation: 'contents',
      remedy: contents.remedy ?? remedy(outer, EMPTY_IT),
    };
  };
  const found: Occupant[] = [];
  for await (const page of reads.pages({ ...request, query }, listMember(inner), {})) {
    if (page.kind === 'failed') return [...found, page];
    const items = contents.listsNamesOnly ? await readEach(inner, page.value, reads) : page;
    if (items.kind === 'failed') return [...found, items];
    found.push(...items.value.filter((item) => !isGone(item) && isInTheWay(item, live.body)).map(occupant));
    if (found.length >= MOST_CONTENTS) break;
  }
  return found;
}

async function readEach(list: Resource, items: readonly JsonObject[], reads: Reads): Promise<ListAnswer> {
  const lookups = await mapSome(items, (item) =>
    lookUp(new Resource(list.collection, { name: list.nameOf(item) }), reads),
  );
  const value = lookups.flatMap((one) => (one.kind === 'found' ? [one.live.body] : []));
  return lookups.find((one) => one.kind === 'failed') ?? { kind: 'ok', value };
}

function listedUsers({ name, body }: Live, list: OwnList): readonly Occupant[] {
  const { field, nameOf, kindOf, goesByItself, isInTheWay = () => true, remedy = FREE_IT } = list;
  return listOf(body[field])
    .filter((element) => isInTheWay(objectOf(element)))
    .map((element) => nameOf?.(element, name) ?? relativeName(String(element)))
    .filter((id) => !goesByItself?.(id))
    .map((id) => ({ ...occupantNamed(kindOf(id), id), relation: 'user', remedy }));
}

async function usersOf(deleted: Deleted, live: Live, users: Users, reads: Reads): Promise<readonly Found[]> {
  const used = deleted.resource;
  if (used.project === '') return [];
  // A dependent resource may name the project by its number.
  const endings = users.spellings?.(live.name) ?? [afterProject(live.name)];
  const refersToIt = (user: JsonObject) => {
    const text = JSON.stringify(omit(user, ['selfLink', 'users']));
    return endings.some((ending) => text.includes(`${ending}"`));
  };
  const usersIn = async (kind: string): Promise<readonly Found[]> => {
    const inner = users.list === undefined ? collectionIn(`projects/${used.project}`, kind) : null;
    const listed = await (inner === null ? users.list?.(used.project, kind, reads) : listResources(inner, reads));
    if (listed?.kind !== 'ok') return listed === undefined ? [] : [listed];
    return listed.value
      .filter(refersToIt)
      .map((item) => ({ item, id: inner?.nameOf(item) ?? relativeName(textAt(item, 'selfLink')) }))
      .filter(({ item, id }) => !users.goesByItself?.(id, item, live))
      .map(({ id }) => ({ ...occupantNamed(kind, id), relation: 'user', remedy: remedy(deleted, FREE_IT) }));
  };
  return (await Promise.all(users.kinds.map(usersIn))).flat();
}
