// The report of `orphans --known`.
import { isError } from '../../../core/diagnostics.ts';
import { type DriftReport, hasOrphans, type OrphansReport, orphansGaps } from '../../../core/documents/reports.ts';
import { countKnown, orphansWithoutKnown } from '../../../core/news/known-findings.ts';
import { count } from '../../text.ts';
import { orphansView, shortGaps, type WrittenRemoval } from '../verbs/orphans.ts';
import { verdictLine } from '../verdict-line.ts';
import type { Detail, View } from '../view.ts';
import { orphansNewsView } from './new-dangers.ts';

/** The known findings are only counted. */
export function foldedOrphansView(
  report: OrphansReport,
  removal: WrittenRemoval | null,
  detail: Detail,
  now: number,
): View {
  const rest = orphansWithoutKnown(report);
  const { orphans, grants, unmanaged } = rest;
  const verdict = hasOrphans(rest)
    ? count(orphans.length + grants.length + (unmanaged?.resources.length ?? 0), 'new finding')
    : nothingNew(report.diagnostics.some(isError));
  const known = knownWords(countKnown(report.orphans, report.grants, report.unmanaged?.resources));
  const gaps = detail.verbose ? orphansGaps(report) : shortGaps(report);
  return {
    ...orphansNewsView({ ...rest, stacks: stacksWith(rest, orphans) }, removal, detail, now),
    title: orphansView(rest, null).title,
    headline: [verdict],
    summary: verdictLine(`${verdict}${hasOrphans(rest) ? ',' : ':'} ${known}.`, gaps, detail),
  };
}

const knownWords = (known: number) => count(known, 'known finding');
const nothingNew = (hasFailed: boolean) => (hasFailed ? 'Nothing new among what was checked' : 'Nothing new');

/** The line of a stack whose findings are all known would read as an all-clear. */
function stacksWith({ stacks }: Pick<DriftReport, 'stacks'>, items: readonly { readonly stack: string }[]) {
  return stacks?.filter((name) => items.some(({ stack }) => stack === name));
}
