import type { Diagnostic } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/facts.ts';
import { compareText, groupBy } from '../../core/graph.ts';
import type { HistoryEntry, OwnedEntry, OwnedReport } from '../../core/reports.ts';
import { count, escapeText } from '../text.ts';
import { type Entry, entry, list, type View, view } from './view.ts';
import { targetWords } from './words.ts';

export function historyView(
  title: string | null,
  rows: readonly HistoryEntry[],
  diagnostics: readonly Diagnostic[],
): View {
  const sections = [{ layout: 'history', title: 'Rows', entries: rows.map(rowEntry) }] as const;
  return view({ title: title && escapeText(title), sections, diagnostics });
}

function rowEntry(row: HistoryEntry): Entry {
  const [what = '', ...details] = wordsOf(row).map(escapeText);
  const text = row.actor === null ? what : `${what}  by ${escapeText(row.actor)}`;
  return entry(escapeText(row.recordedAt ?? '(no time)'), { sign: String(row.sequence ?? '-'), text, details });
}

function wordsOf({ item }: HistoryEntry): readonly string[] {
  switch (item.kind) {
    case 'fact':
      return factWords(item.fact);
    case 'intent':
      return [`about to ${item.operation} ${item.urn}`, `step ${item.address}`];
    case 'outcome': {
      const code = item.code === null ? '' : ` (${item.code})`;
      const operation = item.operationName === null ? '' : `, operation ${item.operationName}`;
      return [`row ${item.intentSequence} is ${item.status}${code}${operation}`];
    }
    case 'other':
      return [item.type];
  }
}

function factWords(fact: ProviderFact): readonly string[] {
  const details = [
    `stack ${fact.stack}`,
    ...(fact.step === undefined ? [] : [`step ${fact.step}`]),
    `execution ${fact.execution_id}`,
    ...(fact.resource_id === undefined ? [] : [`id ${fact.resource_id}`]),
    ...(fact.protect === undefined ? [] : [`protect: ${fact.protect}`]),
    ...(fact.digest === undefined ? [] : [`digest ${fact.digest.slice(0, 12)}`]),
  ];
  return [
    `${factVerb(fact)} ${fact.urn}`,
    ...(fact.renamed_from === undefined ? [] : [`renamed from ${fact.renamed_from}`]),
    ...(fact.renamed_to === undefined ? [] : [`renamed to ${fact.renamed_to}`]),
    details.join(', '),
  ];
}

function factVerb({ verb, outcome, forgotten, renamed_to, origin }: ProviderFact): string {
  if (forgotten === true) return 'given up';
  if (renamed_to !== undefined) return 'renamed';
  if (outcome === 'planned') return `planned: ${verb}`;
  if (outcome === 'changed') return origin === 'created' ? 'created or changed' : 'changed';
  if (outcome === 'noop') return 'found as desired';
  return outcome;
}

export function ownedView({ owned, target, at, tombstoned, diagnostics }: OwnedReport): View {
  const stacks = [...groupBy(owned, ({ stack }) => stack)].sort(([a], [b]) => compareText(a, b));
  const sections = stacks.map(([stack, items]) => list(`Stack ${escapeText(stack)}`, 'bold', items.map(ownedEntry)));
  const title = `Owned on ${targetWords(target)}${at === null ? '' : ` at ${escapeText(at)}`}`;
  const summary = `${count(owned.length, 'resource')} owned, ${tombstoned} deleted or given up.`;
  return view({ title, sections, diagnostics, summary });
}

function ownedEntry(item: OwnedEntry): Entry {
  const facts = [
    ...(item.resource_id === null ? [] : [item.resource_id]),
    ...(item.since === null ? [] : [`since ${item.since}`]),
    ...(item.protected ? ['protected'] : []),
  ];
  return entry(escapeText(item.urn), { details: facts.length === 0 ? [] : [escapeText(facts.join(', '))] });
}

export interface VerifyReport {
  readonly ok: boolean;
  readonly rows: number;
  /** How many rows have no hash. */
  readonly unsealed: number;
  readonly firstBad: { readonly line: number; readonly sequence: number | null; readonly why: string } | null;
  /** `<sequence>:<hash>`; null while the log is empty. */
  readonly head: string | null;
  /** Whether the log contains the row named by `--head`. Null without that flag. */
  readonly headFound: boolean | null;
  readonly diagnostics: readonly Diagnostic[];
}

export function verificationView(report: VerifyReport): View {
  const { ok, rows, unsealed, head, diagnostics } = report;
  const verified = `${count(rows, 'row')}${sealWords(rows, unsealed)} Head: ${escapeText(head ?? 'none')}`;
  const verdict = rows === 0 ? 'The log is empty.' : verified;
  return view({ diagnostics, summary: ok ? verdict : null });
}

function sealWords(rows: number, unsealed: number): string {
  if (unsealed === 0) return ', and each is as it was written.';
  const proof =
    unsealed === 1
      ? 'carries no seal, so changes to it cannot be detected'
      : 'carry no seal, so changes to them cannot be detected';
  if (unsealed === rows) return `: ${rows === 1 ? 'it' : 'they'} ${proof}.`;
  return `: ${unsealed} ${proof}; the others are unchanged.`;
}
