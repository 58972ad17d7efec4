import { diagnostic, failure } from '../../core/diagnostics.ts';
import { HttpClient } from '../../http/client.ts';
import type { Warn } from '../history.ts';
import { isLosslessObject, type LosslessJson, type LosslessObject, sequenceOf } from '../rows/lossless-json.ts';
import { sortRows } from '../rows/row-order.ts';
import { readPage } from './ehdb-reply.ts';
import { type EhdbServer, getPage } from './ehdb-transport.ts';
import { tierKey } from './foreign-rows.ts';
import { Coverage, countIn, saysMore, USE_EXPORT } from './replies.ts';

/** The size of a page when the server ignores `limit`. */
const DEFAULT_PAGE_ROWS = 100;

interface Progress {
  /** The highest sequence number; -1 before the first row. */
  readonly last: number;
  /** The rows that may come again: those of the last page, and all with the highest number. */
  readonly seen: ReadonlySet<string>;
  /** The number of rows on the last page. */
  readonly count: number;
  /** The server's page size, once it is known to be smaller than the requested one. */
  readonly cap: number | null;
}

interface ServedRow {
  readonly record: LosslessJson;
  readonly sequence: number;
  /** Unique in the whole log. */
  readonly key: string;
}

/**
 * Yields the log's rows page by page, in order and without duplicates. Two shards can share a sequence number at a
 * page's edge, so pages overlap by one number. Throws DiagnosticError if the server refuses or can't be paged.
 */
export async function* eachPage(server: EhdbServer, warn: Warn): AsyncGenerator<readonly ServedRow[]> {
  const { endpoint, limits } = server;
  await using http = new HttpClient(server.limits, server.proxy ?? null);
  const askAfter = async (after: number) => {
    const { reply, records } = readPage(await getPage(server, http, after), server);
    return { reply, rows: records.map((record) => servedRow(record, server)) };
  };
  let progress: Progress = { last: -1, seen: new Set(), count: 0, cap: null };
  const coverage = new Coverage();
  for (;;) {
    const { last, seen, cap } = progress;
    const { reply, rows } = await askAfter(Math.max(0, last - 1));
    coverage.add(reply, rows.length, rows[0]?.sequence ?? null);
    const fresh = sortRows(rows, (row) => row).filter(({ key }) => !seen.has(key));
    checkPage(rows, fresh, last, server);
    if (fresh.length > 0) {
      yield fresh;
      progress = advance(progress, rows, limits.pageRows);
      continue;
    }
    if (rows.some(({ sequence }) => sequence < last)) checkOnlyPage(reply, rows.length, server, warn);
    // A server may cap its pages. If all rows of the last page share one number, more of them may be cut off.
    if (rows.length > 1 && isOfOneNumber(rows)) {
      if (cap !== null && rows.length >= cap) throw stuckAt(rows, server);
      if ((await askAfter(last)).rows.some(({ sequence }) => sequence > last)) throw stuckAt(rows, server);
    }
    coverage.endAt(reply);
    for (const item of coverage.warnings(endpoint.href, endpoint.searchParams.has('execution'))) warn(item);
    return;
  }
}

/** A row is identified by its ids, or by its whole content if an id is missing. */
function servedRow(record: LosslessJson, server: EhdbServer): ServedRow {
  const sequence = sequenceOf(record) ?? -1;
  if (!isLosslessObject(record) || sequence < 0) throw unpageable(server, 'served a row without a global_sequence');
  const key =
    tierKey(record) ?? JSON.stringify(record, (_, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value));
  return { record, sequence, key: `${sequence}:${key}` };
}

function checkPage(rows: readonly ServedRow[], fresh: readonly ServedRow[], last: number, server: EhdbServer): void {
  const isFull = rows.length >= server.limits.pageRows;
  if (isFull && isOfOneNumber(rows)) throw stuckAt(rows, server);
  const asked = `was asked for rows after ${last - 1}`;
  const early = fresh.find(({ sequence }) => sequence < last);
  if (early !== undefined) throw unpageable(server, `${asked} and served row ${early.sequence}`);
  if (isFull && fresh.length === 0) throw unpageable(server, `${asked} and repeated the previous page`);
}

/** A server that ignores `after` shows one page only. That is enough only if the page is the whole log. */
function checkOnlyPage(reply: LosslessObject, rows: number, { endpoint }: EhdbServer, warn: Warn): void {
  const total = countIn(reply, 'record_count');
  const stuck = `The event log ${endpoint} ignores \`after\` and always serves the same ${rows} rows`;
  if (total !== null && total > rows) throw failure('LOG_INVALID', `${stuck}, out of ${total}.`, USE_EXPORT);
  if (saysMore(reply)) throw failure('LOG_INVALID', `${stuck}, although it has more.`, USE_EXPORT);
  if (rows !== DEFAULT_PAGE_ROWS) return;
  const detail = `${stuck}. That is a full page, so there may be more.`;
  if (total === null) throw failure('LOG_INVALID', detail, USE_EXPORT);
  warn(diagnostic('LOG_INCOMPLETE', detail, { hint: USE_EXPORT }));
}

function isOfOneNumber(rows: readonly ServedRow[]): boolean {
  return rows.every(({ sequence }) => sequence === rows[0]?.sequence);
}

function advance(before: Progress, rows: readonly ServedRow[], pageRows: number): Progress {
  const last = rows.reduce((most, { sequence }) => Math.max(most, sequence), before.last);
  const ids = rows.map(({ key }) => key);
  // The previous page was short although more rows existed, so the server caps its pages.
  const isCapped = before.count > 0 && before.count < pageRows;
  const cap = isCapped ? Math.max(before.cap ?? 0, before.count) : before.cap;
  return { last, seen: new Set(last === before.last ? [...before.seen, ...ids] : ids), count: rows.length, cap };
}

function stuckAt([row]: readonly ServedRow[], server: EhdbServer): Error {
  return unpageable(server, `served a whole page of sequence number ${row?.sequence}: later rows can't be reached`);
}

function unpageable({ endpoint }: EhdbServer, what: string): Error {
  return failure('LOG_INVALID', `The event log ${endpoint} ${what}.`, USE_EXPORT);
}
