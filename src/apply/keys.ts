// Making a key, such as a service account key, takes three writes, each with its own intent: create the key, store its
// secret in secret versions, and delete the step's older keys. So at any moment the log knows each key, and whether the
// key's secret is stored.
import { causeOf, type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { withFreshBaseline } from '../plan/facts/baselines.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import type { WriteOperation, WriteResult } from '../providers/lifecycle-provider.ts';
import { dependenciesOf, type Execution, ended, finish, hasFailed, notStarted, providerOf } from './execution.ts';

/** The functions of write.ts that send a key's writes. They are passed in, because write.ts imports this module. */
interface Writer {
  send(execution: Execution, runs: readonly StepRun[]): Promise<void>;
  writeBatch(execution: Execution, runs: readonly StepRun[]): Promise<void>;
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
  const why = run.locate(diagnostic('BLOCKED', detail, { hint: `See ${broken.address} first.` }));
  return broken.endedAs('skipped') ? notStarted(why) : ended('blocked', why);
}

/**
 * Creates the step's key, stores its secret through the secret-version steps, and then deletes the step's older keys.
 * Unless every version step succeeds, the older keys stay and the step fails. If surely no version has the secret, the
 * new key is deleted again. It ends the key's step, and also the version steps that it ran.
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
    await writer.writeBatch(storing, [version]);
    version.issued = undefined;
  }
  const end = await completeIssue({ execution: storing, run, writer, made }, versions);
  finish(execution, run, { ...end, durationMs: ports.clock.now() - startedAt });
  for (const version of versions) if (version.end !== null) finish(execution, version, version.end);
}

interface Issue {
  readonly execution: Execution;
  readonly run: StepRun;
  readonly writer: Writer;
  /** The fact that recorded the new key's creation. */
  readonly made: ProviderFact;
}

function completeIssue(issue: Issue, versions: readonly StepRun[]): Promise<StepEnd> | StepEnd {
  const missing = versions.filter((version) => !version.endedAs('changed')).map(({ address }) => address);
  if (versions.length > 0 && missing.length === 0) return deleteOlder(issue);
  const cause =
    versions.length === 0 ? "the cloud's answer lacks its secret" : `${shortList(missing)} did not store its secret`;
  const mayBeInUse = versions.some((version) => version.endedAs('changed', 'uncertain', 'pending'));
  if (!mayBeInUse) return withdraw(issue, cause);
  const detail = `The key ${issue.made.resource_id} was made, but ${cause} for certain. A version may hold it, so no key was deleted.`;
  return ended('failed', unused(issue, detail));
}

function unused({ run }: Issue, detail: string): Diagnostic {
  const hint = 'Apply again: that makes and stores another key, and then deletes all earlier keys of the step.';
  return run.locate(diagnostic('KEY_UNUSED', detail, { hint }));
}

async function deleteOlder(issue: Issue): Promise<StepEnd> {
  const { run, made } = issue;
  const older = made.memory?.keys?.older ?? [];
  const stored = { ...made, memory: { keys: { is_stored: true, older } } };
  const { result, fact } = await deleteKeys(issue, older, stored, (written) => {
    if (written.kind === 'done') return withFreshBaseline({ ...made, memory: {} }, written.undeclared);
    return written.kind === 'uncertain' ? null : stored;
  });
  if ('why' in result) {
    const detail = `The new key is stored.${older.length === 0 ? '' : ` The step still has ${shortList(older)}.`}`;
    const partly = diagnostic('PARTLY_DONE', detail, { hint: 'Run the same apply again.' });
    return ended(result.kind === 'uncertain' ? 'uncertain' : 'failed', run.locate(result.why), run.locate(partly));
  }
  run.publish(result.resource);
  return { ...ended('changed'), resource: result.resource, fact };
}

/**
 * Deletes a new key whose secret was not stored. Nobody can use such a key, and it counts towards the account's limit.
 */
async function withdraw(issue: Issue, cause: string): Promise<StepEnd> {
  const { run, made } = issue;
  const id = made.resource_id ?? '';
  const { result } = await deleteKeys(issue, [id], made, ({ kind }) => (kind === 'done' ? factAsBefore(issue) : null));
  const start = `The key ${id} was made, but ${cause}.`;
  if ('why' in result) return ended('failed', unused(issue, `${start} Deleting it failed: ${result.why.detail}`));
  const detail = `${start} The key was deleted again.${run.live === null ? '' : ' The old key stays.'}`;
  return ended('failed', run.locate(diagnostic('KEY_UNUSED', detail)));
}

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
  const intent = { address: run.address, operation: 'update', nonce, fact: intended, alsoDeletes: deletes } as const;
  const intents = await journal.intend([intent]).catch(causeOf);
  if ('code' in intents) return { result: { kind: 'failed', why: intents }, fact: null };
  const operation = { ...writer.operationOf(execution, run), afterIssue: { id: made.resource_id ?? '', deletes } };
  const [result] = await providerOf(run).write([operation], hooks);
  if (result === undefined) throw new TypeError(`the provider gave no result for ${run.address}`);
  const fact = factAfter(result);
  const conclusions = intents.map(({ sequence }) => ({ sequence, result, facts: fact === null ? [] : [fact] }));
  const failure = await journal.conclude(conclusions).then(() => null, causeOf);
  return failure === null ? { result, fact } : { result: { kind: 'uncertain', why: failure }, fact: null };
}
