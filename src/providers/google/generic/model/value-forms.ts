// The forms of values that Google's API descriptions give only as strings.
import { didYouMean } from '../../../../core/text/nearest.ts';
import { once } from '../../../../core/values/value.ts';

/** A value that was probably meant otherwise. `detail` names no field, so that steps with the same slip share it. */
export interface Slip {
  readonly detail: string;
  readonly hint: string;
}

/** Null if the value has the form, or if we can't tell. */
export type ValueForm = (text: string) => Slip | null;

export const TIME_ZONE: ValueForm = once((text) => {
  const names = Intl.supportedValuesOf('timeZone');
  if ([...names, 'UTC', 'Etc/UTC'].includes(text) || isOtherName(text)) return null;
  const city = `/${text.replace(/.*\//, '').replaceAll(' ', '_')}`.toLowerCase();
  const hint = didYouMean(names.find((name) => name.toLowerCase().endsWith(city)) ?? text, names);
  return {
    detail: `${JSON.stringify(text)} is not a time zone of the tz database.`,
    hint: hint ?? 'write a name such as Europe/Berlin or Etc/UTC',
  };
});

/** The list has one name for each zone. A formatter knows them all, but the first one is slow to make. */
function isOtherName(timeZone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

const CRON_FIELDS = [
  ['minute', 0, 59],
  ['hour', 0, 23],
  ['day of the month', 1, 31],
  ['month', 1, 12],
  ['day of the week', 0, 7],
] as const;

/** Some services also take a schedule in words, such as `every 5 minutes` or `1 of month 09:00`. That is not checked. */
export const CRON: ValueForm = once((text) => {
  const [start = '', zone] = /^\s*(?:(?:CRON_)?TZ=(\S+))?\s*/.exec(text) ?? [];
  const fields = text.slice(start.length).trimEnd().split(/\s+/);
  if (!fields.slice(0, 2).every((field) => /^[\d*?,/-]+$/.test(field))) return null;
  const line = `The cron line ${JSON.stringify(text)}`;
  const hint = `write five fields: ${CRON_FIELDS.map(([name]) => name).join(', ')}`;
  if (fields.length !== CRON_FIELDS.length)
    return { detail: `${line} has ${fields.length} field${fields.length === 1 ? '' : 's'}.`, hint };
  for (const [index, [name, least, most]] of CRON_FIELDS.entries()) {
    // A number after a slash is an interval.
    const numbers = fields[index]?.match(/(?<![/\d])\d+/g) ?? [];
    const wrong = numbers.map(Number).find((number) => number < least || number > most);
    if (wrong !== undefined) return { detail: `${line} has ${wrong} as its ${name}, not ${least} to ${most}.`, hint };
  }
  return zone === undefined ? null : TIME_ZONE(zone);
});

/** As in Kubernetes. A number without a unit counts bytes, so a small one lacks its unit. */
export const MEMORY: ValueForm = (text) => {
  if (/^(\d*\.?\d+(k|Ki|[MGT]i?|[eE]\d+)|\d{7,})$/.test(text)) return null;
  const [, amount, unit] = /^(\d*\.?\d+) ?([kmgt])i?b?$/i.exec(text) ?? [];
  return {
    detail: `${JSON.stringify(text)} is not an amount of memory with a unit such as Mi or Gi.`,
    hint: unit === undefined ? 'write an amount such as 512Mi' : `did you mean "${amount}${unit.toUpperCase()}i"?`,
  };
};

export const PROCESSORS: ValueForm = (text) =>
  /^\d*\.?\d+m?$/.test(text)
    ? null
    : { detail: `${JSON.stringify(text)} is not a number of processors.`, hint: 'write a number such as 2, or 500m' };
