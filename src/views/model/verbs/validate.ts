import { shortList } from '../../../core/diagnostics.ts';
import type { ValidateReport } from '../../../core/documents/reports.ts';
import { count, escapeText } from '../../text.ts';
import { ending } from '../ending.ts';
import { type View, view } from '../view.ts';

export function validateView({ playbooks, stacks, steps, unchecked, diagnostics }: ValidateReport): View {
  const ofStacks = stacks.length > 1 ? ` and ${count(stacks.length, 'stack')}` : '';
  const summary = `Valid: ${count(steps, 'step')} in ${count(playbooks.length, 'playbook')}${ofStacks}.`;
  const limits = unchecked.length === 0 ? [] : [escapeText(shortList(unchecked))];
  return view({ diagnostics, ...ending({ summary, limits }, { verbose: false }) });
}
