import { diagnostic, failure } from '../core/diagnostics.ts';
import { readPage } from './ehdb-reply.ts';
import type { EhdbLimits, EhdbTransport } from './ehdb-transport.ts';
import { sortRows } from './fold-log.ts';
import type { Warn } from './history.ts';
import { isLosslessObject, type LosslessJson, type LosslessObject } from './lossless.ts';
import { sequenceOf, tierKey } from './parse-row.ts';
import { Coverage, countIn, saysMore, USE_EXPORT } from './replies.ts';

export interface PageSource {
  readonly address: EhdbAddress;
  readonly token: string | null;
  readonly transport: EhdbTransport;
  readonly limits: EhdbLimits;
  readonly warn: Warn;
}

/** The size of a page when the server ignores `limit`. */
const DEFAULT_PAGE_ROWS = 100;

/** What has been read so far. */
interface Progress {
  /** The highest sequence number; -1 before the first row. */
  readonly last: number;
  /** The rows that may come again: those of the last page, and all with the highest number. */
  readonly seen: ReadonlySet<string>;
  /** How many rows the last page had. */
  readonly count: number;
  /** The server's page size, once it is known to be smaller than the requested one. */
  readonly cap: number | null;
}

interface Numbered {
  readonly record: LosslessJson;
  readonly sequence: number;
  readonly key: string;
}

/**
 * Yields the log's rows page by page, in order and without duplicates. Two shards can share a sequence number at a
 * page's edge, so pages overlap by one number. Throws DiagnosticError if the server refuses or can't be paged.
 */
export async function* eachPage(source: PageSource): AsyncGenerator<readonly LosslessJson[], void, undefined> {
  let progress: Progress = { last: -1, seen: new Set(), count: 0, cap: null };
  const coverage = new Coverage();
  for (;;) {
    const { reply, rows } = await askAfter(Math.max(0, progress.last - 1), source);
    coverage.add(reply, rows.length, rows[0]?.sequence ?? null);
    const fresh = sortRows(rows, (row) => row).filter((row) => !progress.seen.has(idOf(row)));
    checkPage(rows, fresh, progress, source);
    if (fresh.length === 0) {
      if (rows.some(({ sequence }) => sequence < progress.last)) checkOnlyPage(reply, rows.length, source);
      await checkEnd(rows, progress, source);
      coverage.endAt(reply);
      const { shown, endpoint } = source.address;
      for (const item of coverage.warnings(shown, endpoint.searchParams.has('execution'))) source.warn(item);
      return;
    }
    yield fresh.map(({ record }) => record);
    progress = advance(progress, rows, source.limits);
  }
}

/** A server that ignores `after` shows one page only. That is enough only if the page is the whole log. */
function checkOnlyPage(reply: LosslessObject, rows: number, { address, warn }: PageSource): void {
  const total = countIn(reply, 'record_count');
  const stuck = `The event log ${address.shown} ignores \`after\` and always serves the same ${rows} rows`;
  if (total !== null && total > rows) throw failure('LOG_INVALID', `${stuck}, out of ${total}.`, USE_EXPORT);
  if (saysMore(reply)) throw failure('LOG_INVALID', `${stuck}, although it has more.`, USE_EXPORT);
  if (rows !== DEFAULT_PAGE_ROWS) return;
  const detail = `${stuck}. That is a full page, so there may be more.`;
  if (total === null) throw failure('LOG_INVALID', detail, USE_EXPORT);
  warn(diagnostic('LOG_INCOMPLETE', detail, { hint: USE_EXPORT }));
}

async function askAfter(
  after: number,
  source: PageSource,
): Promise<{ reply: LosslessObject; rows: readonly Numbered[] }> {
  const exchange = await source.transport.get(pageUrl(source.address, after, source.limits.pageRows));
  const { reply, records } = readPage(exchange, { shown: source.address.shown, token: source.token });
  const rows = records.map((record) => {
    const sequence = isLosslessObject(record) ? sequenceOf(record) : null;
    if (sequence === null || sequence < 0) throw unreadable(source, 'served a row without a global_sequence');
    return { record, sequence, key: keyOf(record) };
  });
  return { reply, rows };
}

function checkPage(
  rows: readonly Numbered[],
  fresh: readonly Numbered[],
  { last }: Progress,
  source: PageSource,
): void {
  const isFull = rows.length >= source.limits.pageRows;
  if (isFull && isOfOneNumber(rows)) throw wholePage(rows, source);
  const early = fresh.find(({ sequence }) => sequence < last);
  if (early !== undefined)
    throw unreadable(source, `was asked for rows after ${last - 1} and served row ${early.sequence}`);
  if (isFull && fresh.length === 0)
    throw unreadable(source, `was asked for rows after ${last - 1} and repeated the previous page`);
}

/** A server may cap its pages. If all rows of the last page share one number, more of them may be cut off. */
async function checkEnd(rows: readonly Numbered[], { last, cap }: Progress, source: PageSource): Promise<void> {
  if (rows.length < 2 || !isOfOneNumber(rows)) return;
  // A full page of one number may hide more rows of that number.
  if (cap !== null && rows.length >= cap) throw wholePage(rows, source);
  const beyond = await askAfter(last, source);
  if (beyond.rows.some(({ sequence }) => sequence > last)) throw wholePage(rows, source);
}

function isOfOneNumber(rows: readonly Numbered[]): boolean {
  return rows.every(({ sequence }) => sequence === rows[0]?.sequence);
}

function advance(before: Progress, rows: readonly Numbered[], { pageRows }: EhdbLimits): Progress {
  const last = rows.reduce((most, { sequence }) => Math.max(most, sequence), before.last);
  const ids = rows.map(idOf);
  // The previous page was short although more rows existed, so the server caps its pages.
  const isCapped = before.count > 0 && before.count < pageRows;
  const cap = isCapped ? Math.max(before.cap ?? 0, before.count) : before.cap;
  return { last, seen: new Set(last === before.last ? [...before.seen, ...ids] : ids), count: rows.length, cap };
}

function idOf({ sequence, key }: Numbered): string {
  return `${sequence}:${key}`;
}

/** The row's ids, or its whole content if an id is missing. */
function keyOf(record: LosslessJson): string {
  const key = isLosslessObject(record) ? tierKey(record) : null;
  return key ?? JSON.stringify(record, (_, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value));
}

function wholePage(rows: readonly Numbered[], source: PageSource): Error {
  const number = rows[0]?.sequence ?? 0;
  return unreadable(source, `served a whole page of sequence number ${number}: later rows can't be reached`);
}

function unreadable({ address }: PageSource, what: string): Error {
  return failure('LOG_INVALID', `The event log ${address.shown} ${what}.`, USE_EXPORT);
}

/** The address of one page. */
function pageUrl({ endpoint }: EhdbAddress, after: number, limit: number): URL {
  const url = new URL(endpoint);
  url.searchParams.set('after', String(after));
  url.searchParams.set('limit', String(limit));
  return url;
}

/** Where a NoETL server serves its event log. */
export interface EhdbAddress {
  /** Without `after` and `limit`. */
  readonly endpoint: URL;
  /** For diagnostics: nothing secret is in it. */
  readonly shown: string;
}
