import type { UndeclaredEntry } from '../../core/plan.ts';
import {
  type DriftEntry,
  type DriftReport,
  hasDrift,
  type OrphanEntry,
  type OrphansReport,
} from '../../core/reports.ts';
import { scalarText } from '../../core/value.ts';
import { differencesOf } from '../human/diff.ts';
import { driftCounts } from '../human/drift.ts';
import { orphanCount } from '../human/orphans.ts';
import { undeclaredDetails } from '../human/undeclared.ts';
import { diagnosticItems } from './diagnostics.ts';
import { code, document, plain, table } from './escape.ts';

export function driftMarkdown(report: DriftReport): string {
  const deviating = report.resources.filter((entry) => entry.drift !== 'in_sync');
  const counts = driftCounts(report);
  return document([
    `### ${hasDrift(report) ? 'Drift' : 'No drift'}${report.stack === null ? '' : ` in stack ${code(report.stack)}`}`,
    '',
    `On ${plain(report.target)}: ${counts === '' ? 'nothing is owned' : counts}.`,
    '',
    ...table(['Resource', 'Stack', 'Verdict', 'What'], deviating.map(driftRow)),
    '',
    ...subsection('No longer declared', report.undeclared.map(undeclaredItem)),
    ...diagnosticItems(report.diagnostics),
  ]);
}

function driftRow(entry: DriftEntry): readonly string[] {
  return [code(entry.urn), plain(entry.stack), plain(entry.drift), detail(entry).join('<br>')];
}

function detail(entry: DriftEntry): readonly string[] {
  const { why, purge_time, ignored, ignored_fields } = entry;
  return [
    ...differencesOf(entry).map(
      ({ path, desired, actual }) =>
        `${code(path)}: desired ${code(scalarText(desired))}, live ${code(scalarText(actual))}`,
    ),
    ...(why === null ? [] : [plain(why)]),
    ...(purge_time === null ? [] : [`deleted; can be restored until ${plain(purge_time)}`]),
    ...(ignored === null
      ? Object.entries(ignored_fields).map(([field, reason]) => `${code(field)} is ignored: ${plain(reason)}`)
      : [`ignored: ${plain(ignored)}`]),
  ];
}

function undeclaredItem(entry: UndeclaredEntry): string {
  return `- ${[code(entry.urn), ...undeclaredDetails(entry).map(plain)].join(', ')}`;
}

export function orphansMarkdown(report: OrphansReport): string {
  const { orphans } = report;
  const conflicts = report.conflicts.map(({ urn, stacks }) => `- ${code(urn)}: ${stacks.map(plain).join(', ')}`);
  const aliases = report.aliases.map(({ resource_id, urns }) => `- ${code(resource_id)}: ${urns.map(code).join(', ')}`);
  const grants = report.grants.map(({ resource, role, member, condition }) =>
    [resource, role, member, scalarText(condition ?? '')].map(code),
  );
  return document([
    `### ${orphans.length === 0 ? orphanCount(report) : `Orphans (${orphans.length})`} in stack ${code(report.stack)}`,
    '',
    `On ${plain(report.target)}.`,
    '',
    ...table(['Resource', 'Type', 'Since', 'Protected'], orphans.map(orphanRow)),
    '',
    ...subsection('Claimed by several stacks', conflicts),
    ...subsection('One resource under several names', aliases),
    ...subsection('Grants that the log does not record', table(['On', 'Role', 'Member', 'Condition'], grants)),
    ...diagnosticItems(report.diagnostics),
  ]);
}

function orphanRow(item: OrphanEntry): readonly string[] {
  return [code(item.urn), plain(item.resource_type), plain(item.since ?? 'unknown'), item.protected ? 'yes' : 'no'];
}

function subsection(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`#### ${title}`, '', ...lines, ''];
}
