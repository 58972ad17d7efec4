// The cron expressions of Yandex's timers and snapshot schedules, which are not those of Unix.
import { quoted } from './formats.ts';

interface CronField {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The names of the cron field's values, from `min` on. */
  readonly words?: readonly string[];
  /** The special forms that only this cron field takes. The first group, if it matches, is a value. */
  readonly special?: RegExp;
}

const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];
const DAYS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];

const FIELDS: readonly CronField[] = [
  { name: 'minutes', min: 0, max: 59 },
  { name: 'hours', min: 0, max: 23 },
  { name: 'day of month', min: 1, max: 31, special: /^(?:\?|L(?:-\d\d?)?W?|(\d+)W)$/ },
  { name: 'month', min: 1, max: 12, words: MONTHS },
  { name: 'day of week', min: 1, max: 7, words: DAYS, special: /^(?:\?|L|(\w+)(?:L|#[1-5]))$/ },
  { name: 'year', min: 1970, max: 2099 },
];

/** All values, one, or a range; each with or without a step. */
const RANGE = /^(?:\*|(\w+)(?:-(\w+))?|(?=\/))(?:\/0*[1-9]\d*)?$/;

export function cronRule(text: string): string | null {
  const parts = text.split(' ');
  if (text.length > 100 || !/^[\w*?,/#-]+( [\w*?,/#-]+){4,5}$/.test(text))
    return `${quoted(text)} is not a cron expression: minutes, hours, day of month, month, day of week, and maybe year.`;
  const wrong = wrongTerm(parts, FIELDS);
  if (wrong !== null) return wrong;
  const hasOneOpenDay = [parts[2], parts[4]].filter((day) => day === '?').length === 1;
  return hasOneOpenDay ? null : 'Either the day of month or the day of week must be "?", as in "0 3 ? * * *".';
}

const WEEK = [...DAYS.slice(1), 'SUN'];

/** Unlike a timer's, a schedule's week starts on Monday. */
const SCHEDULE_FIELDS: readonly CronField[] = [
  ...FIELDS.slice(0, 2),
  { name: 'day of month', min: 1, max: 31, special: /^\?$/ },
  { name: 'month', min: 1, max: 12, words: MONTHS },
  { name: 'day of week', min: 1, max: 7, words: WEEK, special: /^\?$/ },
];

const SHORTHANDS: ReadonlyMap<string, string> = new Map([
  ['@hourly', '0 * * * *'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@weekly', '0 0 * * SUN'],
  ['@monthly', '0 0 1 * *'],
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
]);

/** Yandex's manual demands a "?" in one field for days, but its own examples have none. */
export function scheduleCronRule(text: string): string | null {
  if (SHORTHANDS.has(text)) return null;
  if (text.length <= 256 && /^(?!-)[\w*?,/-]+( [\w*?,/-]+){4}$/.test(text))
    return wrongTerm(text.split(' '), SCHEDULE_FIELDS);
  return `${quoted(text)} is not a schedule's cron expression. Write minutes, hours, day of month, month and day of week, as in "0 2 ? * *", or a word such as "@daily".`;
}

/** No document says whether the cloud returns an expression as it was sent. */
export function isSameSchedule(one: string, other: string): boolean {
  const plain = (text: string) =>
    (SHORTHANDS.get(text) ?? text)
      .toUpperCase()
      .replaceAll('?', '*')
      .replace(/\b0+(?=\d)/g, '')
      .replace(/[A-Z]+/g, (name) => String(MONTHS.indexOf(name) + 1 || WEEK.indexOf(name) + 1 || name));
  return plain(one) === plain(other);
}

function wrongTerm(parts: readonly string[], fields: readonly CronField[]): string | null {
  for (const [at, field] of fields.entries()) {
    const wrong = parts[at]?.split(',').find((term) => !isTerm(term.toUpperCase(), field));
    if (wrong !== undefined)
      return `${quoted(wrong)} is not valid for the ${field.name} of a cron expression, whose values are ${field.min} to ${field.max}.`;
  }
  return null;
}

function isTerm(term: string, { min, max, words = [], special }: CronField): boolean {
  const isValue = (value: string | undefined) =>
    value === undefined ||
    words.includes(value) ||
    (/^\d+$/.test(value) && Number(value) >= min && Number(value) <= max);
  return (special?.exec(term) ?? RANGE.exec(term))?.slice(1).every(isValue) ?? false;
}
