// What passes between stacks that are joined by `needs`.
import type { Value } from '../values/value.ts';
import type { Output } from './step.ts';

/** An output, as a stack that needs it gets it. */
export type NeededOutput =
  /**
   * In a plan of several stacks, `value` may refer to results of the other stack's steps. `after` has the steps whose
   * results it uses although they are known beforehand.
   */
  | { readonly kind: 'value'; readonly value: Value; readonly after?: readonly string[] }
  | { readonly kind: 'secret' }
  /** The other stack's playbook has the output, but the log has no value. */
  | { readonly kind: 'unpublished' }
  /** The run has skipped the shared log, so the value is unknown. */
  | { readonly kind: 'unread' }
  /** The run is a preview with a log of its own, so the value is undefined. */
  | { readonly kind: 'elsewhere' };

export interface NeededStack {
  readonly outputs: ReadonlyMap<string, NeededOutput>;
  /** Stands for any other name, if the stack's playbooks could not be read. Otherwise such a name is a mistake. */
  readonly unlisted?: NeededOutput;
}

/** By the stacks' own names, not by those that templates use. */
export type NeededStacks = ReadonlyMap<string, NeededStack>;

/** A stack of the same plan: its outputs are taken as its playbook renders them, and not from the log. */
export function neededFromPlan(outputs: readonly Output[]): NeededStack {
  const needed = ({ value, after = [], isSecret }: Output): NeededOutput =>
    isSecret ? { kind: 'secret' } : { kind: 'value', value, after };
  return { outputs: new Map(outputs.map((output) => [output.name, needed(output)])) };
}

/** A stack that other stacks need. A plan publishes its outputs. */
export interface Publisher {
  readonly stack: string;
  /** Names and patterns of infra.yaml, sorted. */
  readonly neededBy: readonly string[];
  /** Under the names that the other stacks read. */
  readonly outputs: readonly Output[];
}
