// The users that the cloud may let a delete break, and that the engine can't see: those outside the run.
import { causeOf, type Diagnostic, DiagnosticError, isError } from '../../../core/diagnostics.ts';
import { bySeverity } from '../../../core/steps/write-assessment.ts';
import { textsIn } from '../../../core/value-paths.ts';
import { listAt, referencesIn } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { canUse } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import { allUses, type Deployment, type Live } from '../live-resource.ts';
import { isStrangers, ownerOf, standingOf } from '../ownership-labels.ts';
import { readsOfStack } from '../read/related-folders.ts';
import { listOrCause, type Reads } from '../yc/reads.ts';
import { blocksDeleteOf, searchedKinds, type Used, usedBy, usersUnknown } from './delete-obstacles.ts';
import { undeclarableUsers } from './undeclarable-users.ts';

/**
 * Errors for the further users that the engine does not answer for, and warnings for the reads that failed. `ids` are
 * those that end with the delete.
 */
export async function furtherUsers(used: Used, ids: readonly string[], target: Target, reads: Reads) {
  const ending = { ...used, ids };
  const isLeft = (user: Live) => isLeftToEngine(user, ending, target);
  const found = await Promise.all([
    search(ending, target, reads, isLeft),
    undeclarableUsers(used, readsOfStack(reads, target)),
  ]);
  return bySeverity(found.flat());
}

/**
 * Throws if a rollback would delete a resource that has a further user, or may have one. No fact tells that a deployment
 * has taken a secret's new version as the latest.
 */
export async function checkNoFurtherUsers(used: Used, step: InStack, reads: Reads): Promise<void> {
  const found = [
    ...(await search({ ...used, ids: [used.id] }, step, reads, () => false)),
    ...(await undeclarableUsers(used, readsOfStack(reads, step))).filter(isError),
  ];
  if (found.length > 0) throw new DiagnosticError(found.map((why) => ({ ...why, severity: 'error' })));
}

type InStack = Pick<Target, 'declaration' | 'stackUrns'>;
type Ending = Used & { readonly ids: readonly string[] };

async function search(used: Ending, step: InStack, reads: Reads, isLeft: (user: Live) => boolean) {
  const searches = searchedKinds(kindOf(used.kind), listAt(step.declaration.options, 'declared_kinds'))
    .filter(({ uses }) => uses.further?.includes(used.kind))
    .flatMap((kind) => readsOfStack(reads, step).map((one) => furtherUsersIn(one, kind, used, isLeft)));
  return (await Promise.all(searches)).flat();
}

async function furtherUsersIn(reads: Reads, kind: KindDefinition, used: Ending, isLeft: (user: Live) => boolean) {
  const { found, cutOff } = await listOrCause(reads, kind);
  // `usersOf` has reported the lists that it reads too, and the users that they show.
  let problem = canUse(kind, kindOf(used.kind)) ? null : cutOff;
  const users: Diagnostic[] = [];
  const suspects = found.filter((one) => !blocksDeleteOf(one, used) && !isLeft(one));
  for (const read of await Promise.allSettled(suspects.map((listed) => reads.whole(kind, listed)))) {
    if (read.status === 'rejected') problem ??= causeOf(read.reason);
    // A bucket's row in a list has no labels.
    else if (!isLeft(read.value) && allUses(read.value).some((id) => used.ids.includes(id)))
      users.push(usedBy(read.value, used));
  }
  return problem === null ? users : [...users, { ...usersUnknown(used, reads, problem), severity: 'warning' as const }];
}

/**
 * The engine answers for the live values of the run's steps, except in a replacement, and for the uses that the stack's
 * own facts show.
 */
function isLeftToEngine(user: Live, used: Ending, target: Target): boolean {
  const { declaration, plan, urnsOf } = target;
  if (user.madeFor !== undefined && plan?.stepFor(user.madeFor.id) === 'delete') return true;
  const isRead = declaration.replacedBy === undefined && plan?.stepFor(user.id) !== undefined;
  // A version has no labels, so its delete step does not know the label `infra-owner`.
  const isSibling = standingOf(user.labels, { ...ownerOf(declaration), owner: '' }) === 'sibling';
  if (isStrangers(user, target) && !(isSibling && kindOf(used.kind).child)) return isRead;
  // Only a plan has the log. It has judged the stack's own users.
  if (plan === null || isRead) return true;
  const recorded = textsIn(urnsOf?.(user.id).map((urn) => plan.logged.owned.get(urn)?.lastDesired ?? null) ?? []);
  return used.ids.some((id) => recorded.includes(id)) && !keepsReplacedVersion(user, used, target);
}

/**
 * A replacement only warns of its users. But one that does not take the new version from its step can't start again, nor
 * can a function's version that keeps a tag.
 */
function keepsReplacedVersion(user: Live, used: Ending, { declaration, peers, urnsOf }: Target): boolean {
  if (declaration.replacedBy === undefined || kindOf(used.kind).child === undefined || peers === undefined)
    return false;
  const step = peers.find(({ urn }) => urnsOf?.(user.id).includes(urn ?? ''));
  if (step === undefined || !referencesIn(step.desired).some(({ address }) => address === declaration.address))
    return true;
  const movedTags = listAt(step.desired, 'tags');
  const staysTagged = ({ tags }: Deployment) => tags.some((tag) => !movedTags.includes(tag));
  // A row of a list has no deployments, so it is a suspect until they are read.
  return user.deployments?.some((one) => staysTagged(one) && one.uses.some((id) => used.ids.includes(id))) ?? true;
}
