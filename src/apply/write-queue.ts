import { DiagnosticError } from '../core/diagnostics.ts';
import type { ValueObject } from '../core/values/value.ts';
import { batchOf } from '../plan/planner.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { Lane } from '../providers/lifecycle-provider.ts';
import type { Execution } from './execution.ts';

/** Writes at once to a provider that has no lanes of its own. */
const DEFAULT_WIDTH = 10;

/** Steps that go to the provider together. */
export interface QueuedWrite {
  /** Writes with the same lock never overlap. */
  readonly lock: string;
  readonly lanes: readonly Lane[];
  readonly runs: StepRun[];
}

/** The writes that wait for the same lanes, by `batchOf`, oldest first. */
interface Line {
  readonly lanes: readonly Lane[];
  readonly writes: Map<string, QueuedWrite>;
}

/** The writes that wait for a slot. Each set of lanes has a line of its own, so that a full lane holds no other up. */
export class WriteQueue {
  readonly #execution: Execution;
  /** By the names of their lanes. */
  readonly #lines = new Map<string, Line>();
  /** By `batchOf`. */
  readonly #writes = new Map<string, QueuedWrite>();

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  /** A step joins the waiting write of its batch, if there is one. */
  add(run: StepRun): void {
    const key = batchOf(run);
    (this.#writes.get(key) ?? this.#open(key, run)).runs.push(run);
  }

  /**
   * Takes the next write that has room and whose lock is free, or returns null. The emptiest lanes go first, so that
   * one API does not take every slot while steps of other APIs wait.
   */
  take(isLocked: (lock: string) => boolean): QueuedWrite | null {
    const { slots } = this.#execution;
    if (!slots.hasRoom()) return null;
    let best: { name: string; line: Line; key: string; write: QueuedWrite; taken: number } | null = null;
    for (const [name, line] of this.#lines) {
      const taken = slots.takenIn(line.lanes);
      if ((best !== null && taken >= best.taken) || !slots.hasRoom(line.lanes)) continue;
      for (const [key, write] of line.writes) {
        if (isLocked(write.lock)) continue;
        best = { name, line, key, write, taken };
        break;
      }
    }
    if (best === null) return null;

    const { name, line, key, write } = best;
    // A slow write goes alone, so that its read is recent and its fact is logged before the next one starts.
    const runs = write.runs.splice(0, write.runs[0]?.item.spec.waitsLong === true ? 1 : write.runs.length);
    if (write.runs.length === 0) {
      this.#writes.delete(key);
      line.writes.delete(key);
    }
    if (line.writes.size === 0) this.#lines.delete(name);
    return { ...write, runs };
  }

  #open(key: string, first: StepRun): QueuedWrite {
    const lanes = lanesOf(this.#execution, first);
    const name = JSON.stringify(lanes.map((lane) => lane.name));
    const line = this.#lines.get(name) ?? { lanes, writes: new Map() };
    const write = { lock: first.item.declaration.batchKey ?? key, lanes, runs: [] };
    this.#lines.set(name, line);
    line.writes.set(key, write);
    this.#writes.set(key, write);
    return write;
  }
}

/** A `parallelism` that the user has set is the only bound, so the write then has no lanes. */
function lanesOf(execution: Execution, run: StepRun): readonly Lane[] {
  const { provider } = run;
  if (execution.settings.parallelism !== null || provider === null) return [];
  const own = provider.lanesOf?.({ ...run.target, desired: knownValues(execution, run) });
  return own ?? [{ name: provider.identity.providerId, width: () => DEFAULT_WIDTH }];
}

/** The result of an earlier step may name the place of the resource. */
function knownValues({ steps }: Execution, run: StepRun): ValueObject {
  try {
    return run.desiredWith((address) => steps.get(address)?.result);
  } catch (error) {
    // `refresh` meets the same problem, and fails the step.
    if (error instanceof DiagnosticError) return run.desired;
    throw error;
  }
}
