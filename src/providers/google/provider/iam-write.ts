import { staleBecause } from '../../../core/changes/changed-since-plan.ts';
import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic, isError } from '../../../core/diagnostics.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { interruptedWait } from '../../kit/interrupted-wait.ts';
import type { WriteOperation } from '../../write-records.ts';
import { kindOf } from '../actions.ts';
import type { Writing } from '../definition/define-resource.ts';
import { LockoutCheck } from '../iam/lockout.ts';
import { type AcceptedWrite, type StandIns, standInsFor, storedAsOther } from '../iam/member-aliases.ts';
import {
  asListed,
  type Grant,
  grantKey,
  hasGrant,
  isDowngraded,
  listedGrantsOf,
  type PolicyEdit,
  policyDowngraded,
  removeGrant,
} from '../iam/policy.ts';
import { exceededLimit, SMALLER_POLICY } from '../iam/policy-size.ts';
import { policyIn, policyWrite, readPolicy } from '../iam/requests.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import type { ApiFailure, ApiRequest } from '../transport/client.ts';
import { missingMember, unsupportedRole } from '../transport/failure-details.ts';
import { whyNotToSend } from '../write-kit/rereading.ts';
import { done, failed, noop, notSent, type Results, uncertain } from '../write-kit/results.ts';
import { type Batch, backOff, lastRefusal, retryingReads, sendOnce } from '../write-kit/send.ts';

/** Attempts at a policy that others keep changing. */
const MAX_ROUNDS = 8;

interface Entry extends PolicyEdit {
  readonly operation: WriteOperation;
  readonly removes: boolean;
}

interface Progress {
  readonly resource: string;
  readonly writing: Writing;
  readonly entries: readonly Entry[];
  readonly results: Results;
  /** A write without a response: it may have happened. */
  lost: Diagnostic | null;
  /** Once a write was sent, a grant found as desired counts as this run's change. */
  sent: boolean;
  conflicts: number;
  /** The last write, if its response lacked some of the changes. */
  accepted?: AcceptedWrite | undefined;
  /** The grants that the last write made for aliases which can't be told apart. The next write removes them again. */
  strays?: readonly Grant[] | undefined;
}

/** Writes all grants and removals of one policy in one read-modify-write, repeated after a conflict. */
export async function writePolicy(resource: string, batch: Batch, writing: Writing): Promise<Results> {
  const results: Results = new Map();
  // Removals come last, so that a split batch never removes a grant before adding its successor.
  const rank = ({ change }: WriteOperation) => Number(change === 'delete');
  const entries = batch
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((operation) => {
      const edit = kindOf(operation.declaration).policyEdit?.(operation);
      return edit === undefined ? [] : { ...edit, operation, removes: operation.change === 'delete' };
    });
  await writeEntries({ resource, writing, entries, results, lost: null, sent: false, conflicts: 0 });
  return results;
}

async function writeEntries(progress: Progress): Promise<void> {
  const { resource, writing } = progress;
  while (openEntries(progress).length > 0) {
    const answer = await readPolicy(resource, retryingReads(writing));
    // The grants of a deleted resource are gone with it.
    if (answer.kind === 'failed' && answer.status === 404) closeRemovals(progress);
    if (answer.kind === 'failed') return giveUp(progress, answer.why);
    const policy = answer.value;
    const danger = unsafeToWrite(policy, resource);
    if (danger !== null) return fail(progress, danger);
    closeSatisfied(progress, policy);
    if (await closeAliases(progress, policy)) continue;
    closeStale(progress, policy);
    keepUnreplaced(progress);
    await refuseLockouts(progress, policy);
    if (openEntries(progress).length > 0) await writeRound(progress, policy);
  }
}

function unsafeToWrite(policy: JsonObject, resource: string): Diagnostic | null {
  if (isDowngraded(policy)) return policyDowngraded(resource);
  // Some APIs return `{}` for a policy that was never set.
  const isUnset = resource.startsWith('//') && policy['bindings'] === undefined;
  if (isUnset || textAt(policy, 'etag') !== '') return null;
  const detail = `The policy of ${resource} came without an etag, so writing it could overwrite concurrent changes.`;
  return diagnostic('INVALID_RESPONSE', detail);
}

function closeSatisfied(progress: Progress, policy: JsonObject): void {
  for (const { operation, removes, result, undeclaredIn } of openEntries(progress).filter((entry) =>
    entry.isDone(policy),
  )) {
    const written = removes ? {} : { resource: result, undeclared: undeclaredIn?.(policy) };
    progress.results.set(operation, progress.sent ? done(written) : noop(written));
  }
}

function closeRemovals(progress: Progress): void {
  for (const { operation, removes } of openEntries(progress)) if (removes) progress.results.set(operation, noop());
}

function closeStale(progress: Progress, policy: JsonObject): void {
  for (const { operation, observe } of openEntries(progress)) {
    const whyNot = observe && whyNotToSend(operation, observe(policy));
    if (whyNot) giveUp(progress, whyNot, [operation]);
  }
}

function keepUnreplaced(progress: Progress): void {
  for (const [{ declaration }, result] of [...progress.results]) {
    if (!('why' in result)) continue;
    const isReplaced = ({ operation }: Entry) => operation.declaration.successors?.includes(declaration.address);
    const detail = `This grant stays, because its successor ${declaration.address} was not granted.`;
    fail(progress, { ...result.why, detail }, openEntries(progress).filter(isReplaced));
  }
}

/** The plan has judged the removals, but the policy may have changed since, or an addition may have failed. */
async function refuseLockouts(progress: Progress, before: JsonObject): Promise<void> {
  const { resource, results, writing } = progress;
  const entries = openEntries(progress);
  const removals = entries.flatMap(({ operation, removes, grant }) =>
    removes && grant ? { operation, grant: asListed(before, grant) } : [],
  );
  if (removals.length === 0) return;
  const policy = { resource, lost: removals.map(({ grant }) => grant), after: listedGrantsOf(edited(before, entries)) };
  // A custom role that can't be read is not worth a wait.
  const reads = new Reads(writing.client, { caller: writing.caller, signal: writing.hooks.signal });
  const check = await LockoutCheck.of(policy, reads);
  for (const { operation, grant } of removals) {
    const why = check.judge(grant, operation.declaration.isByAuthority === true);
    const isAllowed = why?.code === 'SELF_LOCKOUT' && operation.allowSelfLockout;
    if (why !== null && isError(why) && !isAllowed) results.set(operation, failed(operation, why));
  }
}

/**
 * Completes the additions that Google has stored under a primary address in place of the alias, once `policy` confirms
 * them. True if it has written the policy again.
 */
async function closeAliases(progress: Progress, policy: JsonObject): Promise<boolean> {
  const { accepted } = progress;
  progress.accepted = undefined;
  if (accepted === undefined) return false;
  const aliases = openEntries(progress).flatMap((entry) => {
    const { grant, removes } = entry;
    const standIns = grant === undefined || removes ? null : standInsFor(grant, accepted);
    if (grant === undefined || standIns === null) return [];
    const stored = standIns.members.map((member) => ({ ...grant, member }));
    return stored.every((one) => hasGrant(policy, one)) ? { entry, grant, standIns, stored } : [];
  });
  const rivals = Map.groupBy(aliases, ({ stored }) => stored.map(grantKey).join());
  const mixed = [...rivals.values()].filter((all) => all.length > 1 && all[0]?.standIns.areNew).flat();
  for (const alias of aliases)
    if (!mixed.includes(alias)) closeAlias(progress, alias.entry, alias.grant, alias.standIns);
  // Only a write with one alias shows whose address each new member is.
  let strays = mixed.flatMap(({ stored }) => stored);
  for (const { entry } of mixed) {
    const alone = { ...progress, entries: [entry], strays };
    await writeEntries(alone);
    strays = alone.strays ?? [];
  }
  return mixed.length > 0;
}

function closeAlias(progress: Progress, entry: Entry, grant: Grant, standIns: StandIns): void {
  const { operation, idAs, result: resource } = entry;
  const [member, ...others] = standIns.members;
  const id = member === undefined || others.length > 0 ? null : (idAs?.(member) ?? null);
  const why = storedAsOther(grant, standIns);
  progress.results.set(operation, { kind: standIns.areNew ? 'done' : 'noop', id, resource, warnings: [why] });
  const keys = standIns.members.map((one) => grantKey({ ...grant, member: one }));
  const undone = openEntries(progress).filter((one) => one.removes && one.grant && keys.includes(grantKey(one.grant)));
  const detail = sentence`This grant stays, because ${operation.declaration.address} declares it. ${why.detail}`;
  fail(progress, { ...why, severity: 'error', detail }, undone);
}

function edited(policy: JsonObject, entries: readonly Entry[]): JsonObject {
  return entries.reduce((result, { apply }) => apply(result), policy);
}

async function writeRound(progress: Progress, policy: JsonObject): Promise<void> {
  const { resource, writing } = progress;
  const entries = openEntries(progress);
  const fields = entries.map(({ field }) => field);
  const before = (progress.strays ?? []).reduce(removeGrant, policy);
  const next = edited(before, entries);
  const request = policyWrite(resource, next, fields);
  // A policy that was never set has no etag, so a write could overwrite somebody else's first grant.
  const renew = textAt(policy, 'etag') === '' ? () => whileUnset(progress, request) : undefined;
  const tried = await sendOnce(writing, batchOf(entries), request, { renew });
  // After a wait, the next round reads the policy again.
  if (tried.kind === 'refused' && (await writing.retryBudget.outlasts(tried.failure, request))) return;
  const sent = tried.kind === 'refused' ? lastRefusal(writing, tried.failure) : tried;
  if (sent.kind === 'refused') return afterRefusal(progress, policy, sent.failure);
  if (sent.kind === 'unsent' || sent.kind === 'pending') return giveUp(progress, sent.why);
  progress.sent = true;
  progress.lost = sent.kind === 'lost' ? sent.why : null;
  if (sent.kind === 'lost') return afterConflict(progress, detailText(sent.why));
  // Google returns the written policy. A change that is missing from it is checked by the next round's read.
  const answer = policyIn(sent.body ?? {}, resource);
  closeSatisfied(progress, answer);
  progress.accepted = { before, sent: next, answer };
  progress.strays = undefined;
  if (openEntries(progress).length > 0)
    await afterConflict(progress, `The policy of ${resource} was written, and the response does not show the change.`);
}

async function whileUnset({ resource, writing }: Progress, request: ApiRequest): Promise<ApiRequest | Diagnostic> {
  const now = await readPolicy(resource, retryingReads(writing));
  if (now.kind === 'failed') return now.why;
  return textAt(now.value, 'etag') === '' ? request : staleBecause({ words: 'it has a policy by now' });
}

/** Backs off before the next round, or gives up after the last one. */
async function afterConflict(progress: Progress, cause: string): Promise<void> {
  const { resource, writing } = progress;
  progress.conflicts += 1;
  if (progress.conflicts < MAX_ROUNDS && !writing.hooks.signal.aborted) return backOff(writing, progress.conflicts);
  const interruption = progress.conflicts < MAX_ROUNDS ? interruptedWait(writing.hooks, { detail: cause }) : null;
  if (interruption !== null) return giveUp(progress, interruption);
  const detail = `The policy of ${resource} was changed by someone else in each of ${progress.conflicts} attempts: ${cause}`;
  const hint = 'Find out what else writes this policy, then run again.';
  giveUp(progress, diagnostic('CONFLICT', detail, { retryable: true, hint }));
}

async function afterRefusal(progress: Progress, policy: JsonObject, failure: ApiFailure): Promise<void> {
  const { resource } = progress;
  const { status, canonical, diagnostic: why } = failure;
  if (status === 412 || (status === 409 && canonical !== 'ALREADY_EXISTS'))
    return afterConflict(progress, detailText(why));
  const open = openEntries(progress);
  const culprits = open.filter(({ grant, removes }) => !removes && grant && isBlamed(grant, failure));
  if (culprits.length > 0) return fail(progress, why, culprits);
  const foreign = listedGrantsOf(policy).filter((grant) => isBlamed(grant, failure));
  if (foreign.length > 0) {
    const named = foreign.map(({ role, member }) => `${role} to ${member}`).join(', ');
    const detail = sentence`The policy of ${resource} already grants ${named}. That is not an entry of this playbook, but it blocks the write. ${why.detail}`;
    return fail(progress, { ...why, detail, hint: 'Remove that entry from the policy, then run again.' });
  }
  const additions = open.filter(({ grant, removes }) => grant && !removes);
  const limit = status === 400 ? exceededLimit(resource, policy, listedGrantsOf(edited(policy, open))) : null;
  // Over a size limit, bisecting would fill the policy with whichever grants come first.
  if (limit !== null && additions.length > 0)
    return fail(
      progress,
      diagnostic('POLICY_TOO_LARGE', sentence`${limit} ${why.detail}`, { hint: SMALLER_POLICY }),
      additions,
    );
  if (open.length === 1 || missingMember(failure) !== null || [401, 403].includes(status)) return fail(progress, why);
  // Google's error names no entry, so bisect.
  const half = Math.ceil(open.length / 2);
  for (const entries of [open.slice(0, half), open.slice(half)]) await writeEntries({ ...progress, entries });
}

type RoleAndMember = Pick<Grant, 'role' | 'member'>;

function isBlamed({ role, member }: RoleAndMember, failure: ApiFailure): boolean {
  const addressOf = (name: string) => name.replace(/^(deleted:)?\w+:|\?uid=.*/g, '').toLowerCase();
  const missing = missingMember(failure);
  if (missing !== null) return addressOf(missing) === addressOf(member);
  if (unsupportedRole(failure) !== null) return unsupportedRole(failure) === role;
  const texts = [failure.message, ...failure.violations.flatMap(({ subject, description }) => [subject, description])];
  // A 403 names the caller, who is often in the policy too.
  const words = texts.slice(failure.status === 400 ? 0 : 1).flatMap((item) => item.split(/[\s'"`(),=]+|\.(?:\s|$)/));
  return words.some((word) => addressOf(word) === addressOf(member));
}

function openEntries({ entries, results }: Progress): readonly Entry[] {
  return entries.filter(({ operation }) => !results.has(operation));
}

function batchOf(entries: readonly Entry[]): Batch {
  return entries.map(({ operation }) => operation);
}

function fail(progress: Progress, why: Diagnostic, entries = openEntries(progress)): void {
  for (const { operation } of entries) progress.results.set(operation, failed(operation, why));
}

/** Fails the open entries. After a write without a response, their outcome is unknown instead. */
function giveUp(progress: Progress, why: Diagnostic, batch = batchOf(openEntries(progress))): void {
  const { lost, results } = progress;
  for (const operation of batch)
    results.set(operation, lost === null ? notSent(operation, why) : uncertain(operation, lost));
}
