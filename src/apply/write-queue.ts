import { DiagnosticError } from '../core/diagnostics.ts';
import type { ValueObject } from '../core/values/value.ts';
import { batchOf } from '../plan/plan-run.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { Lane } from '../providers/write-records.ts';
import type { Execution } from './execution-state.ts';

/** Writes at once to a provider that has no lanes of its own. */
const DEFAULT_WIDTH = 10;

/** Steps that go to the provider together. */
export interface QueuedWrite {
  /** Writes with the same lock never overlap, unless each takes only parts of it, and no part is in both. */
  readonly lock: string;
  readonly parts: readonly string[] | null;
  readonly lanes: readonly Lane[];
  readonly runs: StepRun[];
}

/** The writes that wait for the same lanes, by `batchOf` and parts, oldest first. */
interface Line {
  readonly lanes: readonly Lane[];
  readonly writes: Map<string, QueuedWrite>;
}

/** The writes that wait for a slot. Each set of lanes has a line of its own, so that a full lane holds no other up. */
export class WriteQueue {
  readonly #execution: Execution;
  /** By the names of their lanes. */
  readonly #lines = new Map<string, Line>();
  /** By `batchOf` and parts. */
  readonly #writes = new Map<string, QueuedWrite>();
  /** By lock. */
  readonly #running = new Map<string, readonly QueuedWrite[]>();

  constructor(execution: Execution) {
    this.#execution = execution;
  }

  /**
   * Queues the step's write. If a waiting write can share its request, as grants in one IAM policy can, the step joins
   * it.
   */
  add(run: StepRun): void {
    const parts = lockedParts(this.#execution, run);
    const key = [batchOf(run), ...(parts ?? [])].join(' ');
    (this.#writes.get(key) ?? this.#open(key, run, parts)).runs.push(run);
  }

  /**
   * Removes and returns the next write that may start, or null if none may. Its limits must have a free slot, and
   * its lock must be free; it holds that until `end`.
   * The writes whose limits have the fewest slots taken go first, so that one
   * API does not take every slot while steps of other APIs wait. A batch of slow writes (`waitsLong`) is handed out
   * step by step.
   */
  take(): QueuedWrite | null {
    const { slots } = this.#execution;
    if (!slots.hasRoom()) return null;
    let best: { name: string; line: Line; key: string; write: QueuedWrite; taken: number } | null = null;
    for (const [name, line] of this.#lines) {
      const taken = slots.takenIn(line.lanes);
      if ((best !== null && taken >= best.taken) || !slots.hasRoom(line.lanes)) continue;
      for (const [key, write] of line.writes) {
        if (this.#isLocked(write)) continue;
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
    const started = { ...write, runs };
    this.#running.set(write.lock, [...(this.#running.get(write.lock) ?? []), started]);
    return started;
  }

  end(write: QueuedWrite): void {
    this.#running.set(write.lock, this.#running.get(write.lock)?.filter((other) => other !== write) ?? []);
  }

  #isLocked({ lock, parts }: QueuedWrite): boolean {
    const collides = ({ parts: held }: QueuedWrite) =>
      parts === null || held === null || parts.some((part) => held.includes(part));
    return this.#running.get(lock)?.some(collides) ?? false;
  }

  /** Queues a new write, without steps so far, in the line for its lanes. */
  #open(key: string, first: StepRun, parts: QueuedWrite['parts']): QueuedWrite {
    const lanes = lanesOf(this.#execution, first);
    const name = JSON.stringify(lanes.map((lane) => lane.name));
    const line = this.#lines.getOrInsert(name, { lanes, writes: new Map() });
    const write = { lock: first.item.declaration.batchKey ?? key, parts, lanes, runs: [] };
    line.writes.set(key, write);
    this.#writes.set(key, write);
    return write;
  }
}

/**
 * The limits, besides the run's total, that the step's write counts against, such as one for its API in its project. A
 * provider that names none gets one limit of `DEFAULT_WIDTH` for all its writes. Empty if the user has set
 * `parallelism`, which is then the only limit.
 */
function lanesOf(execution: Execution, run: StepRun): readonly Lane[] {
  const { provider } = run;
  if (execution.settings.parallelism !== null || provider === null) return [];
  const own = provider.lanesOf?.({ ...run.target, desired: knownValues(execution, run) });
  return own ?? [{ name: provider.identity.providerId, width: () => DEFAULT_WIDTH }];
}

/** The parts of a shared resource that the step's write locks. Null if it locks all of it, or shares nothing. */
function lockedParts(execution: Execution, run: StepRun): QueuedWrite['parts'] {
  if (run.item.declaration.batchKey === null) return null;
  const step = { ...run.target, desired: knownValues(execution, run) };
  return run.provider?.lockedParts?.(step, run.live?.resource ?? null) ?? null;
}

/**
 * The step's desired values, with the results of earlier steps filled in, because such a result may name the project
 * whose limit the write counts against. If filling them in fails, returns the values as planned.
 */
function knownValues({ steps }: Execution, run: StepRun): ValueObject {
  try {
    return run.desiredWith((address) => steps.get(address)?.result);
  } catch (error) {
    // `refresh` meets the same problem, and fails the step.
    if (error instanceof DiagnosticError) return run.desired;
    throw error;
  }
}
