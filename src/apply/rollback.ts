import { advice, infra } from '../core/advice.ts';
import { causeOf, type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { closureOf } from '../core/graph.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { phrase, phraseText } from '../core/steps/phrases.ts';
import { Retention } from '../ownership/retention.ts';
import { forbiddenRollback } from '../plan/policies.ts';
import type { LoggedIntent, StepRun } from '../plan/step-run.ts';
import type { LifecycleProvider, Target, WriteResult } from '../providers/lifecycle-provider.ts';
import { type Execution, finish } from './execution.ts';

/**
 * In each stack where a write failed, deletes the resources that this run created, newest first. That applies only to a
 * provider that stores a create's nonce on the resource (`recovery`); the failures and creates of other providers are
 * ignored. Protected resources stay, with the resources that they need. Nothing is deleted under `--no-rollback`, after
 * a second interrupt, or after `--timeout`. Returns a diagnostic for each stack whose rollback is incomplete.
 */
export async function rollBack(execution: Execution): Promise<readonly Diagnostic[]> {
  if (!execution.prepared.options.rollback) return [];
  const incomplete: Diagnostic[] = [];
  for (const stack of execution.stoppedStacks.keys()) {
    const created = [...execution.steps.values()]
      .filter((run) => run.stack === stack && run.provider?.recovery !== undefined)
      .filter(({ change, end }) => change === 'create' && end?.outcome === 'changed')
      .filter((run): run is StepRun & { intent: LoggedIntent } => run.intent !== null)
      .sort((a, b) => b.intent.sequence - a.intent.sequence);
    if (execution.abort.aborted) created.reverse();
    else await undoSteps(execution, created);
    const kept = created.filter(({ end }) => end?.outcome !== 'rolled_back');
    if (kept.length > 0) incomplete.push(incompleteRollback(execution, stack, kept));
  }
  return incomplete;
}

async function undoSteps(execution: Execution, created: readonly StepRun[]): Promise<void> {
  const runs = [...execution.steps.values()];
  const edges = new Map(runs.map(({ address, item }) => [address, item.dependsOn]));
  const creates = created.flatMap((run) => {
    const { address, item, end, intent, provider, target } = run;
    if (end?.fact == null || intent === null || provider === null) return [];
    const isProtected = item.step.protect ?? run.ownership.isProtected({ ...item.spec, urn: end.fact.urn });
    const made = {
      declaration: item.declaration,
      desired: run.desired,
      live: null,
      address,
      stack: run.stack,
      urn: end.fact.urn,
    };
    const losesData = run.ownership.hasTrait(item.spec, 'losesData');
    const access = async () =>
      forbiddenRollback(execution.ports.policies, made, losesData) ?? {
        provider,
        target,
        timeoutMs: item.step.timeoutMs,
      };
    return [{ run, end, key: address, address, fact: end.fact, nonce: intent.nonce, isProtected, access }];
  });
  const unsettled = runs.filter((run) => run.kind === 'ensure' && run.endedAs('uncertain', 'pending'));
  const uncertain = unsettled.map(({ address }) => ({ key: address, address }));
  const needsOf = (address: string) => closureOf(edges.get(address) ?? [], edges);
  for await (const [{ run, end }, undone] of undoCreates(execution, { creates, uncertain, needsOf })) {
    if ('fact' in undone) finish(execution, run, { ...end, outcome: 'rolled_back', fact: undone.fact });
    else {
      const reason = { ...undone.why, detail: `Made by this run and not undone: ${undone.why.detail}` };
      const outcome = undone.kind === 'uncertain' ? 'uncertain' : end.outcome;
      finish(execution, run, { ...end, outcome, diagnostics: [...end.diagnostics, reason] });
    }
  }
}

function incompleteRollback({ abort, steps }: Execution, stack: string, kept: readonly StepRun[]): Diagnostic {
  const why = abort.aborted ? ', because the run was stopped' : '';
  const detail = `A step failed in stack ${stack}, and the rollback is incomplete${why}. Kept: ${kept.map(({ address }) => address).join(', ')}.`;
  const hint = [...steps.values()].some(({ end }) => end?.outcome === 'uncertain')
    ? advice`${infra('recover', '--rollback')} continues the rollback. To keep the resources instead, run ${infra('recover')} and apply again.`
    : advice`Apply again to go on, or remove the resources with ${infra('destroy')}.`;
  return diagnostic('ROLLBACK_INCOMPLETE', detail, { hint });
}

/** A successful create that a rollback may undo. It belongs to this run or to an interrupted run. */
export interface Create {
  /** Identifies this resource in the arguments and results of `Rollback.needsOf`. */
  readonly key: string;
  readonly address: string;
  readonly fact: ProviderFact;
  readonly nonce: string;
  readonly isProtected: boolean;
  /**
   * The provider and the `Target` with which to delete the resource, or a diagnostic that says why it can't be deleted.
   */
  access(): Promise<{ provider: LifecycleProvider; target: Target; timeoutMs: number | null } | Diagnostic>;
}

interface Rollback<T extends Create> {
  /** The creates to undo, newest first. */
  readonly creates: readonly T[];
  /** The creates and updates whose outcome is unknown. Their resources may exist, so the rollback keeps their needs. */
  readonly uncertain: readonly Pick<Create, 'key' | 'address'>[];
  /** The keys of all resources that this resource needs, directly or indirectly. */
  needsOf(key: string): Iterable<string>;
}

export type Undone =
  /** The resource is gone. `absent` means that it was gone already, so no delete was sent. */
  | { readonly kind: 'deleted' | 'absent'; readonly fact: ProviderFact }
  /** The resource stays. `retained`: it is protected, or a kept resource needs it. `failed`: its delete failed. */
  | { readonly kind: 'retained' | 'failed'; readonly why: Diagnostic }
  /** The delete was sent, and its outcome is unknown. Its intent stays open in the log under this nonce. */
  | { readonly kind: 'uncertain'; readonly why: Diagnostic; readonly nonce: string };

type Recorder = Pick<Execution, 'ports' | 'journal'>;

/**
 * Deletes the created resources one by one, and yields each create with its result. A rollback keeps protected
 * resources. It also keeps every resource that a kept resource, or a write with an uncertain outcome, depends on.
 */
export async function* undoCreates<T extends Create>(recorder: Recorder, { creates, uncertain, needsOf }: Rollback<T>) {
  const retention = new Retention(new Map(creates.map(({ key, address }) => [key, address])), needsOf);
  for (const { key } of creates.filter((one) => one.isProtected))
    retention.keep(key, 'protected', phrase('verbatim', 'protected (protect: true)'));
  for (const { key, address } of uncertain)
    retention.keepNeedsOf(key, phrase('verbatim', `${address}, whose outcome is uncertain`));
  for (const create of creates) {
    const reason = retention.reasons.get(create.key);
    const why =
      reason && diagnostic(reason.kind === 'protected' ? 'PROTECTED' : 'CONFLICT', `it is ${phraseText(reason.why)}.`);
    const undone: Undone = why === undefined ? await undoCreate(recorder, create) : { kind: 'retained', why };
    if ('why' in undone) retention.keepNeedsOf(create.key, phrase('user_kept', create.address));
    yield [create, undone] as const;
  }
}

/**
 * Deletes a created resource, if the cloud still has the create's nonce on it. The log records the delete under the
 * digest of the create.
 */
async function undoCreate({ ports, journal }: Recorder, create: Create): Promise<Undone> {
  const { address } = create;
  const access = await create.access();
  if ('code' in access) return { kind: 'failed', why: access };
  const { provider, timeoutMs } = access;
  const { protect: _protect, origin: _origin, renamed_from: _from, ...created } = create.fact;
  const id = created.resource_id;
  if (provider.recovery === undefined || id === undefined) {
    const detail = `${address}: nothing in the cloud proves which run made it, so it is not undone.`;
    return { kind: 'failed', why: diagnostic('UNSUPPORTED', detail) };
  }
  const fact = journal.stamp({ ...created, verb: 'delete', outcome: 'planned' });
  const nonce = ports.randomHex(16);
  const intents = await journal.intend([{ address, operation: 'delete', nonce, fact }]).catch(causeOf);
  if ('code' in intents) return { kind: 'failed', why: intents };

  ports.emit({ type: 'step_progress', address, message: 'undoing what the run made' });
  const target = { ...access.target, resourceId: id, forDelete: true };
  let result = await provider.recovery.rollBack(target, { id, nonce: create.nonce }, timeoutMs);
  // No later apply resumes the operation of a rollback. So an unfinished operation is logged as uncertain, not as
  // pending.
  if (result.kind === 'pending') result = { kind: 'uncertain', why: { ...result.why, operation: result.operation } };

  const undone = undoneBy(result, fact, nonce);
  const facts = 'fact' in undone ? [undone.fact] : [];
  const conclusions = intents.map(({ sequence }) => ({ sequence, result, facts }));
  const failure = await journal.conclude(conclusions).then(() => null, causeOf);
  return failure === null ? undone : { kind: 'uncertain', why: failure, nonce };
}

function undoneBy(result: WriteResult, fact: ProviderFact, nonce: string): Undone {
  if (result.kind === 'done') return { kind: 'deleted', fact: { ...fact, outcome: 'deleted' } };
  if (result.kind === 'noop') return { kind: 'absent', fact: { ...fact, outcome: 'absent' } };
  if (result.kind === 'uncertain') return { kind: 'uncertain', why: result.why, nonce };
  return { kind: 'failed', why: result.why };
}
