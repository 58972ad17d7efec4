import type { EngineEvent } from '../../core/documents/events.ts';
import { type AppliedStep, isPending } from '../../core/documents/plan.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { nameOfFold } from '../model/folds.ts';
import { outcomeClass } from '../model/plan/outcome.ts';

/** The step that this event ends well, if there is one. */
export function finishedBy(event: EngineEvent): readonly AppliedStep[] {
  return event.type === 'step_outcome' && outcomeClass(event.step) === 'done' ? [event.step] : [];
}

interface OpenStep {
  /** Of its row, if all its parts end alike. */
  readonly name: string;
  left: number;
  readonly done: AppliedStep[];
}

/** Keeps the finished parts of a step back until its last part has ended, so that they can share a row. */
export class FinishedParts {
  /** The addresses that an apply has yet to end. */
  readonly #pending = new Set<string>();
  #open: ReadonlyMap<string, OpenStep> | null = null;
  readonly #nameOf: (address: string) => string;

  constructor(nameOf: (address: string) => string) {
    this.#nameOf = nameOf;
  }

  /** The parts whose rows are due after this event. */
  after(event: EngineEvent): readonly AppliedStep[] {
    if (event.type === 'plan_start') {
      this.#pending.clear();
      this.#open = null;
    }
    if (event.type === 'step_planned' && isPending(event.step)) this.#pending.add(event.step.address);
    if (event.type !== 'step_outcome') return [];
    const { address } = event.step;
    // A pruned resource gets its name only at the end of the plan.
    this.#open ??= this.#openSteps();
    const open = this.#open.get(this.#stepOf(address));
    if (open === undefined || !this.#pending.delete(address)) return finishedBy(event);
    open.done.push(...finishedBy(event));
    open.left -= 1;
    return open.left === 0 ? open.done : [];
  }

  /** The names of all rows, once the first step has ended. */
  get names(): readonly string[] {
    return [...(this.#open?.values() ?? [])].map(({ name }) => name);
  }

  #stepOf(address: string): string {
    return withoutKeys(this.#nameOf(address));
  }

  #openSteps(): ReadonlyMap<string, OpenStep> {
    const steps = Map.groupBy(this.#pending, (address) => this.#stepOf(address));
    const opened = ([first = '', ...others]: readonly string[]): OpenStep => {
      const named = (address: string) => ({ name: this.#nameOf(address) });
      return { name: nameOfFold([named(first), ...others.map(named)]), left: others.length + 1, done: [] };
    };
    return new Map([...steps].map(([step, addresses]) => [step, opened(addresses)]));
  }
}
