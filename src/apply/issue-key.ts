// Making a key, such as a service account key, takes three writes, each with its own intent: create the key, store its
// secret in secret versions, and delete the step's older keys. So at any moment the log knows each key, and whether the
// key's secret is stored. The older keys are deleted last in the run, and only if their users have the new key.

import { type Hint, sentence } from '../core/command-hints.ts';
import { blockedBy, causeOf, type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { addressInStack } from '../core/steps/step.ts';
import { notUpdated, oldKeysStay } from '../plan/decide/key-users.ts';
import { withFreshBaseline } from '../plan/facts/baselines.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import type { WriteOperation, WriteResult } from '../providers/write-records.ts';
import {
  dependenciesOf,
  type Execution,
  ended,
  finish,
  hasFailed,
  notStarted,
  providerOf,
  whyStopped,
} from './execution-state.ts';
import { SentRequests } from './unsent-writes.ts';

/** The functions of write.ts that send a key's writes. They are passed in, because write.ts imports this module. */
interface Writer {
  send(execution: Execution, runs: readonly StepRun[]): Promise<void>;
  writeNow(execution: Execution, runs: readonly StepRun[]): Promise<void>;
  operationOf(execution: Execution, run: StepRun): WriteOperation;
}

function versionsOf({ steps }: Execution, { item }: StepRun): readonly StepRun[] {
  return (item.declaration.storedBy ?? []).flatMap((address) => steps.get(address) ?? []);
}

/**
 * For a step that would create a key, such as a service account key, whose secret could not be stored: how the step
 * ends without creating the key, as blocked or skipped. That happens if a secret-version step that is to store the
 * secret has no create or update planned, or if a dependency of that step has failed or was skipped. Otherwise null.
 */
export function whyNotIssued(execution: Execution, run: StepRun): StepEnd | null {
  if (!run.issuesKey) return null;
  const versions = versionsOf(execution, run);
  const needed = versions.flatMap((version) => dependenciesOf(execution, version));
  const broken =
    versions.find(({ change }) => change !== 'create' && change !== 'update') ??
    needed.find((other) => hasFailed(other) || other.endedAs('skipped'));
  if (broken === undefined) return null;
  const detail = `no key was made, because its secret could not be stored without ${broken.address}.`;
  const why = run.locate(
    blockedBy('dependency', detail, { hint: `See ${broken.address} first.`, blocker: { step: broken.address } }),
  );
  return broken.endedAs('skipped') ? notStarted(why) : ended('blocked', why);
}

/**
 * Creates the step's key, stores its secret through the secret-version steps, and leaves older keys to `deleteOldKeys`.
 * Unless every version step succeeds, the older keys stay and the step fails. If surely no version has the secret, the
 * new key is deleted again. It ends the version steps that it ran, and the key's step unless older keys wait.
 */
export async function issueKey(execution: Execution, run: StepRun, writer: Writer): Promise<void> {
  const { abort, settings, hooks, ports } = execution;
  const startedAt = ports.clock.now();
  // Once the key exists, a first interrupt or --fail-fast must not stop the run from storing the only copy of its
  // secret.
  const unreported: Execution = {
    ...execution,
    settings: { ...settings, stop: abort, failFast: false },
    onEnd: () => undefined,
  };
  const storing: Execution = { ...unreported, hooks: { ...hooks, stop: abort }, stoppedStacks: new Map() };
  await writer.send(unreported, [run]);
  const { end: created, issued } = run;
  if (created === null) throw new TypeError(`the create of ${run.address} did not end`);
  const made = created.outcome === 'changed' ? created.fact : null;
  if (made == null) return finish(execution, run, created);

  const versions = issued === undefined ? [] : versionsOf(execution, run);
  run.issued = undefined;
  for (const version of versions) {
    version.issued = issued;
    await writer.writeNow(storing, [version]);
    version.issued = undefined;
  }
  const end = await completeIssue({ execution: storing, run, writer, made }, versions);
  finishOrQueue(execution, run, { ...end, durationMs: ports.clock.now() - startedAt });
  for (const version of versions) if (version.end !== null) finish(execution, version, version.end);
}

interface Issue {
  readonly execution: Execution;
  readonly run: StepRun;
  readonly writer: Writer;
  /** The fact that recorded the new key's creation. */
  readonly made: ProviderFact;
}

/**
 * Ends the step of a new key. Ordinarily every version has stored the secret, which is recorded. Otherwise the step
 * fails, and the key is deleted again unless a version may hold it.
 */
function completeIssue(issue: Issue, versions: readonly StepRun[]): Promise<StepEnd> | StepEnd {
  const missing = versions.filter((version) => !version.endedAs('changed')).map(({ address }) => address);
  if (versions.length > 0 && missing.length === 0) return recordStored(issue);
  const cause =
    versions.length === 0 ? "the cloud's response lacks its secret" : `${shortList(missing)} did not store its secret`;
  const mayBeInUse = versions.some((version) => version.endedAs('changed', 'uncertain', 'pending'));
  if (!mayBeInUse) return withdraw(issue, cause);
  const detail = `The key ${issue.made.resource_id} was made, but ${cause} for certain. A version may hold it, so no key was deleted.`;
  return ended('failed', unused(issue, detail));
}

/** The error for a key that was made and stays, although its secret may not be stored. */
function unused({ run }: Issue, detail: Hint): Diagnostic {
  const hint = 'Apply again: that makes and stores another key, and then deletes all earlier keys of the step.';
  return run.locate(diagnostic('KEY_UNUSED', detail, { hint }));
}

/** Waits until the new key can be read, and records that its secret is stored. */
async function recordStored(issue: Issue): Promise<StepEnd> {
  const { run, made } = issue;
  const older = made.memory?.keys?.older ?? [];
  const stored = { ...made, memory: { keys: { is_stored: true, older } } };
  const { result, fact } = await deleteKeys(issue, [], stored, (written) => {
    if (written.kind === 'done')
      return withFreshBaseline(older.length > 0 ? stored : { ...made, memory: {} }, written.undeclared);
    return written.kind === 'uncertain' ? null : stored;
  });
  if ('why' in result) return partlyRotated(run, result, older);
  run.publish(result.resource);
  return { ...ended('changed'), resource: result.resource, fact };
}

function partlyRotated(run: StepRun, result: WriteResult & { why: Diagnostic }, older: readonly string[]): StepEnd {
  const detail = `The new key is stored.${older.length === 0 ? '' : ` The step still has ${shortList(older)}.`}`;
  const partly = diagnostic('PARTLY_DONE', detail, { hint: 'Run the same apply again.' });
  return ended(result.kind === 'uncertain' ? 'uncertain' : 'failed', run.locate(result.why), run.locate(partly));
}

function hasUsers({ keyUsers }: StepRun): boolean {
  return keyUsers !== null && keyUsers.awaited.length + keyUsers.lagging.length > 0;
}

/** Whether the step's write makes a new key, and must leave the old keys until their users have it. */
export function keepsOldKeys(run: StepRun): boolean {
  return run.change === 'update' && run.live?.rotation?.makesKey === true && hasUsers(run);
}

/** Makes a new key of a kind whose provider stores the secret itself, and leaves the older keys to `deleteOldKeys`. */
export async function rotateKey(execution: Execution, run: StepRun, writer: Writer): Promise<void> {
  await writer.send({ ...execution, onEnd: () => undefined }, [run]);
  if (run.end === null) throw new TypeError(`the rotation of ${run.address} did not end`);
  if (run.endedAs('changed')) finishOrQueue(execution, run, run.end);
  else execution.onEnd?.(run, run.end);
}

/**
 * Ends a key's step, or queues it if it has old keys to delete. A queued step has an end, so that its dependants go on,
 * but is reported only when its old keys are dealt with.
 */
function finishOrQueue(execution: Execution, run: StepRun, end: StepEnd): void {
  run.end = end;
  if (end.outcome === 'changed' && end.fact?.memory?.keys?.older.length) execution.rotations.push(run);
  else finish(execution, run, end);
}

/** Queues a step that only deletes the old keys of an earlier rotation, if they have users. Returns whether it did. */
export function postponeOldKeys(execution: Execution, run: StepRun): boolean {
  if (run.change !== 'update' || run.live?.rotation?.makesKey !== false || !hasUsers(run)) return false;
  run.publish(run.live.resource);
  run.end = ended('noop');
  execution.rotations.push(run);
  return true;
}

/** For a step that deletes an old key: the age of the key's newest successor, if this run or the log tells it. */
export function newKeyAge({ steps, recent, ports }: Execution, { keyUsers, stack }: StepRun): number | undefined {
  if (keyUsers === null) return undefined;
  const urns = keyUsers.successors.map((address) => steps.get(address)?.urn);
  const ages = recent.of(stack).flatMap(({ urn, ageMs }) => (urns.includes(urn) ? ageMs : []));
  if (keyUsers.recordedAt !== null) ages.push(Math.max(0, ports.clock.now() - keyUsers.recordedAt));
  return ages.length === 0 ? undefined : Math.min(...ages);
}

/** Ends the queued rotations. Each deletes its old keys, unless a user may still need them or the run has stopped. */
export async function deleteOldKeys(execution: Execution, writer: Writer): Promise<void> {
  for (const run of execution.rotations.splice(0)) {
    const { end } = run;
    if (end === null) throw new TypeError(`${run.address} was queued without an end`);
    const made = end.fact ?? null;
    const older = made?.memory?.keys?.older ?? run.live?.rotation?.oldKeys ?? [];
    const staying = whyOldKeysStay(execution, run, older)?.map((why) => run.locate(why));
    if (staying !== undefined) {
      const diagnostics = [...end.diagnostics, ...staying];
      finish(execution, run, { ...end, outcome: made === null ? 'skipped' : 'changed', diagnostics });
    } else if (made === null) {
      run.end = null;
      await writer.writeNow(execution, [run]);
    } else {
      const { keys: _keys, ...memory } = made.memory ?? {};
      const factAfter = ({ kind }: WriteResult) => (kind === 'done' ? { ...made, memory } : null);
      const { result, fact } = await deleteKeys({ execution, run, writer, made }, older, made, factAfter);
      finish(execution, run, 'why' in result ? partlyRotated(run, result, older) : { ...end, fact });
    }
  }
}

/**
 * Why a rotation must keep its old keys: a user lacks the new key, or the run has stopped. Null if they may go. Empty
 * if they stay, and the plan has said why.
 */
function whyOldKeysStay(execution: Execution, run: StepRun, older: readonly string[]): readonly Diagnostic[] | null {
  const { awaited = [], lagging = [] } = run.keyUsers ?? {};
  if (lagging.length > 0) return [];
  const stopped = whyStopped(execution) ?? execution.stoppedStacks.get(run.stack);
  const notes = stopped === undefined ? [] : notStarted(stopped).diagnostics;
  const behind = awaited.filter((address) => !execution.steps.get(address)?.endedAs('changed', 'noop'));
  if (behind.length > 0) return [oldKeysStay(older, notUpdated(behind)), ...notes];
  return stopped === undefined ? null : [oldKeysStay(older, 'the run has stopped'), ...notes];
}

/**
 * Deletes a new key whose secret was not stored. Nobody can use such a key, and it counts towards the account's limit.
 */
async function withdraw(issue: Issue, cause: string): Promise<StepEnd> {
  const { run, made } = issue;
  const id = made.resource_id ?? '';
  const { result } = await deleteKeys(issue, [id], made, ({ kind }) => (kind === 'done' ? factAsBefore(issue) : null));
  const start = `The key ${id} was made, but ${cause}.`;
  if ('why' in result)
    return ended('failed', unused(issue, sentence`${start} Deleting it failed: ${result.why.detail}`));
  const detail = `${start} The key was deleted again.${run.live === null ? '' : ' The old key stays.'}`;
  return ended('failed', run.locate(diagnostic('KEY_UNUSED', detail)));
}

/** The fact to log once a new key is deleted again: the old key's values, or a delete if there was no old key. */
function factAsBefore({ run: { live, owned }, made }: Issue): ProviderFact {
  const { memory: _memory, origin: _origin, protect: _protect, ...plain } = made;
  if (live === null || owned === undefined) return { ...plain, verb: 'delete', outcome: 'deleted' };
  const id = owned.resourceId === null ? {} : { resource_id: owned.resourceId };
  return { ...made, ...id, desired: owned.lastDesired, memory: owned.memory ?? {} };
}

/**
 * Deletes the keys `deletes`, under an intent of their own. `intended` is that intent's fact, and must be true however
 * many of the deletes succeed. `factAfter` gives the fact to record with the outcome, or null for none.
 */
async function deleteKeys(
  { execution, run, writer, made }: Issue,
  deletes: readonly string[],
  intended: ProviderFact,
  factAfter: (result: WriteResult) => ProviderFact | null,
): Promise<{ readonly result: WriteResult; readonly fact: ProviderFact | null }> {
  const { journal, nonce, hooks } = execution;
  const intent = {
    address: addressInStack(run.item.step),
    operation: 'update',
    nonce,
    fact: intended,
    alsoDeletes: deletes,
  } as const;
  const intents = await journal.intend([intent]).catch(causeOf);
  if ('code' in intents) return { result: { kind: 'failed', why: intents }, fact: null };
  const operation = { ...writer.operationOf(execution, run), afterIssue: { id: made.resource_id ?? '', deletes } };
  const requests = new SentRequests();
  const [claimed] = await providerOf(run).write([operation], { ...hooks, onRequest: requests.count });
  if (claimed === undefined) throw new TypeError(`the provider gave no result for ${run.address}`);
  // Without keys to delete, this is only the read that confirms the create.
  const result =
    deletes.length === 0 ? claimed : await requests.checkDelete(claimed, () => areGone(run, made, deletes));
  const fact = factAfter(result);
  const conclusions = intents.map(({ sequence }) => ({ sequence, result, facts: fact === null ? [] : [fact] }));
  const failure = await journal.conclude(conclusions).then(() => null, causeOf);
  return failure === null ? { result, fact } : { result: { kind: 'uncertain', why: failure }, fact: null };
}

/** Whether a new read of the step whose newest key is `made` shows none of these keys. */
async function areGone(run: StepRun, made: ProviderFact, keys: readonly string[]): Promise<boolean> {
  const history = { memory: made.memory, isOurs: true, prunes: false };
  const target = { ...run.target, resourceId: made.resource_id ?? null, recorded: made.desired, history };
  const seen = await providerOf(run).openSession().observe(target);
  if (seen.kind !== 'present') return seen.kind === 'absent';
  return ![seen.id, ...(seen.rotation?.oldKeys ?? [])].some((key) => key !== null && keys.includes(key));
}
