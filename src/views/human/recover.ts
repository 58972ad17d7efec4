import type { RecoverEntry, RecoverReport, RecoverVerdict } from '../../core/reports.ts';
import { block, count, escapeText, hanging, nonZero } from '../text.ts';
import { diagnosticsSection } from './diagnostics.ts';
import { type HumanOptions, type Ink, paint, section } from './style.ts';
import { targetWords } from './words.ts';

function settledWords({ operation, happened }: RecoverEntry): string {
  if (operation === 'delete')
    return happened === true ? 'deleted; the log now records it' : 'not deleted; the request is closed';
  if (happened === true) return 'the request succeeded; the log now records it';
  return operation === 'create'
    ? 'the request had no effect and is closed'
    : 'the request was not applied, or only partly, and is closed';
}

const LAST_SEEN: Readonly<Record<RecoverVerdict, string>> = {
  found: 'closed by hand, though the resource exists',
  not_found: 'closed by hand; the resource was not found',
  unreadable: 'closed by hand; the resource was not read',
  conflict: 'closed by hand; its labels are contradictory',
};

const OPEN: Readonly<Record<RecoverVerdict, string>> = {
  found: 'the resource exists, but the request may still be running',
  not_found: 'the resource was not found, but the request may still take effect',
  unreadable: 'the resource could not be read',
  conflict: 'the live resource does not match the request',
};

/** A resource that the rollback did not delete. A diagnostic says why. */
function isKept({ operation, happened }: RecoverEntry): boolean {
  return operation === 'delete' && happened === false;
}

export function renderRecovery(report: RecoverReport, options: HumanOptions): string {
  const { resolved, unresolved, rolled_back, abandoned } = report;
  const kept = unresolved.filter(isKept);
  const open = unresolved.filter((entry) => !isKept(entry));
  const list = (title: string, ink: Ink, entries: readonly RecoverEntry[], words: (entry: RecoverEntry) => string) => {
    const lines = entries.map((entry) => entryLines(entry, words(entry), options));
    return section(options, ink, title, lines);
  };
  const counts = [
    ...nonZero({
      settled: resolved.length,
      'rolled back': rolled_back.length,
      abandoned: abandoned.length,
      kept: kept.length,
    }),
    ...(open.length === 0 ? [] : [`${count(open.length, 'request')} still open`]),
  ];
  return (
    block([
      `Recovery on ${targetWords(report.target)}`,
      '',
      ...list('Settled', 'add', resolved, settledWords),
      ...list('Rolled back', 'remove', rolled_back, () => 'undone'),
      ...list('Abandoned', 'warning', abandoned, ({ verdict }) => LAST_SEEN[verdict]),
      ...list('Kept', 'error', kept, () => 'not undone'),
      ...list('Still open', 'error', open, ({ verdict }) => OPEN[verdict]),
    ]) +
    diagnosticsSection(report.diagnostics, options) +
    block([paint(options, 'bold', `${counts.join(', ') || 'Nothing is open'}.`), `Log head: ${report.head ?? 'none'}`])
  );
}

function entryLines({ urn, address, resource_id, hint }: RecoverEntry, word: string, options: HumanOptions) {
  const id = resource_id === null ? '' : ` (${escapeText(resource_id)})`;
  return [
    `  ${escapeText(address)}  ${escapeText(urn)}`,
    ...hanging(`${word}${id}`, '      ', options.width),
    ...(hint === null ? [] : hanging(escapeText(hint), '      ', options.width)),
  ];
}
