import { ANOTHER_NAME } from '../../../../core/advised-edits.ts';
import { droppedKeys } from '../../../../core/changes/diff.ts';
import { advice, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { Observation } from '../../../../core/steps/action-spec.ts';
import {
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  lazily,
  listOf,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { about } from '../../../kit/linking.ts';
import { unconfirmedPlaces, withoutUnconfirmed } from '../../../kit/unconfirmed-values.ts';
import type { Target } from '../../../read-records.ts';
import { withLiveName } from '../../definition/api-action.ts';
import {
  type Answer,
  type FailedRead,
  failedRead,
  type ListAnswer,
  mapAnswer,
  type Reads,
} from '../../read-kit/cached-reads.ts';
import {
  ABSENT,
  awaitsApi,
  invisible,
  isInsidePending,
  placeUnknown,
  unreadable,
} from '../../read-kit/observations.ts';
import { hasOtherLabels, isMadeBy } from '../deletion/creation-marks.ts';
import { compareLive, hasDeclaredKey, type MergeHistory, mergeBehind } from '../merge/comparison.ts';
import { spellingsOfUnanswered } from '../merge/learn-normalised-values.ts';
import { withOptionsSentAround } from '../merge/unsent-edits.ts';
import { ApiKind } from '../model/collections.ts';
import { entriesInBaseline, isEntryOfStep } from '../model/guarding-lists.ts';
import { NO_RULES } from '../model/kind-rules.ts';
import { getRequest, type Live, listMember, listRequest, ownWrite, sentInCreate } from '../model/requests.ts';
import { isMadeByRevision, REVISION, Resource } from '../model/resource.ts';
import { DeclaredSecrets, sentSources } from '../secrets/declared-secrets.ts';
import { isUnreadPlace } from '../secrets/unread-places.ts';
import { compareCopies, readSourcesEarly } from './copied-sources.ts';
import { findInWholeList, mayBeSummary } from './find-in-parent-list.ts';
import { ListIndex } from './list-index.ts';
import { uncheckedMembers, withManagedMembers, withoutReplacedMembers } from './listed-members.ts';
import { keptFromFormerUrn } from './live-warnings.ts';
import { numberedName, projectNumber, withLookups } from './project-number-lookups.ts';

/** `deleted` can still be read, and perhaps restored. `holder` is the resource that would hold a missing part. */
export type Lookup =
  | { readonly kind: 'found' | 'deleted'; readonly live: Live }
  | { readonly kind: 'missing'; readonly holder?: JsonObject }
  | FailedRead;

const MISSING = { kind: 'missing' } as const;

export async function listResources(resource: Resource, reads: Reads): Promise<ListAnswer> {
  if (resource.rules.naming.part?.single !== undefined)
    return mapAnswer(await reads.get(listRequest(resource)), (holder) => partsIn(holder, resource));
  const numbered = await withProjectNumber(resource, reads);
  return numbered.kind === 'ok' ? reads.list(listRequest(numbered.value), listMember(resource)) : numbered;
}

/** Puts the project's number into `parent`, for kinds whose list and create take no project id. */
export async function withProjectNumber(resource: Resource, reads: Reads): Promise<Answer<Resource>> {
  const { rules, owner, collection, desired } = resource;
  if (rules.import.listedByFullName !== true || !/^projects\/[^/]*[a-z][^/]*$/.test(owner))
    return { kind: 'ok', value: resource };
  const numbered = await numberedName(textAt(desired, 'parent'), reads);
  return mapAnswer(numbered, (parent) => new Resource(collection, { ...desired, parent }));
}

export function isGone(live: JsonObject): boolean {
  const isMarked =
    live['deleted'] === true || live['state'] === 'DELETED' || live['lifecycleState'] === 'DELETE_REQUESTED';
  return isMarked || (live['state'] === undefined && Date.parse(textAt(live, 'deleteTime')) > 0);
}

/** Reads a resource by its name, else finds it by its key. `recordedName` finds one whose key somebody has changed. */
export async function lookUp(
  resource: Resource,
  reads: Reads,
  name = resource.name,
  recordedName: string | null = null,
): Promise<Lookup> {
  if (name === '' && resource.isFoundByFact) return recordedName ? lookUp(resource, reads, recordedName) : MISSING;
  if (name === '' || resource.collection.get === undefined) return findInList(resource, reads, recordedName);
  const answer = await reads.get(getRequest(resource, name));
  if (answer.kind === 'failed')
    return answer.status === 404 ? underOtherName(resource, name, reads) : missingOrFailed(resource, answer, reads);
  const { part } = resource.rules.naming;
  if (part === undefined)
    return { kind: isGone(answer.value) ? 'deleted' : 'found', live: { name, body: answer.value } };
  const holder = answer.value;
  const body = partsIn(holder, resource).find((element) => resource.nameOf(element) === name);
  return body === undefined ? { ...MISSING, holder } : { kind: 'found', live: { name, body, holder } };
}

function partsIn(holder: JsonObject, { rules }: Resource): readonly JsonObject[] {
  const { list = '', single } = rules.naming.part ?? {};
  if (single === undefined) return listOf(holder[list]).map(objectOf);
  const part = single.partIn(objectOf(holder[single.field]));
  return part === null ? [] : [part];
}

async function underOtherName(resource: Resource, name: string, reads: Reads): Promise<Lookup> {
  const kept = resource.rules.naming.keptAs?.(name, resource.fields) ?? null;
  if (kept === null || kept.name === name) return MISSING;
  const lookup = await lookUp(resource, reads, kept.name);
  return 'live' in lookup && !kept.matches(lookup.live.body) ? MISSING : lookup;
}

/** Some APIs return 403 for the contents of a parent that is gone, as Cloud SQL does for an instance's users. */
async function missingOrFailed(resource: Resource, failure: FailedRead, reads: Reads): Promise<Lookup> {
  const isDenied = failure.status !== null && ['PERMISSION_DENIED', 'NOT_VISIBLE'].includes(failure.why.code);
  return failure.status === 404 || (isDenied && (await isParentGone(resource, reads))) ? MISSING : failure;
}

/** Only a parent that has a get and a delete is read, because Google also returns 404 for a path that the API lacks. */
async function isParentGone({ collection: { service, kind }, parent: name }: Resource, reads: Reads): Promise<boolean> {
  if (!kind.includes('.')) return false;
  const parent = Resource.find(new ApiKind(`${service}.${kind.replace(/\.\w+$/, '')}`, () => NO_RULES), { name });
  if (parent?.collection.get === undefined || parent.collection.delete === undefined) return false;
  const answer = await reads.get(getRequest(parent, name));
  return answer.kind === 'failed' && answer.status === 404;
}

async function findInList(
  resource: Resource,
  reads: Reads,
  recordedName: string | null,
  byId = false,
): Promise<Lookup> {
  const answer = await listResources(resource, reads);
  if (answer.kind === 'failed') return missingOrFailed(resource, answer, reads);
  const { fields } = resource;
  const index = ListIndex.of(answer.value, resource);
  const isOfCollection = ({ name }: Live) =>
    resource.rules.naming.listsOtherParents !== true || name.startsWith(`${resource.collectionName}/`);
  const existing = (items: readonly Live[]) => items.filter((one) => !isGone(one.body) && isOfCollection(one));
  const candidates = resource.name === '' && !byId ? existing(index.candidatesFor(resource)) : [];
  const matches =
    resource.name === ''
      ? await withLookups(resource, reads, (lookupsFor) =>
          candidates.filter(({ body }) => hasDeclaredKey(resource, body, lookupsFor(body))),
        )
      : existing(index.named(resource.name));
  if (matches.length > 1) {
    const detail = `${matches.length} resources have the declared ${resource.searchKey.join(', ')}: ${matches.map(({ name }) => name).join(', ')}.`;
    return failedRead(
      diagnostic('AMBIGUOUS', detail, { hint: 'Give the step the "name" of one of them, or delete the others.' }),
    );
  }
  const live = matches[0] ?? existing(index.named(recordedName))[0];
  if (live === undefined) return MISSING;
  if (live.name === '') return failedRead(diagnostic('INVALID_RESPONSE', 'Google lists the resource without a name.'));
  // Some lists show only a summary of each resource.
  const lacksFields = Object.keys(fields).some((field) => fields[field] && !(field in live.body));
  return resource.collection.get !== undefined && lacksFields
    ? lookUp(resource, reads, live.name)
    : { kind: 'found', live };
}

export async function observe(resource: Resource, target: Target, reads: Reads): Promise<Observation> {
  const waits = target.pending.size > 0;
  if (isInsidePending(target) || (resource.urn === null && waits)) return ABSENT;
  if (resource.urn === null) return placeUnknown(target, resource.name === '' ? 'parent' : 'name');
  if (isNameLost(resource, target)) return unreadable(failedRead(nameLost(resource)), target);
  readSourcesEarly(resource, target, reads);
  const listed = await observeInList(resource, target, reads);
  if (listed !== null) return listed;
  const lookup = await lookUpAlone(resource, target, reads);
  switch (lookup.kind) {
    case 'missing':
      return ABSENT;
    case 'deleted':
      return canRestore(resource) ? { kind: 'absent', warnings: [RESTORED] } : ABSENT;
    case 'failed':
      if (await awaitsApi(lookup, target, reads)) return ABSENT;
      return observeFailure(resource, lookup, target, reads);
    case 'found':
      return observeLive(resource, lookup.live, target, reads);
  }
}

/** Sends the reads by which `observe` finds the resource. */
export async function find(resource: Resource, target: Target, reads: Reads): Promise<void> {
  if (resource.urn !== null && (await findInWholeList(resource, target, reads)) === null)
    await lookUpAlone(resource, target, reads);
}

async function lookUpAlone(resource: Resource, target: Target, reads: Reads): Promise<Lookup> {
  return (
    (await byLoggedId(resource, target, reads)) ??
    (await byLoggedQualifier(resource, target, reads)) ??
    (await lookUp(resource, reads, resource.name, target.resourceId))
  );
}

/** Finds the resource by the id in its fact, even if another one has taken its title. Null if nothing has that id. */
async function byLoggedId(resource: Resource, target: Target, reads: Reads): Promise<Lookup | null> {
  const { resourceId, history, recorded } = target;
  // Versions have the same fields, so only the id tells them apart.
  if (resource.name === '' && resourceId !== null && isMadeByRevision(resource.rules))
    return lookUp(resource, reads, resourceId);
  const isOfLog = target.purpose === 'delete' || (history !== undefined && recorded === undefined);
  const isOfFact = isOfLog && resourceId !== null;
  if (!isOfFact || resource.name !== '' || resource.isFoundByFact) return null;
  const listed = await listResources(resource, reads);
  const isListed = listed.kind === 'ok' && ListIndex.of(listed.value, resource).named(resourceId).length > 0;
  return isListed ? findInList(resource, reads, resourceId, true) : null;
}

/** After an edit of `qualifiedBy`, the step still has its old resource, and the plan reports the immutable field. */
async function byLoggedQualifier(resource: Resource, { recorded }: Target, reads: Reads): Promise<Lookup | null> {
  const { collection, desired, fields, rules } = resource;
  const key = rules.naming.qualifiedBy ?? '';
  const logged = objectOf(recorded)[key];
  if (logged == null || fields[key] == null || logged === fields[key]) return null;
  const lookup = await lookUp(new Resource(collection, { ...desired, [key]: logged }), reads);
  return lookup.kind === 'missing' ? null : lookup;
}

/** Null if the parent's list can't stand in for a read of the resource. */
async function observeInList(resource: Resource, target: Target, reads: Reads): Promise<Observation | null> {
  const listed = await findInWholeList(resource, target, reads);
  if (listed === 'absent') return { kind: 'absent', isListed: true };
  if (listed === null || isGone(listed.body)) return null;
  const seen = await observeLive(resource, listed, target, reads);
  return seen.kind === 'present' && !mayBeSummary(listed, seen, target) ? { isListed: true, ...seen } : null;
}

async function observeFailure(
  resource: Resource,
  read: FailedRead,
  target: Target,
  reads: Reads,
): Promise<Observation> {
  if (read.status === 403 && resource.project !== '' && (await reads.isBeingDeleted(resource.project))) return ABSENT;
  if (read.why.code === 'INSTANCE_STOPPED') {
    const presumed = { ...resource.fields, name: resource.idsOf(resource.name).at(-1) ?? '' };
    return { kind: 'unreadable', why: about(target.declaration, read.why), presumed };
  }
  if (read.why.code !== 'NOT_VISIBLE' || resource.name === '') return unreadable(read, target);
  return invisible(read, target, resource.name);
}

export async function observeLive(resource: Resource, live: Live, target: Target, reads: Reads): Promise<Observation> {
  const pendingCreate = target.interrupted?.pendingCreate;
  const create = pendingCreate ? await readOperation(resource, pendingCreate, reads) : null;
  // Many APIs show a resource while its create is still running, and may yet fail.
  if (create?.isRunning) return ABSENT;
  const foreign = await inOtherProject(resource, live, reads, target.readByPlan);
  if (foreign !== null) return unreadable(failedRead(foreign), target);
  const whole = await withManagedMembers(resource, live, target, reads);
  if (whole.kind === 'failed') return unreadable(whole, target);
  const unconfirmed = unconfirmedPlaces(withRevisionStated(target), (keys) => isUnreadPlace(resource, live.body, keys));
  const logged = unconfirmed.length === 0 ? target : { ...target, recorded: withoutUnconfirmed(target, unconfirmed) };
  const compared = await compareWithLog(resource, withoutReplacedMembers(resource, whole.value, target), logged, reads);
  const isOfOperation = create === null ? isOfLostCreate(resource, live, target) : isMadeBy(create.body, live.body);
  const seen = isOfOperation === undefined ? compared : { ...compared, isOfOperation };
  // The warnings are about the fields, which a delete does not care for.
  if (target.purpose === 'delete') return { ...seen, warnings: [] };
  const warnings = [...seen.warnings, ...keptFromFormerUrn(resource, live, target)];
  const observed = { ...seen, omitted: async () => uncheckedMembers(resource, live.body), warnings, unconfirmed };
  const amended = resource.rules.hooks.afterRead?.(observed, { resource, live, target, reads });
  return amended === undefined ? observed : withOptionsSentAround(resource, amended);
}

/** So that an update which adds a first `revision` differs from the fact there. */
function withRevisionStated(target: Target): Target {
  const { recorded, interrupted } = target;
  return interrupted === null || !isJsonObject(recorded)
    ? target
    : { ...target, recorded: { [REVISION]: null, ...recorded } };
}

/** A create that relied on a list may have met somebody else's resource. Labels can show that, but never the opposite. */
function isOfLostCreate({ rules }: Resource, { body }: Live, target: Target): false | undefined {
  if (rules.create.refusesDuplicate !== true || unansweredWrite(target) !== 'create') return undefined;
  return hasOtherLabels(body, target.interrupted?.fact?.desired ?? null) ? false : undefined;
}

async function compareWithLog(resource: Resource, live: Live, target: Target, reads: Reads) {
  const { recorded, history, declaration, interrupted } = target;
  const entries = lazily(() => target.entries?.() ?? []);
  const asKnown = (entry: ValueObject) => displayObject(withLiveName(entry, declaration.address, resource.name));
  const unanswered = unansweredWrite(target);
  const mergeHistory: MergeHistory = {
    recorded,
    history,
    shared: resource.rules.lists.sharedWithEntries?.(resource.name, entries().map(asKnown), live.body),
    spared: target.sparedEntries,
    droppedLabels: droppedKeys(declaration.fields, 'labels'),
    hasOwnStep: (list, key) => isEntryOfStep(`${live.name}/${list}/${key}`, entries()),
    rememberedEntries: (list) =>
      entriesInBaseline(history?.memory?.baseline ?? {}, list).filter(
        ([key]) => !isEntryOfStep(`${live.name}/${list}/${key}`, target.entries?.('former') ?? []),
      ),
    ofParts: Object.entries(resource.rules.compare.ofParts ?? {}).flatMap(([field, part]) =>
      isEntryOfStep(`${live.name}/${part}`, entries()) ? field : [],
    ),
    droppedElements: Object.keys(declaration.fields).filter((path) => path.endsWith(']')),
    secrets: new DeclaredSecrets(resource, target),
    sources: sentSources(resource, target),
    remadeVersion: target.remadeVersion,
    isUnwrittenPart: target.isUnwrittenPart,
    unanswered,
    createdWith: unanswered === 'create' ? Object.keys(sentInCreate(resource)) : undefined,
    emptyValues: target.emptyValues,
    checksUndeclared: target.checksUndeclared,
    isApplied: target.isApplied,
    mayShow: target.mayShow,
    copies: await compareCopies(resource, live.body, target, reads),
  };
  const seen = await compareLive(resource, live, mergeHistory, reads);
  if (interrupted?.fact === undefined) return seen;
  const learned = spellingsOfUnanswered(mergeBehind(seen).merged.findings, mergeHistory, interrupted.fact.desired);
  return learned.length === 0 ? seen : compareLive(resource, live, { ...mergeHistory, learned }, reads);
}

function unansweredWrite({ interrupted }: Target): MergeHistory['unanswered'] {
  if (interrupted?.fact === undefined) return undefined;
  return interrupted.fact.resource_id === undefined ? 'create' : 'update';
}

/**
 * Whether a create was sent and its response never recorded. No read can find that resource, and a second create would
 * duplicate it.
 */
function isNameLost({ name, isFoundByFact }: Resource, target: Target): boolean {
  return name === '' && unansweredWrite(target) === 'create' && !target.interrupted?.pendingCreate && isFoundByFact;
}

function nameLost({ urn, isOfRevision }: Resource): Diagnostic {
  const hint = advice`Look for it in the console. If it exists, give the step its "name". Then: ${infra('recover', '--abandon', urn ?? SOME_URN)}`;
  const reason = isOfRevision ? 'nothing tells its resource from the others' : 'Google has no list of this kind';
  return diagnostic('OUTCOME_UNKNOWN', `An earlier create got no response, and ${reason}.`, { hint });
}

export function canRestore(resource: Resource): boolean {
  return ownWrite(resource, 'undelete', () => ({})) !== null;
}

const RESTORED = diagnostic(
  'RESTORES',
  'A deleted resource still has this name. `apply` undeletes it and then sets the declared fields.',
);

/** A bucket's name is global, so a bucket of that name may be another project's. */
export async function inOtherProject(
  { rules, project }: Resource,
  { name, body }: Live,
  reads: Reads,
  readByPlan: Json = null,
): Promise<Diagnostic | null> {
  const numberIn = (fields: Json) => String(objectOf(fields)[rules.naming.context?.project ?? ''] ?? '');
  const live = numberIn(body);
  if (live === '' || project === '' || live === numberIn(readByPlan)) return null;
  if (live === ((await projectNumber(project, reads)) ?? live)) return null;
  const detail = `${name} belongs to projects/${live}, not to ${project}, and its project can't be changed in place.`;
  return diagnostic('ALREADY_EXISTS', detail, { hint: advice`Choose ${ANOTHER_NAME}, or correct "project".` });
}

/** Null if the operation can't be read. */
async function readOperation(resource: Resource, path: string, reads: Reads) {
  const { isOperationPath, operationReader } = await import('../../write-kit/operation-reader.ts');
  const { service } = getRequest(resource, resource.name);
  const answer = isOperationPath(path) ? await reads.get({ service, method: 'GET', path }) : null;
  if (answer?.kind !== 'ok') return null;
  return { body: answer.value, isRunning: operationReader(resource)(service, answer.value).kind === 'running' };
}
