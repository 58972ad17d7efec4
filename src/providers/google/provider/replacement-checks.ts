import { ANOTHER_NAME, editInWords, unlessPruning } from '../../../core/advised-edits.ts';
import { advice, type Hint, sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { Declaration, PresentObservation, Replacement } from '../../../core/steps/action-spec.ts';
import { type Assessment, joinAssessments, NO_OBJECTION, obstructed } from '../../../core/steps/write-assessment.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { topField, valueAt } from '../../../core/value-paths.ts';
import {
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  mapAt,
  objectOf,
  referencesIn,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { grantName, grantsLost, lossesUnread } from '../../kit/losses.ts';
import { discovery } from '../../kit/reader-support.ts';
import { GENERIC_KINDS, kindOf } from '../actions.ts';
import { mapSome } from '../definition/listing.ts';
import { NO_SUCH_LIST } from '../generic/deletion/blocking-contents.ts';
import type { Collection } from '../generic/model/collections.ts';
import type { Field } from '../generic/model/field.ts';
import { CHANGE_REVISION } from '../generic/model/issued-secret.ts';
import type { Rules } from '../generic/model/kind-rules.ts';
import { createWrite, listMember, listRequest } from '../generic/model/requests.ts';
import { Resource } from '../generic/model/resource.ts';
import { isMemberNamed, memberFields, withMembers } from '../generic/read/listed-members.ts';
import { isGone, listResources } from '../generic/read/observe.ts';
import { hasDelete } from '../generic/write/in-place-changes.ts';
import { whyDefault } from '../iam/google-managed-grants.ts';
import { grantKey } from '../iam/policy.ts';
import { grantsInField, hasPolicy, policyResource, readPolicy } from '../iam/requests.ts';
import { builtInOrigin } from '../inventory/creators.ts';
import { plainAsset } from '../inventory/neighbouring-resources.ts';
import type { FailedRead, Reads } from '../read-kit/cached-reads.ts';
import { grantOf, grantsIn } from '../services/cloudresourcemanager/binding.ts';
import { relativeName } from '../tables/names.ts';

const renaming = (moved: string) =>
  advice`Give the new resource ${ANOTHER_NAME}, and move the ${moved} to it. Until then, keep the old one protected or declared, so that no prune deletes it.`;

/** The old resource of a replacement, and the one that will take its place. */
interface Replacing {
  readonly next: Resource;
  readonly rules: Rules['replacement'];
  readonly name: string;
  readonly live: JsonObject;
  readonly reads: Reads;
}

/** Errors that forbid the delete of a replacement, and warnings about the old resource's grants and groups. */
export async function assessReplacement(
  declaration: Declaration,
  { desired, leaves, grants, groups }: Replacement,
  seen: PresentObservation,
  reads: Reads,
): Promise<Assessment> {
  const kind = kindOf(declaration);
  const next = successorOf(declaration, desired);
  if (!(next instanceof Resource)) return obstructed(next);
  const rules = next.rules.replacement;
  const replacing = { next, rules, name: seen.id ?? next.name, live: objectOf(seen.resource), reads };
  const isEmptiedFirst = declaration.isDisposable === true && next.rules.deletion.refused?.isMereContainer === true;
  const collections = isEmptiedFirst ? [] : contentCollections(replacing);
  const [contents, ofGrants, ofGroups] = await Promise.all([
    Promise.all(collections.map((collection) => contentsIn(collection, replacing))),
    lostGrants(replacing, grants),
    Promise.all((kind.traits?.memberOf ?? []).map((type) => leftGroups(type, replacing, groups, declaration.address))),
  ]);
  const refusals = [...whyNotCreatable(replacing), ...kindsOwnRefusal(replacing, leaves), ...liveUsers(replacing)];
  return joinAssessments(obstructed(...refusals, ...contents.flat()), ofGrants, obstructed(...ofGroups.flat()));
}

export function insteadOfReplacement(
  declaration: Declaration,
  desired: ValueObject,
  seen: PresentObservation,
): Hint | undefined {
  const next = successorOf(declaration, desired);
  if (!(next instanceof Resource)) return sentence`It can't be replaced. ${next.hint ?? ''}`;
  if (next.rules.secrets.issued !== undefined && next.name === '') return CHANGE_REVISION;
  if (!hasDelete(next))
    return sentence`Google can't delete this resource, so it can't be replaced.${next.isSingleton ? '' : advice` A new one needs ${ANOTHER_NAME}. A prune then asks you to stop managing the old one.`}`;
  const known = { next, live: objectOf(seen.resource) };
  const [why] = [...kindsOwnRefusal(known, seen.change.leaves), ...liveUsers(known)];
  return why && sentence`${why.detail} ${why.hint ?? ''}`;
}

/** The resource that a replacement would create, or the error if its kind allows none. */
function successorOf(declaration: Declaration, desired: ValueObject): Resource | Diagnostic {
  const kind = kindOf(declaration);
  if (kind.retention !== undefined) return reservedName(kind.noun, `for ${kind.retention.days} days`);
  const generic = GENERIC_KINDS.named(kind.type);
  const next = generic === kind ? Resource.find(generic.api, desired) : null;
  if (next !== null) return reservesName(next) ? reservedName(kind.noun, 'afterwards') : next;
  const hint = advice`Edit the step instead. To remove it, ${editInWords('take the step out')}${unlessPruning(' and use --prune')}.`;
  return refusal(`infra does not replace resources of this kind (${kind.noun}).`, hint);
}

/** Whether the name can't be used again soon after a delete. */
function reservesName({ collection, rules, name }: Resource): boolean {
  const hasUndelete = Object.keys(collection.own ?? {}).some((suffix) => suffix.slice(1) === 'undelete');
  return rules.replacement.reservesName ?? (hasUndelete && name !== '');
}

function refusal(detail: string, hint: Hint): Diagnostic {
  return diagnostic('NOT_REPLACEABLE', detail, { hint });
}

function reservedName(noun: string, howLong: string): Diagnostic {
  const detail = `Google keeps a deleted ${noun} under its name ${howLong}, so a new one can't take its place.`;
  return refusal(
    detail,
    advice`The name stays reserved. A new one needs ${ANOTHER_NAME}; a prune then deletes the old one and any data in it, unless it is protected.`,
  );
}

function whyNotCreatable({ next, rules, name, live }: Replacing): readonly Diagnostic[] {
  const { create } = next.collection;
  if (create === undefined || next.isSingleton)
    return [refusal('Google has no way to create this resource again.', 'Keep the live value.')];
  // The assessment of the create refuses this.
  if (next.name !== '' && create.carries === undefined) return [];
  // The request also has the defaults, and the fields that follow from the name.
  const sent = { name, ...next.fields, ...objectOf(createWrite(next).build({ name, body: {} }).body) };
  const needed = [...requiredPaths(next.schema, sent), ...(rules.needs ?? [])];
  // Google's documents mark too many fields as required. One that the old resource lacks is not.
  const isUnreadable = (path: string) => !next.schema.has(topField(path)) || next.schema.atPath(path).isWriteOnly;
  const isUsed = (path: string) => valueAt(live, path) != null || isUnreadable(path);
  const missing = [...new Set(needed)].filter((path) => valueAt(sent, path) == null && isUsed(path)).join(', ');
  if (missing === '') return [];
  return [refusal(`The create needs ${missing}, which the step does not declare.`, `Add ${missing} to the input.`)];
}

/** The required members of the resource, and of the objects in it that are sent. */
function requiredPaths(field: Field, sent: Json | undefined): readonly string[] {
  if (!isJsonObject(sent)) return [];
  return field.keys.flatMap((key) => {
    const member = field.at(key);
    return [...(member.isRequired ? [member.path] : []), ...requiredPaths(member, sent[key])];
  });
}

function kindsOwnRefusal(
  { next, live }: Pick<Replacing, 'next' | 'live'>,
  leaves: Replacement['leaves'],
): readonly Diagnostic[] {
  const differing = leaves.map(({ path }) => path);
  const why = next.rules.replacement.refusal?.(next.fields, live, differing);
  return why == null ? [] : [refusal(why.detail, why.hint)];
}

function liveUsers({ next, live }: Pick<Replacing, 'next' | 'live'>): readonly Diagnostic[] {
  const links = next.rules.service.liveUsers?.(next.collection.kind, live) ?? [];
  const users = shortList(links.map((link) => relativeName(String(link))));
  return users === ''
    ? []
    : [refusal(`Google says that it is used by ${users}.`, advice`It is in use. ${renaming('users')}`)];
}

/** Contents that the step declares as a field, such as a cluster's `nodePools`, come back with the create. */
function contentCollections({ next, rules }: Replacing): readonly Collection[] {
  const { service, version, pattern } = next.collection;
  return GENERIC_KINDS.kindsOf(service)
    .flatMap((kind) => GENERIC_KINDS.named(kind)?.api.collections(version) ?? [])
    .filter(
      ({ parentPattern, list, word }) => parentPattern === pattern && list !== undefined && !(word in next.fields),
    )
    .filter((one) => rules.contents?.includes(one.word) ?? (one.create !== undefined && one.delete !== undefined));
}

/** Stops at the first page with contents: a bucket may have millions. */
async function contentsIn(collection: Collection, replacing: Replacing): Promise<readonly Diagnostic[]> {
  const { name, live, rules, reads } = replacing;
  const inner = new Resource(collection, { parent: name });
  const isBuiltIn = (item: JsonObject) =>
    builtInOrigin({ ...plainAsset(collection.service, inner.nameOf(item), '', item), parent: live }) !== null;
  const isLoss = (item: JsonObject) => !isGone(item) && !isBuiltIn(item) && !rules.isNoLoss?.(item);
  const pages =
    collection.rules.naming.part === undefined
      ? reads.pages(listRequest(inner), listMember(inner), {})
      : [{ kind: 'ok', value: listOf(live[collection.word]).map(objectOf) } as const];
  for await (const page of pages) {
    if (page.kind === 'failed') {
      const detail = sentence`Its contents in ${inner.collectionName} can't be listed: ${page.why.detail}`;
      return NO_SUCH_LIST.has(page.status) ? [] : [{ ...page.why, severity: 'error', detail }];
    }
    const names = page.value.filter(isLoss).map((item) => inner.nameOf(item) || textAt(item, 'id'));
    const hint = advice`${renaming('contents')} To keep the name, delete or move the contents first: a replacement would lose them.`;
    if (names.length > 0) return [refusal(`It has contents: ${shortList(names)}.`, hint)];
  }
  return [];
}

/** Warns of the groups of one kind that lose the resource for good. They lie beside it, as in a machine's zone. */
async function leftGroups(
  kind: string,
  { next, name, reads }: Replacing,
  declared: Replacement['groups'],
  address: string,
): Promise<readonly Diagnostic[]> {
  const api = GENERIC_KINDS.named(kind)?.api;
  const list = api && Resource.find(api, { parent: next.parent });
  if (list == null) return [];
  const warning = (lead: string) => {
    const hint = `A group takes the new resource back only if its step declares it under ${memberFields(list).join()}.`;
    return [diagnostic('IN_USE', lead, { severity: 'warning', hint, retryable: null })];
  };
  const unread = ({ status, why }: FailedRead) =>
    NO_SUCH_LIST.has(status)
      ? []
      : warning(`The delete takes it out of its groups, which can't be read: ${detailText(why)}`);
  const listed = await listResources(list, reads);
  if (listed.kind === 'failed') return unread(listed);
  const groups = await mapSome(listed.value, (body) => withMembers(list, { name: list.nameOf(body), body }, reads));
  const hasIt = (body: JsonObject) =>
    memberFields(list).some((field) => listOf(body[field]).some((member) => isMemberNamed(member, name)));
  const refersToIt = (group: ValueObject) =>
    memberFields(list).some((field) => referencesIn(group[field] ?? null).some((ref) => ref.address === address));
  const takingBack = declared.filter((group) => hasIt(displayObject(group)) || refersToIt(group));
  const names = groups
    .flatMap((group) => (group.kind === 'ok' && hasIt(group.value.body) ? group.value.name : []))
    .filter((group) => !takingBack.some((step) => step['name'] === group));
  const failure = groups.find((group) => group.kind === 'failed');
  return [
    ...(names.length === 0 ? [] : warning(`The delete takes it out of these groups: ${shortList(names)}.`)),
    ...(failure === undefined ? [] : unread(failure)),
  ];
}

async function lostGrants({ next, name, reads }: Replacing, declared: Replacement['grants']): Promise<Assessment> {
  const resource = policyResource(`//${next.collection.service}.googleapis.com/${name}`);
  const field = grantsInField(resource)?.field;
  const losesAccess = field !== undefined && !(field in next.fields);
  if (!hasPolicy(resource) && !losesAccess) return NO_OBJECTION;
  const read = await discovery(async () => grantsIn(resource, await readPolicy(resource, reads)));
  if (read.kind !== 'complete') return lossesUnread('grants', read.why);
  const madeAgain = new Set(declared.map((desired) => grantKey(grantOf(desired))));
  const project = lastId(textAt(mapAt(next.desired, '@options'), 'project'));
  const classes = await Promise.all(read.found.map((grant) => whyDefault(grant, { reads, project })));
  // Google gives its default grants to the new resource too.
  const lost = read.found.filter((grant, index) => classes[index] === null && !madeAgain.has(grantKey(grant)));
  return { obstacles: grantsLost(lost), warnings: [], lostParts: read.found.map(grantName) };
}
