// The report of `orphans --known`.
import { isError } from '../../../core/diagnostics.ts';
import { hasOrphans, type OrphansReport, orphansGaps } from '../../../core/documents/reports.ts';
import { countKnown, orphansWithoutKnown } from '../../../core/news/known-findings.ts';
import { count, escapeText } from '../../text.ts';
import { headlineVerdict } from '../ending.ts';
import { namedEntry } from '../resource-names.ts';
import { orphansView, type WrittenRemoval } from '../verbs/orphans.ts';
import { type Detail, entry, list, type View, view } from '../view.ts';
import { orphansNewsView } from './new-dangers.ts';
import { worstCounts } from './worst-orphans.ts';

/** The known findings are only counted. */
export function foldedOrphansView(
  report: OrphansReport,
  removal: WrittenRemoval | null,
  detail: Detail,
  now: number,
): View {
  const rest = orphansWithoutKnown(report);
  const { orphans, grants, unmanaged } = rest;
  const found = unmanaged?.resources ?? [];
  const gone = (report.gone ?? []).map((name) => namedEntry(detail.names, { urn: name }, entry(escapeText(name))));
  const known = countKnown(report.orphans, report.grants, report.unmanaged?.resources);
  const counts = [
    known > 0 || gone.length === 0 ? count(known, 'known finding') : [],
    gone.length > 0 ? `${gone.length} gone` : [],
  ]
    .flat()
    .join(', ');
  const news = count(orphans.length + grants.length + found.length, 'new finding');
  const allClear = { verdict: report.diagnostics.some(isError) ? null : 'Nothing new', counts };
  const summary = hasOrphans(rest) ? `${news}${worstCounts(found, grants)}, ${counts}.` : allClear;
  // The line of a stack whose orphans are all known would read as an all-clear.
  const stacks = rest.stacks?.filter((name) => orphans.some(({ stack }) => stack === name));
  const shown = orphansNewsView({ ...rest, stacks }, removal, detail, now, { summary });
  return view({
    ...shown,
    title: orphansView(rest, null).title,
    headline: [hasOrphans(rest) ? news : headlineVerdict(allClear, orphansGaps(report))],
    sections: [...shown.sections, list('Known, and now gone', 'info', gone)],
  });
}
