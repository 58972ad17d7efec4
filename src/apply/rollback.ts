import { causeOf, type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/facts.ts';
import { closureOf } from '../core/graph.ts';
import { retainedFromRollback } from '../ownership/retention.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { LifecycleProvider, Target, WriteResult } from '../providers/lifecycle-provider.ts';
import { type Execution, finish } from './execution.ts';

/**
 * Deletes, newest first, what this run created in the stacks where a write failed. Only a resource that carries the
 * run's nonce can be rolled back. Returns a diagnostic for each stack that keeps something.
 */
export async function rollBack(execution: Execution): Promise<readonly Diagnostic[]> {
  if (!execution.prepared.options.rollback) return [];
  const incomplete: Diagnostic[] = [];
  for (const stack of execution.stoppedStacks.keys()) {
    const created = [...execution.steps.values()]
      .filter((run) => run.stack === stack && run.provider?.recovery !== undefined)
      .filter(({ change, end }) => change === 'create' && end?.outcome === 'changed')
      .sort((a, b) => (b.intent?.sequence ?? 0) - (a.intent?.sequence ?? 0));
    if (execution.abort.aborted) created.reverse();
    else await undoAll(execution, created);
    const kept = created.filter(({ end }) => end?.outcome !== 'rolled_back');
    if (kept.length > 0) incomplete.push(incompleteRollback(execution, stack, kept));
  }
  return incomplete;
}

async function undoAll(execution: Execution, created: readonly StepRun[]): Promise<void> {
  const runs = [...execution.steps.values()];
  const edges = new Map(runs.map(({ address, item }) => [address, item.dependsOn]));
  const named = ({ address }: StepRun) => ({ key: address, name: address });
  const retained = retainedFromRollback({
    created: created.map((run) => ({ ...named(run), isProtected: isProtected(run) })),
    uncertain: runs
      .filter(({ kind, end }) => kind === 'ensure' && (end?.outcome === 'uncertain' || end?.outcome === 'pending'))
      .map(named),
    needsOf: (address) => closureOf(edges.get(address) ?? [], edges),
  });
  for (const run of created) {
    const { address, end, intent, provider, target } = run;
    if (end?.fact == null || intent === null || provider === null) continue;
    const why = retained.whyKept(address);
    const create = {
      address,
      fact: end.fact,
      nonce: intent.nonce,
      provider,
      target,
      timeoutMs: run.item.step.timeoutMs,
    };
    const undone: Undone = why === null ? await undoCreate(execution, create) : { kind: 'kept', why };
    if ('fact' in undone) finish(execution, run, { ...end, outcome: 'rolled_back', fact: undone.fact });
    else {
      retained.stays(address);
      const reason = { ...undone.why, detail: `Made by this run and not undone: ${undone.why.detail}` };
      const outcome = undone.kind === 'uncertain' ? 'uncertain' : end.outcome;
      finish(execution, run, { ...end, outcome, diagnostics: [...end.diagnostics, reason] });
    }
  }
}

function isProtected({ item: { step, spec }, ownership, urn }: StepRun): boolean {
  return step.protect ?? ownership.isProtected({ ...spec, urn: urn ?? '' });
}

function incompleteRollback({ abort, steps }: Execution, stack: string, kept: readonly StepRun[]): Diagnostic {
  const why = abort.aborted ? ', because the run was stopped' : '';
  const detail = `A step failed in stack ${stack}, and the rollback is incomplete${why}. Kept: ${kept.map(({ address }) => address).join(', ')}.`;
  const hint = [...steps.values()].some(({ end }) => end?.outcome === 'uncertain')
    ? 'infra recover --rollback continues the rollback. To keep the resources instead, run infra recover and apply again.'
    : 'Apply again to go on, or remove the resources with infra destroy.';
  return diagnostic('ROLLBACK_INCOMPLETE', detail, { hint });
}

/** A create that succeeded, in this run or in an interrupted one. */
interface Create {
  readonly address: string;
  readonly fact: ProviderFact;
  readonly nonce: string;
  readonly provider: LifecycleProvider;
  readonly target: Target;
  readonly timeoutMs: number | null;
}

export type Undone =
  | { readonly kind: 'deleted'; readonly fact: ProviderFact }
  /** It was gone already, so nothing was sent. */
  | { readonly kind: 'absent'; readonly fact: ProviderFact }
  | { readonly kind: 'kept'; readonly why: Diagnostic }
  /** The delete was sent, and its intent stays open under this nonce. */
  | { readonly kind: 'uncertain'; readonly why: Diagnostic; readonly nonce: string };

/** Deletes a resource if it carries the create's nonce. The delete is logged under the create's digest. */
export async function undoCreate(
  { ports, journal }: Pick<Execution, 'ports' | 'journal'>,
  create: Create,
): Promise<Undone> {
  const { address, provider } = create;
  const { protect: _protect, origin: _origin, renamed_from: _from, ...created } = create.fact;
  const id = created.resource_id;
  if (provider.recovery === undefined || id === undefined) {
    const detail = `${address}: nothing in the cloud proves which run made it, so it is not undone.`;
    return { kind: 'kept', why: diagnostic('UNSUPPORTED', detail) };
  }
  const fact = journal.stamp({ ...created, verb: 'delete', outcome: 'planned' });
  const nonce = ports.randomHex(16);
  const sequences = await journal.intend([{ address, operation: 'delete', nonce, fact }]).catch(causeOf);
  if ('code' in sequences) return { kind: 'kept', why: sequences };

  ports.emit({ type: 'step_progress', address, message: 'undoing what the run made' });
  const target = { ...create.target, resourceId: id, forDelete: true };
  let result = await provider.recovery.rollBack(target, { id, nonce: create.nonce }, create.timeoutMs);
  // No apply resumes a rollback's operation, so it must not be logged as pending.
  if (result.kind === 'pending') result = { kind: 'uncertain', why: { ...result.why, operation: result.operation } };

  const undone = undoneBy(result, fact, nonce);
  const conclusion = { sequence: sequences[0] ?? 0, result, facts: 'fact' in undone ? [undone.fact] : [] };
  const failure = await journal.conclude([conclusion]).then(() => null, causeOf);
  return failure === null ? undone : { kind: 'uncertain', why: failure, nonce };
}

function undoneBy(result: WriteResult, fact: ProviderFact, nonce: string): Undone {
  if (result.kind === 'done') return { kind: 'deleted', fact: { ...fact, outcome: 'deleted' } };
  if (result.kind === 'noop') return { kind: 'absent', fact: { ...fact, outcome: 'absent' } };
  return result.kind === 'uncertain'
    ? { kind: 'uncertain', why: result.why, nonce }
    : { kind: 'kept', why: result.why };
}
