import { infra, PLAYBOOK } from '../../core/advice.ts';
import type { DriftEntry, DriftReport, NotUndone } from '../../core/documents/reports.ts';
import { forbids } from '../../core/policies/findings.ts';

/** The commands that undo and accept the report's changes. Null if it has none that a plan or an adoption deals with. */
export function nextCommands(report: DriftReport, targets: readonly string[]) {
  const open = report.resources.filter(({ ignored }) => ignored === null);
  if (!open.some(hasChange)) return null;
  const selection = targets.flatMap((target) => ['--target', target]);
  const undo = infra('plan', PLAYBOOK, ...(open.some(hasUndeclaredChange) ? ['--revert'] : []), ...selection);
  return { undo, accept: infra('adopt', PLAYBOOK, '--write', ...selection), notUndone: notUndone(report, open) };
}

/** The report's findings, less those that the undo deals with. */
function notUndone(
  { grants = [], violations = [], unallowed = [] }: DriftReport,
  open: readonly DriftEntry[],
): NotUndone {
  const findings = open.filter((entry) => entry.drift !== 'in_sync' || hasChange(entry));
  const planned = findings.filter((entry) => hasChange(entry) || ['missing', 'not_managed'].includes(entry.drift));
  const undone = new Set(planned.filter(({ isEnforced }) => isEnforced !== false).map(({ urn }) => urn));
  const removed = new Set(unallowed);
  return {
    grants: grants.filter(({ urn }) => !removed.has(urn)).length,
    unenforced: planned.filter(({ urn }) => !undone.has(urn)).length,
    fields: planned
      .filter(({ urn }) => undone.has(urn))
      .flatMap(({ irreversible = [], ignored_fields }) =>
        irreversible.flatMap(({ paths }) => paths).filter((path) => !Object.hasOwn(ignored_fields, path)),
      ).length,
    others: findings.length - planned.length,
    violations: violations.filter((one) => forbids(one) && !undone.has(one.urn ?? '')).length,
  };
}

function hasChange(entry: DriftEntry): boolean {
  return entry.fields.length > 0 || entry.hasStaleResult === true || hasUndeclaredChange(entry);
}

function hasUndeclaredChange({ unmanaged_fields: fields, ignored_fields: ignored }: DriftEntry): boolean {
  return fields.some(({ path }) => !Object.hasOwn(ignored, path));
}
