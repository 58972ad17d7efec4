import { type Diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { HistoryEntry, OwnedEntry, OwnedReport } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import type { ProviderFact } from '../../../core/log/facts.ts';
import { count, escapeText } from '../../text.ts';
import type { EntryDetail } from '../details.ts';
import { type PlaceNames, type TitleOf, titled } from '../place-names.ts';
import { namedEntry, untoldId, urnDetails } from '../resource-names.ts';
import { urnResource } from '../resources.ts';
import { type Detail, type Entry, entry, type Ink, list, type ResourceNames, type View, view } from '../view.ts';
import { commitWords, targetWords } from '../words.ts';

interface RowOptions {
  readonly names?: ResourceNames | undefined;
  readonly changes?: ReadonlyMap<ProviderFact, readonly EntryDetail[]>;
  readonly places?: PlaceNames;
  /** The URN of the resource that the title names, so that no row repeats it. */
  readonly subject?: string | undefined;
  /** Tells what happened to the resources: without the numbers of rows and runs, and each finished request once. */
  readonly isStory?: boolean;
}

type Intent = Extract<HistoryEntry['item'], { kind: 'intent' }>;

interface RowContext extends RowOptions {
  /** For an outcome, or a fact of a story: its request. */
  readonly intent: Intent | undefined;
}

/** The title is escaped here. */
export function historyView(
  title: string | null,
  rows: readonly HistoryEntry[],
  diagnostics: readonly Diagnostic[],
  options: RowOptions = {},
): View {
  const requests = requestsOf(rows);
  const told = new Set<Intent | undefined>(
    options.isStory ? rows.flatMap((row) => (row.item.kind === 'fact' && requests.get(row)) || []) : [],
  );
  const entries = rows
    .filter((row) => row.item.kind === 'fact' || !told.has(requests.get(row)))
    .map((row) => rowEntry(row, { ...options, intent: requests.get(row) }));
  const sections = [{ layout: 'history', title: 'Rows', entries }] as const;
  const facts = () => rows.flatMap(({ item }) => (item.kind === 'fact' ? item.fact : []));
  const resources = () => facts().map(({ urn, desired, resource_id }) => urnResource(urn, desired, resource_id));
  return view({ title: title && escapeText(title), sections, resources, diagnostics });
}

/** The request of each intent, of each outcome, and of each fact that records a request which went without a hitch. */
function requestsOf(rows: readonly HistoryEntry[]): ReadonlyMap<HistoryEntry, Intent> {
  const requests = new Map<HistoryEntry, Intent>();
  const bySequence = new Map<number | null, Intent>();
  const unrecorded = new Map<string, Intent>();
  const troubled = new Set<Intent>();
  const done = new Set<Intent>();
  for (const row of rows) {
    const { item } = row;
    if (item.kind === 'intent') {
      requests.set(row, item);
      bySequence.set(row.sequence, item);
      unrecorded.set(item.urn, item);
    }
    const intent = item.kind === 'outcome' ? bySequence.get(item.intentSequence) : undefined;
    if (item.kind === 'outcome' && intent !== undefined) {
      requests.set(row, intent);
      if (item.status !== 'pending') (item.status === 'done' ? done : troubled).add(intent);
    }
    if (item.kind !== 'fact' || !['changed', 'deleted'].includes(item.fact.outcome)) continue;
    const recorded = unrecorded.get(item.fact.urn);
    if (recorded !== undefined) requests.set(row, recorded);
    unrecorded.delete(item.fact.urn);
  }
  const isSmooth = (intent: Intent) => done.has(intent) && !troubled.has(intent);
  return new Map([...requests].filter(([{ item }, intent]) => item.kind !== 'fact' || isSmooth(intent)));
}

function rowEntry(row: HistoryEntry, context: RowContext): Entry {
  const [what = '', ...details] = historyPhrases(row, context).map(escapeText);
  const author = [...(row.actor === null ? [] : [`by ${row.actor}`]), ...commitWords(row.commit)];
  const text = [what, ...author.map(escapeText)].join('  ');
  const { item } = row;
  const rule = item.kind === 'fact' ? item.fact.outcome : item.kind;
  const changes = (item.kind === 'fact' && context.changes?.get(item.fact)) || [];
  const urn = item.kind === 'fact' ? item.fact.urn : item.kind === 'intent' ? item.urn : '';
  return entry(escapeText(row.recordedAt ?? '(no time)'), {
    sign: context.isStory ? '' : String(row.sequence ?? '-'),
    text,
    details: [...changes, ...details, ...urnDetails(context.names, urn)],
    rule,
    ink: ROW_INKS[rule] ?? 'info',
    resource: item.kind === 'fact' ? item.fact.urn : undefined,
  });
}

const ROW_INKS: Readonly<Record<string, Ink>> = { changed: 'change', adopted: 'add', deleted: 'remove' };

const DEEDS: Readonly<Record<string, string>> = {
  create: 'created',
  update: 'changed',
  move: 'moved',
  undelete: 'restored',
  delete: 'deleted',
};

const ENDINGS: Readonly<Record<string, string>> = {
  failed: 'failed',
  pending: 'is running',
  abandoned: 'was abandoned',
};

function historyPhrases({ item }: HistoryEntry, context: RowContext): readonly string[] {
  switch (item.kind) {
    case 'fact':
      return factWords(item.fact, context);
    case 'intent':
      return [
        `about to ${item.operation}${objectWords(item.urn, context)}`,
        ...stepWords(item.address, item.urn, context),
      ];
    case 'outcome': {
      const { intent, isStory } = context;
      const request = intent === undefined ? 'request' : intent.operation;
      const step =
        intent && !context.subject ? stepWords(intent.address, intent.urn, context).map((one) => ` of ${one}`) : [];
      const row = isStory ? '' : ` in row ${item.intentSequence}`;
      const code = item.code === null ? '' : ` (${item.code})`;
      const operation = item.operationName === null ? '' : `, operation ${item.operationName}`;
      return [`the ${request}${step.join('')}${row} ${ENDINGS[item.status] ?? `is ${item.status}`}${code}${operation}`];
    }
    case 'outputs': {
      const names = shortList(item.names) || 'no outputs';
      const deed = item.needed === null ? `publishes ${names}` : `is applied with ${names} of stack ${item.needed}`;
      return [`stack ${item.stack} ${deed}`];
    }
    case 'leftovers':
      return [`playbook ${item.playbook} has ${count(item.count, 'leftover')} in stack ${item.stack}`];
    case 'other':
      return [item.type];
  }
}

/** The resource after a verb, with a blank before it. */
function objectWords(urn: string, { names, subject }: RowContext): string {
  return urn === subject ? '' : ` ${names?.of(urn)?.words ?? urn}`;
}

/** The row of a prune or of `forget` has no step of its own. */
function stepWords(address: string | undefined, urn: string, { names }: RowContext): readonly string[] {
  const step = address === undefined || address === urn ? names?.of(urn)?.step : address;
  return step === undefined ? [] : [`step ${step}`];
}

function factWords(fact: ProviderFact, context: RowContext): readonly string[] {
  const { names, places, isStory, intent } = context;
  const details = (titleOf: TitleOf) => [
    `stack ${fact.stack}`,
    ...stepWords(fact.step, fact.urn, context),
    ...(isStory ? [] : [`run ${fact.execution_id}`]),
    ...untoldId(names, fact.urn, fact.resource_id).map((id) => `id ${id}${titleOf(id)}`),
    ...(fact.protect === undefined ? [] : [`protect: ${fact.protect}`]),
    ...(fact.digest === undefined || isStory ? [] : [`digest ${fact.digest.slice(0, 12)}`]),
  ];
  // Where the words stay, only the URN tells what was renamed.
  const otherName = (urn: string) => {
    const words = names?.showsUrns ? undefined : names?.of(urn)?.words;
    return words === undefined || words === names?.of(fact.urn)?.words
      ? urn
      : (names?.of(urn)?.titledWords(places) ?? words);
  };
  return [
    `${DEEDS[intent?.operation ?? ''] ?? factVerb(fact)}${objectWords(fact.urn, context)}`.replace(/:$/, ''),
    ...(fact.renamed_from === undefined ? [] : [`renamed from ${otherName(fact.renamed_from)}`]),
    ...(fact.renamed_to === undefined ? [] : [`renamed to ${otherName(fact.renamed_to)}`]),
    titled(places, (titleOf) => details(titleOf).join(', ')),
  ];
}

function factVerb({ verb, outcome, forgotten, renamed_to, offered_to, origin, memory }: ProviderFact): string {
  if (forgotten === true) return 'forgotten';
  if (offered_to !== undefined) return `offered to stack ${offered_to}:`;
  if (renamed_to !== undefined) return 'renamed';
  if (outcome === 'planned') return `planned: ${verb}`;
  if (outcome === 'changed') return origin === 'created' ? 'created or changed' : 'changed';
  if (outcome === 'noop') return memory?.unsent === undefined ? 'found as desired' : 'recorded an open edit:';
  return outcome;
}

export function ownedView(
  { owned, target, at, tombstoned, diagnostics }: OwnedReport,
  { names }: Partial<Detail> = {},
): View {
  const stacks = [...Map.groupBy(owned, ({ stack }) => stack)].sort(([a], [b]) => compareText(a, b));
  const sections = stacks.map(([stack, items]) =>
    list(
      `Stack ${escapeText(stack)}`,
      'bold',
      items.map((item) => namedEntry(names, item, ownedEntry(item, names))),
    ),
  );
  const title = `Owned on ${targetWords(target)}${at === null ? '' : ` at ${escapeText(at)}`}`;
  const summary = `${count(owned.length, 'resource')} owned, ${tombstoned} deleted or forgotten.`;
  const resources = () =>
    owned.map(({ urn, last_desired, resource_id }) => urnResource(urn, last_desired, resource_id));
  return view({ title, sections, resources, diagnostics, summary });
}

function ownedEntry(item: OwnedEntry, names: ResourceNames | undefined): Entry {
  const facts = [
    ...untoldId(names, item.urn, item.resource_id),
    ...(item.since === null ? [] : [`since ${item.since}`]),
    ...(item.protected ? ['protected'] : []),
    ...item.stacks.filter((stack) => stack !== item.stack).map((stack) => `also owned by stack ${stack}`),
  ];
  const details = facts.length === 0 ? [] : [escapeText(facts.join(', '))];
  return entry(escapeText(item.urn), { details, resource: item.urn });
}

/** The end of the report of a command that writes to the log. Only `-v` has it. */
export function lastRowLines(head: string | null, names: ResourceNames | undefined): readonly string[] {
  return names?.showsUrns === false ? [] : [`Last log row: ${escapeText(head ?? 'none')}`];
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
  const verified = `${count(rows, 'row')}${sealWords(rows, unsealed)} Last row: ${escapeText(head ?? 'none')}`;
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

export interface CopiedLog {
  readonly from: string;
  readonly to: string;
  /** How many rows the copy has now. */
  readonly rows: number;
  /** How many of them it did not have before. */
  readonly copied: number;
  readonly head: string | null;
  readonly diagnostics: readonly Diagnostic[];
}

export function copiedView({ rows, copied, to, head, diagnostics }: CopiedLog): View {
  const title = escapeText(
    `Copied ${count(copied, 'row')} to ${to}, which now has ${rows}. Last row: ${head ?? 'none'}`,
  );
  return view({ title, diagnostics });
}
