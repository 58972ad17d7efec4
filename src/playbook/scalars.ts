import type { Json } from '../core/value.ts';

const TRUE: ReadonlySet<string> = new Set(['true', '1', 'yes']);
const FALSE: ReadonlySet<string> = new Set(['false', '0', 'no']);

/** Booleans and the texts true/false/1/0/yes/no in any case; null for anything else. */
export function readBoolean(value: Json): boolean | null {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  const text = String(value).trim().toLowerCase();
  if (TRUE.has(text)) return true;
  return FALSE.has(text) ? false : null;
}

/** An empty `dry_run` is true, so that a slip never causes a write. */
export function readDryRun(value: Json): boolean | null {
  if (value === null || (typeof value === 'string' && value.trim() === '')) return true;
  return readBoolean(value);
}

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const LONGEST_MS = 24 * 3_600_000;

/** Reads seconds, or `500ms`, `30s`, `5m`, `1h`, as milliseconds. Null unless it is above 0 and at most a day. */
export function readDuration(value: Json): number | null {
  const match = /^(\d{1,9}(?:\.\d{1,3})?)\s*(ms|s|m|h)?$/.exec(String(value).trim());
  if (match === null || (typeof value !== 'string' && typeof value !== 'number')) return null;
  const milliseconds = Math.round(Number(match[1]) * (UNITS[match[2] ?? 's'] ?? 1000));
  return milliseconds > 0 && milliseconds <= LONGEST_MS ? milliseconds : null;
}

const TIME = /^(\d{4}-\d{2}-\d{2})(T\d{2}:\d{2}(?::\d{2}(?:\.\d{1,9})?)?(?:Z|[+-]\d{2}:\d{2}))?$/;

/** An ISO time, or a day, which stands for its end in UTC. Null also for 30 February, which `Date` takes for March. */
export function readTime(text: string): Date | null {
  const [, day = '', clock = 'T23:59:59.999Z'] = TIME.exec(text) ?? [];
  const time = new Date(day + clock);
  return day !== '' && !Number.isNaN(time.getTime()) && new Date(day).toISOString().startsWith(day) ? time : null;
}

/** One line of 1 to `limit` visible characters. ASCII is tested first, because Unicode classes are slow to compile. */
export function isOneLine(text: string, limit: number): boolean {
  if (/^[ -~]+$/.test(text)) return text.length <= limit;
  return text.length <= 2 * limit && [...text].length <= limit && /^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+$/u.test(text);
}
