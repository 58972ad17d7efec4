import type { RecoverEntry, RecoverReport, RecoverVerdict } from '../../../core/documents/reports.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { count, escapeHint, escapeText, nonZero } from '../../text.ts';
import { namedEntry, untoldId } from '../resource-names.ts';
import { type Detail, entry, list, type ResourceNames, type Section, type View, view } from '../view.ts';
import { targetWords } from '../words.ts';
import { lastRowLines } from './log.ts';

function settledWords({ operation, happened, isUnderWay }: RecoverEntry): string {
  if (operation === 'delete')
    return happened === true ? 'deleted; the log now records it' : 'not deleted; the request is closed';
  // A read can't show that the cloud's operation has succeeded.
  if (happened === true)
    return `${isUnderWay ? 'the cloud is still working on the request' : 'the request took effect'}; the log now records it`;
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

export function recoveryView(report: RecoverReport, { names }: Partial<Detail> = {}): View {
  const { resolved, unresolved, rolled_back, abandoned } = report;
  const kept = unresolved.filter(isKept);
  const open = unresolved.filter((item) => !isKept(item));
  const counts = [
    ...nonZero({
      settled: resolved.length,
      'rolled back': rolled_back.length,
      abandoned: abandoned.length,
      kept: kept.length,
    }),
    ...(open.length === 0 ? [] : [count(open.length, 'unfinished request')]),
  ];
  return view({
    title: `Recovery on ${targetWords(report.target)}`,
    sections: [
      requestList('settled', resolved, names, settledWords),
      requestList('rolled_back', rolled_back, names, () => 'undone'),
      requestList('abandoned', abandoned, names, ({ verdict }) => LAST_SEEN[verdict]),
      requestList('kept', kept, names, () => 'not undone'),
      requestList('open', open, names, ({ verdict }) => OPEN[verdict]),
    ],
    diagnostics: report.diagnostics,
    summary: `${counts.join(', ') || 'No request is unfinished'}.`,
    closing: lastRowLines(report.head, names),
  });
}

const LISTS = {
  settled: { title: 'Settled', ink: 'add', status: 'changes' },
  rolled_back: { title: 'Rolled back', ink: 'remove', status: 'changes' },
  abandoned: { title: 'Abandoned', ink: 'warning', status: 'doubtful' },
  kept: { title: 'Kept', ink: 'error', status: 'failed' },
  open: { title: 'Unfinished', ink: 'error', status: 'failed' },
} as const;

function requestList(
  rule: keyof typeof LISTS,
  requests: readonly RecoverEntry[],
  names: ResourceNames | undefined,
  words: (request: RecoverEntry) => string,
): Section {
  const { title, ink, status } = LISTS[rule];
  const entries = requests.map((request) => {
    const { urn, address, resource_id, hint } = request;
    const id = untoldId(names, urn, resource_id)
      .map((one) => ` (${one})`)
      .join('');
    const remarks = [`${words(request)}${id}`, ...(hint === null ? [] : [hint])].map(escapeHint);
    const plain = entry(escapeText(address), { status, rule, remarks });
    const named = namedEntry(names, request, plain);
    if (named === plain) return { ...plain, text: escapeText(urn) };
    // The address of a prune is the URN.
    return isUrn(address) ? named : { ...named, name: plain.name };
  });
  return list(title, ink, entries);
}
