import { type Diagnostic, type DiagnosticFields, diagnostic } from '../../core/diagnostics.ts';
import { integerOf, isLosslessObject, type LosslessJson, type LosslessObject } from '../rows/lossless-json.ts';
import { factIn } from './foreign-rows.ts';

/** The `action` of a reply from NoETL's event-log tier. */
const TIER_QUERY = 'ehdb.tier.query';
const REFUSALS = new Set<unknown>(['disabled', 'unavailable', 'guard_refused', 'invalid', 'rejected', 'error']);
/** Keys that tell a row from a reply. A row's `outcome` is not a refusal. */
const ROW_KEYS = ['urn', 'type', 'provider_fact', 'payload', 'global_sequence', 'execution_id'];

/** The rows of a list, a server's reply or `log show`. Null if the value is itself a row. Throws NotALog. */
export function wrappedRecords(value: LosslessJson): readonly LosslessJson[] | null {
  if (Array.isArray(value)) return value as readonly LosslessJson[];
  if (!isLosslessObject(value) || value['event_type'] !== undefined) return null;
  const isPlainlyNoRow = ROW_KEYS.every((key) => value[key] === undefined);
  if (isPlainlyNoRow && value['format_version'] !== undefined && value['command'] !== undefined)
    return shownRows(value);
  if (isPlainlyNoRow) requireUsableReply(value);
  const rows = recordsIn(value);
  if (rows !== null || value['action'] !== TIER_QUERY) return rows;
  if (value['outcome'] !== 'absent') throw new NotALog('the reply has no records');
  return [];
}

/** The rows in the JSON output of one of infra's commands. */
function shownRows({ command, rows }: LosslessObject): readonly LosslessJson[] {
  if (command === 'log show' && Array.isArray(rows)) return rows;
  throw new NotALog('it is the output of another command, or of a failed `log show`');
}

/** Throws NotALog for a refusal, and for a reply that should have a list of records and has none. */
function requireUsableReply(reply: LosslessObject): void {
  const { action, outcome } = reply;
  const isRefusal = action === TIER_QUERY ? !isAnswer(outcome) : REFUSALS.has(outcome);
  if (isRefusal) throw new NotALog(`the server refused: its outcome is ${String(outcome)}`);
  if (recordsIn(reply) !== null) return;
  if ('records' in reply || memberOf(reply, 'records') !== undefined) throw new NotALog('its records are no list');
  if (outcome === 'served' && factIn(reply).fact === null) throw new NotALog('the reply has no records');
}

/** The input is not a log at all, so --skip-invalid must not skip it. */
export class NotALog extends Error {}

/** `result.records`, or `records` of older servers. */
export function recordsIn(reply: LosslessObject): readonly LosslessJson[] | null {
  const records = memberOf(reply, 'records');
  return Array.isArray(records) ? (records as readonly LosslessJson[]) : null;
}

/** Whether a reply's outcome is an answer; every other one is a refusal. */
export function isAnswer(outcome: LosslessJson | undefined): boolean {
  return outcome === 'served' || outcome === 'absent';
}

/** A member of a reply, at its top or under `result`. */
function memberOf(reply: LosslessObject, key: string): LosslessJson | undefined {
  const { result } = reply;
  return reply[key] ?? (isLosslessObject(result) ? result[key] : undefined);
}

export function countIn(reply: LosslessObject, key: 'record_count' | 'returned'): number | null {
  const count = integerOf(memberOf(reply, key));
  return count === null ? null : Number(count);
}

const MORE_FLAGS = ['has_more', 'hasMore', 'has_next', 'more', 'truncated', 'is_truncated'];
const CURSORS = ['next', 'next_after', 'next_cursor', 'nextCursor', 'next_page_token', 'nextPageToken'];

/** Whether a reply says that more rows follow. Null if it has no such flag. */
export function saysMore(reply: LosslessObject): boolean | null {
  const flags = MORE_FLAGS.map((key) => memberOf(reply, key)).filter((value) => typeof value === 'boolean');
  return flags.length === 0 ? null : flags.includes(true);
}

/** A last page may have a cursor too, so a cursor counts only where the reply states no total. */
function pointsToMore(reply: LosslessObject): boolean {
  return countIn(reply, 'record_count') === null && CURSORS.some((key) => Boolean(memberOf(reply, key)));
}

/** Collects signs of missing rows from the pages of a NoETL server, live or saved. */
export class Coverage {
  /** Row counts by the page's first sequence number, so that a repeated page counts once. */
  readonly #pages = new Map<number | null, number>();
  #expected = 0;
  #first: number | null = null;
  #isLocal = false;
  /** The page furthest into the log. A page without sequence numbers counts as following the earlier ones. */
  #last = { first: 0, hasMore: false };

  add(reply: LosslessObject, rows: number, first: number | null): void {
    const source = reply['tier_query_source'];
    this.#isLocal ||= source === 'local' || source === 'downgraded_local';
    this.#expected = Math.max(this.#expected, countIn(reply, 'record_count') ?? 0, countIn(reply, 'returned') ?? 0);
    this.#pages.set(first, Math.max(rows, this.#pages.get(first) ?? 0));
    if (first !== null) this.#first = Math.min(first, this.#first ?? first);
    const start = first ?? this.#last.first;
    if (start >= this.#last.first)
      this.#last = { first: start, hasMore: saysMore(reply) ?? (rows > 0 && pointsToMore(reply)) };
  }

  /** The server was asked for rows past its last page and had none, whatever that page's cursor suggests. */
  endAt(reply: LosslessObject): void {
    this.#last.hasMore = saysMore(reply) === true;
  }

  /** Such as "100 of 250 rows". Null if the server mentions no rows beyond these pages. */
  get shortfall(): string | null {
    const rows = [...this.#pages.values()].reduce((sum, count) => sum + count, 0);
    if (rows < this.#expected) return `${rows} of ${this.#expected} rows`;
    return this.#last.hasMore ? 'the first rows' : null;
  }

  /** `isFiltered`: the caller asked for a part of the log, so other rows are expected to be missing. */
  warnings(log: string, isFiltered = false): readonly Diagnostic[] {
    const found: Diagnostic[] = [];
    const warn = (what: string, fields: DiagnosticFields = {}) =>
      found.push(diagnostic('LOG_INCOMPLETE', `${log} ${what}.`, { hint: USE_EXPORT, ...fields }));
    if (this.#isLocal)
      warn('comes from the local store of one worker. If there are several workers, it is only a fragment of the log');
    if (isFiltered) return found;
    if ((this.#first ?? 1) > 1)
      warn(`starts at row ${this.#first}: the oldest rows are missing`, { hint: ADD_OLDER_ROWS });
    else if (this.shortfall !== null) warn(`served only ${this.shortfall}`, { unread: { hidesFacts: true } });
    return found;
  }
}

const ADD_OLDER_ROWS = 'add an export of the older rows with --read-eventlog FILE';
export const USE_EXPORT = "read a complete export instead, such as the file that NoETL's --facts-out writes";
