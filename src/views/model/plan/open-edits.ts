// The end of a plan or an apply names the open edits, and the access that stays for them.
import { type Diagnostic, shortList } from '../../../core/diagnostics.ts';
import { isOpenEdit, openEditsIn } from '../../../core/documents/open-edits.ts';
import type { Plan, PlanStep } from '../../../core/documents/plan.ts';
import { count, escapeText } from '../../text.ts';
import type { Line } from '../view.ts';

type Steps = Pick<Plan, 'steps' | 'diagnostics'>;

/** `2 open edits`, or nothing. */
export function openEditCounts(report: Steps): readonly string[] {
  const { length } = openEditsIn(report);
  return length === 0 ? [] : [count(length, 'open edit')];
}

/** `site (acl)` for each step that has any. Not escaped. */
export function openEditNames(steps: readonly PlanStep[]): readonly string[] {
  const pathOf = ({ inReport }: Diagnostic) => inReport?.openEdit ?? [];
  return steps.flatMap(({ address, diagnostics }) => {
    const paths = diagnostics.filter(isOpenEdit).flatMap(pathOf);
    return paths.length === 0 ? [] : `${address} (${shortList(paths)})`;
  });
}

export function openEditLines({ steps }: Steps, verbose: boolean): readonly Line[] {
  const staying = steps.flatMap(({ diagnostics }) =>
    diagnostics.flatMap(({ inReport }) => inReport?.stayingAccess ?? []),
  );
  const line = (lead: string, names: readonly string[]) =>
    names.length === 0 ? [] : [{ warning: escapeText(`${lead}: ${verbose ? names.join(', ') : shortList(names)}`) }];
  return [
    ...line('Open edits, which apply does not send', openEditNames(steps)),
    ...line('Access that stays for an open edit', staying),
  ];
}
