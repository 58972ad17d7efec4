// The rows that an apply writes for stacks that are joined by `needs`.
import { causeOf, type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { isPending, type OutputChange } from '../core/documents/plan.ts';
import { groupBy } from '../core/graph.ts';
import { appliedWith, type OutputsRow, publishedBy, type StackRow } from '../core/log/stack-rows.ts';
import { isSecretOutput } from '../core/steps/needs.ts';
import { isKnown, jsonEquals, omit } from '../core/values/value.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { resolveOutput } from '../plan/prepare/outputs.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import { isLeftOut, type PlannedOutput, showOutputChange, stepsOfOutput } from '../plan/publishing.ts';
import { hasFailed } from './execution.ts';
import type { Journal } from './journal.ts';

/** The playbooks were rendered before the run had its locks. Empty if the log still has the values that they read. */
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

interface Run extends Pick<PlanRun, 'steps' | 'outputs'> {
  readonly prepared: Prepared;
  readonly journal: Journal;
  readonly digest: string;
}

export class Publishing {
  readonly #run: Run;
  /** The log's, followed by those of this run. */
  readonly #rows: StackRow[];
  /** The changes that are in the log, with their final values. */
  readonly #done = new Map<PlannedOutput, PlannedOutput>();

  constructor(run: Run, rows: readonly StackRow[]) {
    this.#run = run;
    this.#rows = [...rows];
  }

  /**
   * Call it before the first request. A destroy withdraws its outputs now, so that no stack starts to build on them.
   * Any other run records the values that it builds on. Throws DiagnosticError.
   */
  async begin(): Promise<void> {
    const { prepared, outputs = [] } = this.#run;
    if (prepared.verb === 'destroy') await this.#publish(new Map(outputs.map((change) => [change, change])));
    else await this.#append(this.#needsRows(this.#outputsRows(outputs.filter(({ unknown }) => !unknown))));
  }

  /** Publishes the outputs whose steps have succeeded. Returns the error if the log does not take them. */
  async end(): Promise<readonly Diagnostic[]> {
    const { prepared, outputs = [], journal } = this.#run;
    if (prepared.verb === 'destroy' || journal.failure !== null) return [];
    const reached = outputs.flatMap((change) => {
      const final = this.#finalOf(change);
      return final === null ? [] : [[change, final] as const];
    });
    try {
      await this.#publish(new Map(reached));
      return [];
    } catch (error) {
      return [causeOf(error)];
    }
  }

  /** The plan's changes, each with its outcome. */
  report(): readonly OutputChange[] | undefined {
    return this.#run.outputs?.map((planned) => {
      const change = showOutputChange(this.#done.get(planned) ?? planned);
      return { ...change, outcome: this.#done.has(planned) ? 'done' : 'kept' };
    });
  }

  /** Null if the output keeps its published value. */
  #finalOf(change: PlannedOutput): PlannedOutput | null {
    const { steps } = this.#run;
    const { output } = change;
    if (output === null || change.secret) return change;
    const isUndone = (address: string) => {
      const run = steps.get(address);
      return run?.end == null || isLeftOut(run) || hasFailed(run) || run.endedAs('skipped', 'rolled_back');
    };
    if (stepsOfOutput(output).some(isUndone)) return null;
    if (!change.unknown) return change;
    const { value, errors } = resolveOutput(output, (address) => steps.get(address)?.result);
    if (errors.length > 0 || !isKnown(value)) return null;
    const secret = isSecretOutput(output.name, value);
    return { ...change, after: secret ? null : value, unknown: false, secret };
  }

  async #publish(changes: ReadonlyMap<PlannedOutput, PlannedOutput>): Promise<void> {
    const rows = this.#outputsRows([...changes.values()]);
    await this.#append([...rows, ...(this.#run.prepared.verb === 'destroy' ? [] : this.#needsRows(rows))]);
    for (const [planned, final] of changes) this.#done.set(planned, final);
  }

  async #append(rows: readonly StackRow[]): Promise<void> {
    if (rows.length > 0) await this.#run.journal.recordStacks(rows);
    this.#rows.push(...rows);
  }

  #outputsRows(changes: readonly PlannedOutput[]): readonly OutputsRow[] {
    const { steps, digest, prepared } = this.#run;
    const urnsOf = ({ output }: PlannedOutput) =>
      (output === null ? [] : stepsOfOutput(output)).flatMap((address) => {
        const run = steps.get(address);
        return run?.kind === 'ensure' ? (run.urn ?? []) : [];
      });
    return [...groupBy(changes, ({ stack }) => stack)].map(([stack, own]) => {
      const { outputs = {}, resources = {}, secrets = [] } = publishedBy(this.#rows, stack) ?? {};
      const names = own.map(({ name }) => name);
      const staying = own.filter(({ change }) => change !== 'withdraw');
      const open = staying.filter(({ secret }) => !secret);
      return {
        type: 'stack.outputs',
        stack,
        outputs: { ...omit(outputs, names), ...Object.fromEntries(open.map(({ name, after }) => [name, after])) },
        resources: { ...omit(resources, names), ...Object.fromEntries(open.map((one) => [one.name, urnsOf(one)])) },
        secrets: [
          ...secrets.filter((name) => !names.includes(name)),
          ...staying.flatMap(({ name, secret }) => (secret ? name : [])),
        ],
        digest,
        ...(prepared.verb === 'destroy' && { destroyed: true }),
      };
    });
  }

  /** For each stack that the run changes: the values of its needs, if they are new. `coming` are not in the log yet. */
  #needsRows(coming: readonly OutputsRow[]): readonly StackRow[] {
    const { prepared, steps } = this.#run;
    const { dependants = [] } = prepared.playbook;
    if (dependants.length === 0) return [];
    const changing = new Set([...steps.values()].filter(isPending).map(({ stack }) => stack));
    const rows = [...this.#rows, ...coming];
    return dependants
      .filter(({ stack }) => changing.has(stack))
      .flatMap(({ stack, needs }) =>
        needs.flatMap((needed) => {
          const { outputs = {}, resources = {} } = publishedBy(rows, needed) ?? {};
          const isSame = jsonEquals(outputs, appliedWith(rows, stack, needed)?.outputs ?? {});
          return isSame ? [] : { type: 'stack.needs' as const, stack, needed, outputs, resources };
        }),
      );
  }
}
