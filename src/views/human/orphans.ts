import { hasErrors, isError } from '../../core/diagnostics.ts';
import type { OrphanEntry, OrphansReport, UncoveredGrant } from '../../core/reports.ts';
import { block, count, escapeText } from '../text.ts';
import { diagnosticsSection } from './diagnostics.ts';
import { type HumanOptions, paint, section } from './style.ts';
import { valueText } from './values.ts';
import { targetWords } from './words.ts';

/** The playbook that `--plan-destroy` wrote. */
export interface WrittenRemoval {
  readonly file: string;
  readonly command: string;
  readonly steps: number;
  readonly kept: readonly { readonly urn: string; readonly why: string }[];
}

export function renderOrphans(report: OrphansReport, removal: WrittenRemoval | null, options: HumanOptions): string {
  return (
    block([
      `Orphans of stack ${escapeText(report.stack)} on ${targetWords(report.target)}`,
      '',
      ...section(options, 'bold', 'Owned, and declared by no playbook', report.orphans.map(orphanLines)),
      ...section(options, 'bold', 'Claimed by several stacks', report.conflicts.map(conflictLine)),
      ...section(options, 'bold', 'One resource under several names', report.aliases.map(aliasLines)),
      ...section(options, 'bold', 'Grants that the log does not record', report.grants.map(grantLine)),
    ]) +
    diagnosticsSection(report.diagnostics, options) +
    block([...summaryLines(report, options), ...(removal === null ? [] : removalLines(removal))])
  );
}

function orphanLines(orphan: OrphanEntry): readonly string[] {
  const since = orphan.since === null ? [] : [`since ${orphan.since}`];
  const facts = [...since, `execution ${orphan.last_execution_id}`, ...(orphan.protected ? ['protected'] : [])];
  return [`  ${escapeText(orphan.urn)}`, `      ${escapeText(facts.join(', '))}`];
}

function conflictLine({ urn, stacks }: OrphansReport['conflicts'][number]): string {
  return `  ${escapeText(urn)}: ${escapeText(stacks.join(', '))}`;
}

function aliasLines({ resource_id, urns }: OrphansReport['aliases'][number]): readonly string[] {
  return [`  ${escapeText(resource_id)}`, ...urns.map((urn) => `      ${escapeText(urn)}`)];
}

function grantLine({ resource, role, member, condition }: UncoveredGrant): string {
  const when = condition === null ? '' : `, when ${valueText(condition)}`;
  return `  ${escapeText(resource)}: ${escapeText(role)} to ${escapeText(member)}${when}`;
}

function summaryLines(
  { orphans, conflicts, grants, diagnostics }: OrphansReport,
  options: HumanOptions,
): readonly string[] {
  const counts = [
    orphanCount({ orphans, diagnostics }),
    ...(conflicts.length === 0 ? [] : [count(conflicts.length, 'conflict')]),
    ...(grants.length === 0 ? [] : [`${count(grants.length, 'grant')} that the log does not record`]),
    // A scope that could not be read may have more.
    ...(hasErrors(diagnostics) ? [`${diagnostics.filter(isError).length} unchecked`] : []),
  ];
  const protectedOnes = orphans.filter((orphan) => orphan.protected).length;
  const kept = protectedOnes === 0 ? '' : `; ${protectedOnes} protected`;
  return [paint(options, 'bold', `${counts.join(', ')}${kept}.`)];
}

function removalLines({ file, command, steps, kept }: WrittenRemoval): readonly string[] {
  const left = kept.map(({ urn, why }) => `  ${escapeText(urn)}: ${escapeText(why)}`);
  return [
    ...(left.length === 0 ? [] : ['', 'Not to be deleted:', ...left]),
    '',
    ...(steps === 0
      ? [`There is nothing to delete, so ${escapeText(file)} was not written.`]
      : [`To delete ${steps === 1 ? 'it' : `these ${steps}`}, review the playbook that was written:`, `  ${command}`]),
  ];
}

export function orphanCount({ orphans, diagnostics }: Pick<OrphansReport, 'orphans' | 'diagnostics'>): string {
  if (orphans.length > 0) return count(orphans.length, 'orphan');
  return diagnostics.some(({ code }) => code === 'OTHER_TARGET') ? 'Nothing to check at this target' : 'No orphans';
}
