import type { Diagnostic } from '../core/diagnostics.ts';
import { append } from '../core/graph.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { COMMIT_NOTE, commitIn, type RunCommit } from '../core/log/run-commit.ts';
import { hideSecretPlaces } from '../core/secrets/secret-keys.ts';
import { type ExactJson, isJsonObject, type Json, objectOf } from '../core/values/value.ts';
import type { EventLog, LogState } from './event-log.ts';
import type { Line } from './rows/lines.ts';
import { isLosslessObject, withoutRowSecrets } from './rows/lossless-json.ts';
import type { Entry } from './rows/parse-own-rows.ts';
import type { ParsedRow } from './rows/read-log.ts';
import { headOf, type RowHead } from './rows/row-head.ts';
import { sortByRank, sortRows, timeOf } from './rows/row-order.ts';

/** A row for display. */
export interface HistoryRow {
  /** The line in the file, from 1. For a server's log, the number of the row. */
  readonly line: number;
  /** The row with its secrets redacted. */
  readonly json: ExactJson;
  readonly entry: Entry;
  /** The run that wrote the row, and its user. Other tools' rows may lack both. */
  readonly executionId: number | null;
  readonly actor: string | null;
  /** The commit of that run. Only `historyOf` looks for it. */
  readonly commit?: RunCommit | undefined;
  /** The fact is known to begin its stack's claim, so a search for earlier values would find none. */
  readonly beginsClaim?: boolean;
}

/** Lets a reader skip infra's plain facts without parsing them. All other rows are always delivered. */
export type WantsUrn = (urn: string, stack: string) => boolean;

export type OnRow = (row: HistoryRow) => void;
export type Warn = (diagnostic: Diagnostic) => void;

/** Anything whose rows can be walked. */
export interface HasHistory {
  /** Streams the rows of all targets in stored order. */
  history(onRow: OnRow, wants?: WantsUrn, warn?: Warn): Promise<void>;
  /** A faster `history`: rows that infra wrote are parsed only if their raw text (as Latin-1) passes `mayMatter`. */
  search?(onRow: OnRow, mayMatter: (text: string) => boolean): Promise<void>;
  /** A shortcut to the last rows. Null: only a full pass can find them. */
  newest?(limit: number): Promise<readonly HistoryRow[] | null>;
  /** A shortcut for `readNewestFirst`. False: it gave up on the way, and only a full pass can read this log. */
  backwards?(reader: NewestFirstReader, warn?: Warn): Promise<boolean>;
}

export interface NewestFirstReader {
  /** Whether a row is worth parsing. `add` may get the other rows too. */
  wants(head: RowHead): boolean;
  add(row: HistoryRow): void;
  /** Hears of every row that a shortcut passes, wanted or not. True: no older row can matter. */
  hasEnoughAfter(head: RowHead): boolean;
}

/**
 * Returns a function that takes a log's lines, newest first, and gives their rows to the reader. A line is `unfit` if
 * infra did not write it, if it is out of order, or if `rowsOf` returns null for it.
 */
export function lineFeeder(reader: NewestFirstReader, rowsOf: (line: Line) => readonly HistoryRow[] | null) {
  let newer = Number.POSITIVE_INFINITY;
  return (line: Line): 'more' | 'enough' | 'unfit' => {
    const head = headOf(line);
    if (head === null || head.sequence >= newer) return 'unfit';
    newer = head.sequence;
    const rows = reader.wants(head) ? rowsOf(line) : [];
    if (rows === null) return 'unfit';
    for (const row of rows) reader.add(row);
    return reader.hasEnoughAfter(head) ? 'enough' : 'more';
  };
}

/** Gives a log's rows to a reader that `start` makes, newest first, and returns that reader. */
export async function readNewestFirst<Reader extends NewestFirstReader>(
  log: HasHistory,
  start: () => Reader,
  warn?: Warn,
): Promise<Reader> {
  const quick = start();
  if (await log.backwards?.(quick, warn)) return quick;
  const rows: HistoryRow[] = [];
  await log.history((row) => rows.push(row), undefined, warn);
  const reader = start();
  for (const row of sortRows(rows, ({ entry }) => entry).toReversed()) reader.add(row);
  return reader;
}

export function historyRow(line: number, { json, entry }: ParsedRow, beginsClaim = false): HistoryRow {
  const { execution_id: id, actor } = isLosslessObject(json) ? json : {};
  const user = isLosslessObject(actor) ? actor['user'] : null;
  return {
    line,
    executionId: typeof id === 'number' ? id : null,
    actor: typeof user === 'string' ? user : null,
    get json() {
      return shownRow(json, entry);
    },
    entry,
    ...(beginsClaim && { beginsClaim }),
  };
}

/** Reading a fact has hidden its secrets by its kind's rules, which leave the names of secrets visible. */
function shownRow(json: ParsedRow['json'], { item }: Entry): ExactJson {
  const row = hideSecretPlaces(withoutRowSecrets(json) as Json);
  const fact = item.kind === 'intent' ? item.intent.provider_fact : item.kind === 'fact' && item.fact;
  const { provider_fact: written, actor } = objectOf(row);
  const isOwnRow = actor !== undefined && isJsonObject(written);
  return fact && isOwnRow ? { ...objectOf(row), provider_fact: { ...written, desired: fact.desired } } : row;
}

/**
 * The facts, intents and outcomes of one resource, following renames. Each log keeps its own order. Logs are
 * interleaved by time; rows without one follow the order of `logs`. A `stack` leaves out the rows of the others.
 */
export async function historyOf(
  logs: readonly HasHistory[],
  names: readonly string[],
  stack: string | null = null,
): Promise<readonly HistoryRow[]> {
  const urns = new Set(names);
  const renames = new Map<string, string[]>();
  const histories: (readonly HistoryRow[])[] = [];
  for (const log of logs) histories.push(await rowsAbout(log, urns, renames, stack));
  const known = urns.size;
  for (const urn of urns) for (const other of renames.get(urn) ?? []) urns.add(other);
  // Only a renamed resource needs a second pass, for the rows under its other URNs.
  if (urns.size > known) return historyOf(logs, [...urns], stack);
  // The rank never decreases within a log, so each log keeps its order.
  return sortByRank(histories, ({ entry }, before) => Math.max(before, timeOf(entry.recordedAt) ?? before));
}

async function rowsAbout(
  log: HasHistory,
  urns: ReadonlySet<string>,
  renames: Map<string, string[]>,
  stack: string | null,
): Promise<readonly HistoryRow[]> {
  // Sequence numbers are a log's own.
  const intents = new Set<number>();
  const rows: HistoryRow[] = [];
  const commits = new Map<number | null, RunCommit>();
  const onRow = (row: HistoryRow): void => {
    const { item, sequence } = row.entry;
    const commit = item.kind === 'nothing' && row.executionId !== null && commitIn(row.json as Json);
    if (commit) commits.set(row.executionId, commit);
    const fact = item.kind === 'intent' ? item.intent.provider_fact : item.kind === 'fact' && item.fact;
    if (stack !== null && fact && fact.stack !== stack) return;
    if (item.kind === 'intent' && sequence !== null && urns.has(item.intent.urn)) intents.add(sequence);
    if (item.kind === 'fact' && item.fact.outcome !== 'planned') noteRenames(item.fact, renames);
    if (isAbout(row.entry, urns, intents)) rows.push(row);
  };
  const needles = [
    'renamed_',
    COMMIT_NOTE,
    ...[...urns].map((urn) => Buffer.from(JSON.stringify(urn).slice(1)).toString('latin1')),
  ];
  const mayMatter = (text: string): boolean =>
    needles.some((needle) => text.includes(needle)) ||
    (intents.size > 0 && intents.has(Number(/"intent_sequence":(\d+)/.exec(text)?.[1])));
  await (log.search?.(onRow, mayMatter) ?? log.history(onRow));
  return sortRows(rows, ({ entry }) => entry).map((row) => ({ ...row, commit: commits.get(row.executionId) }));
}

function isAbout({ item }: Entry, urns: ReadonlySet<string>, intents: ReadonlySet<number>): boolean {
  if (item.kind === 'fact') return urns.has(item.fact.urn);
  if (item.kind === 'intent') return urns.has(item.intent.urn);
  return item.kind === 'outcome' && intents.has(item.outcome.intent_sequence);
}

function noteRenames({ urn, renamed_from, renamed_to }: ProviderFact, renames: Map<string, string[]>): void {
  for (const other of [renamed_from, renamed_to]) {
    if (other === undefined) continue;
    append(renames, urn, other);
    append(renames, other, urn);
  }
}

/** The last `limit` rows of the logs, taken as one list. Reads no more than it needs. */
export async function newestRows(
  logs: readonly HasHistory[],
  limit: number,
  warn?: Warn,
): Promise<readonly HistoryRow[]> {
  let rows: readonly HistoryRow[] = [];
  for (const log of logs.toReversed()) {
    const wanted = limit - rows.length;
    if (wanted === 0) break;
    const older = (await log.newest?.(wanted)) ?? (await newestByFullPass(log, wanted, warn));
    rows = [...older, ...rows];
  }
  return rows;
}

async function newestByFullPass(log: HasHistory, limit: number, warn?: Warn): Promise<readonly HistoryRow[]> {
  const window = startWindow(limit);
  await log.history(window.add, undefined, warn);
  return window.rows();
}

/** Keeps the last `limit` rows that are added. */
export function startWindow(limit: number | null) {
  const rows: HistoryRow[] = [];
  const add = (row: HistoryRow): void => {
    rows.push(row);
    if (limit !== null && rows.length >= 2 * limit) rows.splice(0, rows.length - limit);
  };
  return { add, rows: (): readonly HistoryRow[] => (limit === null ? rows : rows.slice(-limit)) };
}

/** A log that can be read row by row, for `log show`, `log owned --at` and `why`. */
export interface InspectableLog extends EventLog, HasHistory {
  /** The state at a time. A row without `recorded_at` counts as old as the row before it. */
  readAt(target: string, at: Date): Promise<LogState>;
}
