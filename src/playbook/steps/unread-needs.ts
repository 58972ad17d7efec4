// A run that can't read the outputs of a needed stack still checks as much of a playbook as it can.
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { closureOf } from '../../core/graph.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import type { Needs } from '../render/needs.ts';
import type { WorkflowEntry } from './instances.ts';

/**
 * Warns if a template has read an unknown output. If such a value was wanted beforehand, as by a loop, the error becomes
 * a warning, and the steps are left out with all that depend on them.
 */
export function withUnreadNeeds(
  needs: Needs | undefined,
  steps: readonly Step[],
  undecided: () => readonly WorkflowEntry[],
  diagnostics: readonly Diagnostic[],
): Pick<Playbook, 'steps' | 'unchecked'> & { readonly diagnostics: readonly Diagnostic[] } {
  if (needs === undefined || needs.unread.size === 0) return { steps, diagnostics };
  const stacks = `${needs.unread.size === 1 ? 'stack' : 'the stacks'} ${shortList([...needs.unread].sort())}`;
  const warning = diagnostic(
    'NEEDS_UNKNOWN',
    `This run has no values for the outputs of ${stacks}, so they are unknown.`,
  );
  const detail = 'This must be known beforehand, so the steps that it decides are not checked.';
  const softened = diagnostics.map((found) =>
    found.code === 'STATIC_REQUIRED' ? diagnostic('NEEDS_UNKNOWN', detail, { source: found.source }) : found,
  );
  const entries = undecided();
  const addresses = entries.flatMap((entry) => [entry.address, ...entry.steps.map(({ address }) => address)]);
  const edges = steps.flatMap(({ address, dependsOn }) => dependsOn.map((on) => ({ address, on })));
  const dependants = Map.groupBy(edges, ({ on }) => on);
  const leftOut = closureOf(addresses, { get: (address) => dependants.get(address)?.map((edge) => edge.address) });
  return {
    steps: steps.filter(({ address }) => !leftOut.has(address)),
    unchecked: entries.length,
    diagnostics: [warning, ...softened],
  };
}
