// The outputs that pass between stacks that are joined by `needs`.

import { distinctJson } from '../distinct.ts';
import type { OutputsRow } from '../log/stack-rows.ts';
import type { Value } from '../values/value.ts';
import { joinSources, NO_SOURCES, placedAt, type Sources } from './result-sources.ts';
import { type Output, type OutputRead, type Playbook, playbooksIn } from './step.ts';

/** An output, as a stack that needs it gets it. */
export type NeededOutput =
  /**
   * In a plan of several stacks, `value` may refer to results of the other stack's steps. `after` has the steps whose
   * results it uses although they are known beforehand.
   */
  | { readonly kind: 'value'; readonly value: Value; readonly after?: readonly string[]; readonly sources?: Sources }
  | { readonly kind: 'secret' }
  /** The other stack's playbook has the output, but the log has no value. */
  | { readonly kind: 'unpublished' }
  /** The output of a stack of the same plan reads a skipped step, and the log has no value. */
  | { readonly kind: 'skipped' }
  /** The value is unknown: the run has skipped the shared log, or can do without a value that was never published. */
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
  const needed = ({ value, after = [], sources = NO_SOURCES, isSecret, needsSkipped }: Output): NeededOutput => {
    if (needsSkipped) return { kind: 'skipped' };
    return isSecret ? { kind: 'secret' } : { kind: 'value', value, after, sources };
  };
  return { outputs: new Map(outputs.map((output) => [output.name, needed(output)])) };
}

/** The resources that a published output comes from. */
export function publishedSources({ resources, parts = [] }: OutputsRow, name: string): Sources {
  const own = parts.filter(({ path }) => path[0] === name);
  if (own.length > 0)
    return joinSources(own.map((part) => placedAt(part.path.slice(1), { steps: [], urns: part.resources })));
  const urns = resources[name] ?? [];
  return urns.length === 0 ? NO_SOURCES : { steps: [], urns };
}

/** Starts the address in a reference to an output that the run could not read. No step's address has a space. */
const UNREAD = 'stack ';

export function unreadAddress(stack: string): string {
  return UNREAD + stack;
}

export function isUnreadAddress(address: string): boolean {
  return address.startsWith(UNREAD);
}

/** How many steps, loops and conditions were left out for an unknown output. */
export function uncheckedIn(playbook: Playbook): number {
  return playbooksIn(playbook).reduce((sum, { unchecked = 0 }) => sum + unchecked, 0);
}

/** The outputs that the playbooks take from the log, because the stacks that publish them are not selected. */
export function outputsReadBy(playbook: Playbook): readonly OutputRead[] {
  const all = playbooksIn(playbook).flatMap(({ outputsRead = [] }) => outputsRead);
  const fromLog = all.filter(({ stack }) => !playbook.selectedStacks?.has(stack));
  return distinctJson(fromLog);
}
