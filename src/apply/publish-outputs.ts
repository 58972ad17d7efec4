// The rows that an apply writes for stacks that are joined by `needs`.
import { causeOf, type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { OutputChange } from '../core/documents/plan.ts';
import { publishedBy, type StackRow } from '../core/log/stack-rows.ts';
import type { Output } from '../core/steps/step.ts';
import { isKnown, jsonEquals } from '../core/values/value.ts';
import { stepsBehind } from '../plan/facts/result-sources.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { resolveOutput } from '../plan/prepare/outputs.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import { isLeftOut, type PlannedOutput, showOutputChange, stepsOfOutput } from '../plan/published-outputs.ts';
import { type JoinedRun, needsRows, outputsRows, refreshedOutputs } from '../plan/stack-log-rows.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { Journal } from './journal.ts';
import type { MovedResults } from './moved-results.ts';
import { whyUnsuccessful } from './phase-gate.ts';

/**
 * An error for each needed stack whose outputs have changed since this run read them. That can happen because the
 * playbooks are rendered before the run has its locks.
 */
export function changedNeeds({ playbook, target }: Prepared, rows: readonly StackRow[]): readonly Diagnostic[] {
  const dependants = (playbook.dependants ?? []).filter((one) => one.target === target);
  const changed = dependants
    .flatMap(({ read }) => [...read])
    .filter(([stack, outputs]) => !jsonEquals(outputs, publishedBy(rows, stack)?.outputs ?? {}));
  return [...new Set(changed.map(([stack]) => stack))].map((stack) => {
    const detail = `Stack ${stack} has changed its outputs since this run read them. Nothing was sent.`;
    return diagnostic('DIGEST_STALE', detail, { hint: 'Plan again, review what differs, and confirm the new digest.' });
  });
}

interface Run extends JoinedRun, Pick<PlanRun, 'outputs' | 'leftovers'> {
  readonly journal: Journal;
  readonly digest: string;
  readonly moved: MovedResults;
}

export class Publishing {
  readonly #run: Run;
  /** The log's, followed by those of this run. */
  #rows: readonly StackRow[];
  /** The changes that are in the log, with their final values. */
  readonly #done = new Map<PlannedOutput, PlannedOutput>();

  constructor(run: Run, rows: readonly StackRow[]) {
    this.#run = run;
    this.#rows = rows;
  }

  /**
   * Call it before the first request. A destroy withdraws its outputs now, so that no stack starts to build on them.
   * Any other run records its leftovers, and the values that it builds on, so that `destroy` can follow a kill. Throws DiagnosticError.
   */
  async begin(): Promise<void> {
    const { prepared, outputs = [], digest } = this.#run;
    if (prepared.verb === 'destroy') return this.#publish(new Map(outputs.map((change) => [change, change])));
    const known = outputs.filter(({ unknown }) => !unknown);
    const coming = outputsRows(this.#run, this.#rows, known, digest);
    await this.#append([
      ...this.#run.leftovers,
      ...needsRows(this.#run, [...this.#rows, ...coming], this.#hasSucceeded),
    ]);
  }

  /** Publishes the outputs whose steps have succeeded. Returns the errors for those that can't be published. */
  async end(): Promise<readonly Diagnostic[]> {
    const { prepared, outputs = [], journal } = this.#run;
    if (prepared.verb === 'destroy' || journal.failure !== null) return [];
    const reached = outputs.flatMap((change) => {
      const final = this.#finalOf(change);
      return final === null ? [] : [[change, final] as const];
    });
    try {
      await this.#publish(new Map(reached));
      return this.#outdated();
    } catch (error) {
      return [causeOf(error)];
    }
  }

  /** An error for each output whose planned value has moved, also if the plan left that output unchanged. */
  #outdated(): readonly Diagnostic[] {
    const { prepared, moved } = this.#run;
    return (prepared.playbook.publishers ?? []).flatMap(({ stack, outputs }) =>
      outputs.flatMap((output) => moved.ofOutput(stack, output)),
    );
  }

  /** The plan's changes, each with its outcome. */
  report(): readonly OutputChange[] | undefined {
    return this.#run.outputs?.map((planned) => {
      const change = showOutputChange(this.#done.get(planned) ?? planned);
      return { ...change, outcome: this.#done.has(planned) ? 'done' : 'kept' };
    });
  }

  /**
   * The change of an output with its value after the apply. Null if the output keeps its published value, because its
   * steps have not succeeded, the planned value has moved, or the value is still unknown.
   */
  #finalOf(change: PlannedOutput): PlannedOutput | null {
    const { steps, moved } = this.#run;
    const { output } = change;
    if (output === null || change.secret) return change;
    if (!this.#isReady(output) || moved.ofOutput(change.stack, output).length > 0) return null;
    if (!change.unknown) return change;
    const { value, isSecret: secret, errors } = resolveOutput(output, (address) => steps.get(address)?.result);
    if (errors.length > 0 || !isKnown(value)) return null;
    return { ...change, after: secret ? null : value, unknown: false, secret };
  }

  #isReady(output: Output): boolean {
    const runs = stepsOfOutput(output).map((address) => this.#run.steps.get(address));
    return !runs.some(isLeftOut) && stepsBehind(runs.flatMap((run) => run ?? [])).every(this.#hasSucceeded);
  }

  readonly #hasSucceeded = (run: StepRun): boolean =>
    whyUnsuccessful(run, (address) => this.#run.steps.get(address)?.result) === null;

  async #publish(changes: ReadonlyMap<PlannedOutput, PlannedOutput>): Promise<void> {
    const run = this.#run;
    const planned = new Set(run.outputs?.map(({ output }) => output));
    const refreshed = refreshedOutputs(run, this.#rows).filter(
      ({ output }) => !planned.has(output) && this.#isReady(output),
    );
    const rows = outputsRows(run, this.#rows, [...changes.values(), ...refreshed], run.digest);
    const needs = run.prepared.verb === 'destroy' ? [] : needsRows(run, [...this.#rows, ...rows], this.#hasSucceeded);
    await this.#append([...rows, ...needs]);
    for (const [change, final] of changes) this.#done.set(change, final);
  }

  async #append(rows: readonly StackRow[]): Promise<void> {
    if (rows.length > 0) await this.#run.journal.recordStacks(rows);
    this.#rows = [...this.#rows, ...rows];
  }
}
