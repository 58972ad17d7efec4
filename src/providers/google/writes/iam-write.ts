import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type JsonObject, textAt } from '../../../core/value.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import { kindOf } from '../actions.ts';
import type { Writing } from '../define-resource.ts';
import {
  type Grant,
  grantsSetting,
  isDowngraded,
  isSettable,
  type PolicyEdit,
  policyDowngraded,
} from '../iam-policy.ts';
import { policyWrite } from '../policy-requests.ts';
import type { ApiFailure } from '../transport/client.ts';
import { missingMember, unsupportedRole } from '../transport/failure-access.ts';
import { backoff } from '../transport/retry.ts';
import { failed, freshReads, PROPAGATION_MS, send, uncertain, waitToResend } from './writing.ts';

/** Attempts at a policy that others keep changing. */
const MAX_ROUNDS = 8;

type Results = Map<WriteOperation, WriteResult>;

interface Entry extends PolicyEdit {
  readonly operation: WriteOperation;
  readonly removes: boolean;
}

interface Progress {
  readonly resource: string;
  readonly results: Results;
  open: readonly Entry[];
  /** A write without an answer: it may have happened. */
  lost: Diagnostic | null;
  /** Once a write was sent, a grant found as desired counts as this run's change. */
  sent: boolean;
  conflicts: number;
  waits: number;
}

/** Writes all grants and removals of one policy in one read-modify-write, repeated after a conflict. */
export async function writePolicy(
  resource: string,
  operations: readonly WriteOperation[],
  writing: Writing,
): Promise<Results> {
  const results: Results = new Map();
  // Replaced grants come last, so that a split batch never removes one before adding its successor.
  const rank = ({ declaration }: WriteOperation) => Number(declaration.successors !== undefined);
  const open = operations
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((operation) => {
      const edit = kindOf(operation.declaration).policyEdit?.(operation);
      return edit === undefined ? [] : { ...edit, operation, removes: operation.change === 'delete' };
    });
  await settle({ resource, results, open, lost: null, sent: false, conflicts: 0, waits: 0 }, writing);
  return results;
}

async function settle(progress: Progress, writing: Writing): Promise<void> {
  while (progress.open.length > 0) {
    const policy = await readPolicy(progress, writing);
    if (policy === null) return;
    closeSettled(progress, policy);
    keepUnreplaced(progress);
    refuseLockouts(progress, policy);
    if (progress.open.length === 0) return;
    await writeRound(progress, policy, writing);
  }
}

/** If the policy can't be read or safely written, ends all open entries and returns null. */
async function readPolicy(progress: Progress, writing: Writing): Promise<JsonObject | null> {
  const answer = await freshReads(
    writing,
    progress.open.map(({ operation }) => operation),
  ).policy(progress.resource);
  if (answer.kind === 'failed') {
    closeAll(progress, (operation) =>
      progress.lost === null ? failed(operation, answer.why) : uncertain(operation, progress.lost),
    );
    return null;
  }
  // Some APIs answer `{}` for a policy that was never set.
  const isUnset = progress.resource.startsWith('//') && answer.value['bindings'] === undefined;
  const why = isDowngraded(answer.value)
    ? policyDowngraded(progress.resource)
    : textAt(answer.value, 'etag') === '' && !isUnset
      ? noEtag(progress.resource)
      : null;
  if (why === null) return answer.value;
  closeAll(progress, (operation) => failed(operation, why));
  return null;
}

function noEtag(resource: string): Diagnostic {
  return diagnostic(
    'INVALID_RESPONSE',
    `The policy of ${resource} came without an etag, so writing it could overwrite concurrent changes.`,
  );
}

/** Ends the entries that the policy already satisfies. */
function closeSettled(progress: Progress, policy: JsonObject): void {
  for (const entry of progress.open) {
    if (!entry.isDone(policy)) continue;
    const resource = entry.removes ? null : entry.result;
    close(
      progress,
      entry,
      progress.sent ? { kind: 'done', id: null, resource, warnings: [] } : { kind: 'noop', id: null, resource },
    );
  }
}

function keepUnreplaced(progress: Progress): void {
  for (const [{ declaration }, result] of [...progress.results]) {
    if (!('why' in result)) continue;
    const replaced = progress.open.filter(({ operation }) =>
      operation.declaration.successors?.includes(declaration.address),
    );
    const detail = `This grant stays, because its successor ${declaration.address} was not granted.`;
    closeThose(progress, replaced, { ...result.why, detail });
  }
}

/** A removal after which nobody could set this policy is refused, unless the caller allowed it. */
function refuseLockouts(progress: Progress, policy: JsonObject): void {
  if (!isSettable(policy, progress.resource) || isSettable(changed(policy, progress.open), progress.resource)) return;
  for (const entry of progress.open) {
    if (
      !entry.removes ||
      entry.operation.allowSelfLockout ||
      !entry.grant ||
      !grantsSetting(entry.grant, progress.resource)
    )
      continue;
    const detail = `${entry.grant.role} for ${entry.grant.member} is the last grant that allows changing the policy of ${progress.resource}.`;
    close(
      progress,
      entry,
      failed(
        entry.operation,
        diagnostic('SELF_LOCKOUT', detail, { hint: 'Grant it to someone else first, or pass --allow-self-lockout.' }),
      ),
    );
  }
}

function changed(policy: JsonObject, entries: readonly Entry[]): JsonObject {
  return entries.reduce((result, { apply }) => apply(result), policy);
}

async function writeRound(progress: Progress, policy: JsonObject, writing: Writing): Promise<void> {
  const entries = progress.open;
  const request = policyWrite(
    progress.resource,
    changed(policy, entries),
    entries.map(({ field }) => field),
  );
  const sent = await send(
    writing,
    entries.map(({ operation }) => operation),
    request,
  );
  switch (sent.kind) {
    case 'ok':
      progress.sent = true;
      progress.lost = null;
      // Google returns the written policy. A change that is missing from it is checked by the next round's read.
      closeSettled(progress, sent.body ?? {});
      if (progress.open.length > 0) await conflict(progress, notKept(progress.resource), writing);
      return;
    case 'lost':
      progress.sent = true;
      progress.lost = sent.why;
      return conflict(progress, sent.why, writing);
    case 'refused':
      return handleRefusedPolicy(progress, policy, sent.failure, writing);
    default:
      closeAll(progress, (operation) =>
        progress.lost === null ? failed(operation, sent.why) : uncertain(operation, progress.lost),
      );
  }
}

function notKept(resource: string): Diagnostic {
  return diagnostic(
    'INVALID_RESPONSE',
    `The policy of ${resource} was written, and the answer does not show the change.`,
  );
}

/** Backs off before the next round, or ends all open entries after the last one. */
async function conflict(progress: Progress, why: Diagnostic, writing: Writing): Promise<void> {
  progress.conflicts += 1;
  if (progress.conflicts < MAX_ROUNDS && !writing.hooks.signal.aborted) {
    return writing.timing.sleep(backoff(progress.conflicts, writing.timing.random), writing.hooks.signal);
  }
  const lost = progress.lost;
  const detail = `The policy of ${progress.resource} was changed by someone else in each of ${progress.conflicts} attempts: ${why.detail}`;
  const given = diagnostic('CONFLICT', detail, {
    retryable: true,
    hint: 'Find out what else writes this policy, then run again.',
  });
  closeAll(progress, (operation) => (lost === null ? failed(operation, given) : uncertain(operation, lost)));
}

async function handleRefusedPolicy(
  progress: Progress,
  policy: JsonObject,
  failure: ApiFailure,
  writing: Writing,
): Promise<void> {
  if (failure.status === 412 || (failure.status === 409 && failure.canonical !== 'ALREADY_EXISTS'))
    return conflict(progress, failure.diagnostic, writing);
  const culprits = progress.open.filter(({ grant, removes }) => !removes && grant && isBlamed(grant, failure));
  const delay = PROPAGATION_MS[progress.waits];
  const isFresh =
    (failure.diagnostic.code === 'MEMBER_NOT_FOUND' ||
      /^(projects|organizations)\//.test(unsupportedRole(failure) ?? '')) &&
    culprits.some(({ operation }) => operation.freshDependencies);
  if (isFresh && delay !== undefined && !writing.hooks.signal.aborted) {
    progress.waits += 1;
    return waitToResend(
      writing,
      culprits.map(({ operation }) => operation),
      delay,
    );
  }
  if (culprits.length > 0) return closeThose(progress, culprits, failure.diagnostic);
  const foreign = grantsIn(policy).filter((grant) => isBlamed(grant, failure));
  if (foreign.length > 0) return closeThose(progress, progress.open, blockedBy(foreign, progress.resource, failure));
  if (progress.open.length === 1 || missingMember(failure) !== null || [401, 403].includes(failure.status))
    return closeThose(progress, progress.open, failure.diagnostic);
  await halve(progress, writing);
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

function grantsIn({ bindings }: JsonObject): readonly RoleAndMember[] {
  return (Array.isArray(bindings) ? bindings : [])
    .filter(isJsonObject)
    .flatMap(({ role, members }) =>
      (Array.isArray(members) ? members : []).map((member) => ({ role: String(role), member: String(member) })),
    );
}

function blockedBy(grants: readonly RoleAndMember[], resource: string, { diagnostic: why }: ApiFailure): Diagnostic {
  const named = grants.map(({ role, member }) => `${role} to ${member}`).join(', ');
  const detail = `The policy of ${resource} already grants ${named}. That is not an entry of this playbook, but it blocks the write. ${why.detail}`;
  return { ...why, detail, hint: 'Remove that entry from the policy, then run again.' };
}

/** Bisects the entries to find the one that Google refuses. */
async function halve(progress: Progress, writing: Writing): Promise<void> {
  const half = Math.ceil(progress.open.length / 2);
  const [first, second] = [progress.open.slice(0, half), progress.open.slice(half)];
  for (const open of [first, second]) await settle({ ...progress, open }, writing);
  progress.open = [];
}

function close(progress: Progress, entry: Entry, result: WriteResult): void {
  progress.results.set(entry.operation, result);
  progress.open = progress.open.filter((other) => other !== entry);
}

function closeThose(progress: Progress, entries: readonly Entry[], why: Diagnostic): void {
  for (const entry of entries) close(progress, entry, failed(entry.operation, why));
}

function closeAll(progress: Progress, result: (operation: WriteOperation) => WriteResult): void {
  for (const entry of progress.open) close(progress, entry, result(entry.operation));
}
