import type { PlanStep } from '../../core/documents/plan.ts';
import { escapeText } from '../text.ts';
import { type EntrySection, entry } from './view.ts';
import { kindOf } from './words.ts';

/** A step with a warning or a danger is shown in full all the same. */
export function isOnlyWaiting({ onlyWaits, dangers, diagnostics, preflight }: PlanStep): boolean {
  const isRemarkable = dangers.length > 0 || diagnostics.some(({ severity }) => severity !== 'note');
  return onlyWaits === true && !isRemarkable && preflight?.answer !== 'no';
}

export function waitingSection(steps: readonly PlanStep[]): EntrySection {
  const entries = steps.map((step) => {
    const { address, source } = step;
    return entry(escapeText(address), {
      text: kindOf(step),
      status: 'changes',
      rule: 'update',
      source,
      resource: address,
    });
  });
  const note = 'They use results that the changes above leave as they are (-v shows which).';
  return { layout: 'names', title: 'Waiting for a result', ink: 'dim', separator: ': ', entries, note };
}
