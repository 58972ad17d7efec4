import { groupBy } from '../../core/graph.ts';
import type { Verdict } from '../../core/plan.ts';
import { type DriftEntry, type DriftReport, hasDrift } from '../../core/reports.ts';
import { block, count, escapeText, nonZero, paragraph } from '../text.ts';
import { diagnosticsSection } from './diagnostics.ts';
import { diffTexts, spellingCount, spellingTexts } from './diff.ts';
import { type HumanOptions, type Ink, paint, section } from './style.ts';
import { undeclaredLines } from './undeclared.ts';
import { targetWords } from './words.ts';

type Group = Verdict | 'ignored';

/** Most urgent first. */
const GROUPS: readonly (readonly [Group, string, Ink])[] = [
  ['missing', 'Missing: owned, but gone', 'remove'],
  ['modified', 'Modified: last applied → live', 'change'],
  ['unchecked', 'Unchecked: could not be read', 'warning'],
  ['untracked', 'Untracked: declared and live, but not owned', 'change'],
  ['not_managed', 'Not managed: declared, neither live nor owned', 'info'],
  ['ignored', 'Ignored', 'dim'],
  ['in_sync', 'In sync', 'add'],
];

export function renderDrift(report: DriftReport, options: HumanOptions): string {
  const shown = GROUPS.filter(([group]) => options.verbose || group !== 'in_sync');
  const groups = groupBy(report.resources, ({ ignored, drift }) => (ignored === null ? drift : 'ignored'));
  const lines = shown.flatMap(([group, title, ink]) =>
    section(options, ink, title, groups.get(group)?.map((entry) => entryLines(entry, report, options)) ?? []),
  );
  const scope = report.stack === null ? '' : ` of stack ${escapeText(report.stack)}`;
  return (
    block([`Drift${scope} on ${targetWords(report.target)}`, '', ...lines, ...undeclaredLines(report, options)]) +
    diagnosticsSection(report.diagnostics, options) +
    block(summaryLines(report, options))
  );
}

function entryLines(entry: DriftEntry, report: DriftReport, options: HumanOptions): readonly string[] {
  const stack = report.stack === null ? `  (stack ${escapeText(entry.stack)})` : '';
  return [
    `  ${escapeText(entry.urn)}${stack}`,
    ...[...diffTexts(entry, 'drift'), ...(options.verbose ? spellingTexts(entry.spellings) : [])].map(
      (text) => `      ${text}`,
    ),
    ...(entry.why === null ? [] : paragraph(entry.why, '      ', options.width)),
    ...(entry.purge_time === null ? [] : [`      deleted; it can be restored until ${escapeText(entry.purge_time)}`]),
    ...ignoredTexts(entry).flatMap((text) => paragraph(text, '      ', options.width)),
  ];
}

function ignoredTexts({ drift, ignored, ignored_fields }: DriftEntry): readonly string[] {
  if (ignored !== null) return [`${drift}: ${ignored}`];
  return Object.entries(ignored_fields).map(([field, reason]) => `${field} is ignored: ${reason}`);
}

/** `2 in sync, 1 missing`. */
export function driftCounts({ summary, undeclared, resources }: DriftReport): string {
  const withDropped = resources.filter(({ dropped = [] }) => dropped.length > 0).length;
  const { in_sync, missing, modified, untracked, not_managed, unchecked, ignored } = summary;
  const verdicts = { 'in sync': in_sync, missing, modified, untracked, 'not managed': not_managed, unchecked };
  return nonZero({
    ...verdicts,
    ignored,
    'no longer declared': undeclared.length,
    'with dropped fields': withDropped,
  }).join(', ');
}

function summaryLines(report: DriftReport, options: HumanOptions): readonly string[] {
  if (report.resources.length === 0) return ['Nothing is owned here, so there is nothing to compare.'];
  const unchecked = report.summary.unchecked;
  return [
    paint(options, 'bold', `${hasDrift(report) ? 'Drift' : 'No drift'}: ${driftCounts(report)}.`),
    ...(unchecked === 0 ? [] : [`${count(unchecked, 'resource')} could not be checked.`]),
    ...spellingCount(report.resources),
  ];
}
