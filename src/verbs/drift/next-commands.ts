import { infra, PLAYBOOK } from '../../core/advice.ts';
import type { DriftEntry, DriftReport } from '../../core/documents/reports.ts';

/** The commands that undo and accept the report's changes. Null if it has none that a plan or an adoption deals with. */
export function nextCommands({ resources }: DriftReport, targets: readonly string[]) {
  const open = resources.filter(({ ignored }) => ignored === null);
  const hasUndeclared = open.some(hasUndeclaredChange);
  if (!hasUndeclared && !open.some(({ fields }) => fields.length > 0)) return null;
  const selection = targets.flatMap((target) => ['--target', target]);
  const undo = infra('plan', PLAYBOOK, ...(hasUndeclared ? ['--revert'] : []), ...selection);
  return { undo, accept: infra('adopt', PLAYBOOK, '--write', ...selection) };
}

function hasUndeclaredChange({ unmanaged_fields: fields, ignored_fields: ignored }: DriftEntry): boolean {
  return fields.some(({ path }) => !Object.hasOwn(ignored, path));
}
