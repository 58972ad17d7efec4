// The forms of values that Google's API descriptions give only as strings.

import { didYouMean } from '../../../../core/text/did-you-mean.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { formatAddress, parseAddress, parseCidr } from '../../../../core/values/cidr.ts';
import { once, textAt, type ValueObject } from '../../../../core/values/value.ts';
import type { SharedForm } from '../../tables/limits.ts';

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
  const city = `/${lastId(text).replaceAll(' ', '_')}`.toLowerCase();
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

/** A label of a system, such as `run.googleapis.com/startupProbeType`, has its own rules. */
const SYSTEM_LABEL = /(?:google(?:apis)?\.com|knative\.dev)\//;
/** Letters of other scripts are taken too. */
const NOT_IN_LABEL = /\p{Lu}|[^a-z\d_\-\P{ASCII}]/gu;

export function labelSlip(key: string, value: string): Slip | null {
  const fits = (text: string) => text.search(NOT_IN_LABEL) < 0 && [...text].length <= 63;
  const isKeyRight = fits(key) && /^\p{L}/u.test(key);
  if (SYSTEM_LABEL.test(key) || (isKeyRight && fits(value))) return null;
  const meant = (isKeyRight ? value : key).toLowerCase().replace(NOT_IN_LABEL, '-');
  const isMended = fits(meant) && (isKeyRight || /^\p{L}/u.test(meant));
  const rule = 'at most 63 lower-case letters, digits, hyphens and underscores';
  return {
    detail: isKeyRight ? `A label's value has ${rule}.` : `A label's key has ${rule}, and starts with a letter.`,
    hint: isMended ? `write "${meant}"` : `choose another ${isKeyRight ? 'value' : 'key'}`,
  };
}

/** Such fields may also take a word, a link or a size such as `/20`. Those are not judged. */
const LIKE_ADDRESS = /^(?:\d+\.[\d./, ]*|[\da-f]*:[\da-f:.]*(?:\/\d*)?)$/i;

const RANGE: ValueForm = (text) =>
  !LIKE_ADDRESS.test(text) || (parseCidr(text) ?? parseAddress(text)) !== null
    ? null
    : { detail: 'That is no IP address or range.', hint: 'write one range, such as 10.0.0.0/24' };

const BLOCK: ValueForm = (text) => {
  const range = parseCidr(text);
  if (range === null) return RANGE(text);
  if (parseAddress(text.replace(/\/.*/, ''))?.first === range.first) return null;
  const hint = `did you mean "${formatAddress(range.first, range.bits)}/${range.prefix}"?`;
  return { detail: 'A range starts at the first address of its block.', hint };
};

const HOST_LABEL: ValueForm = (text) =>
  /^[a-z]([-a-z\d]*[a-z\d])?$/.test(text)
    ? null
    : {
        detail: 'Google takes lower-case letters, digits and hyphens, with a letter first and no hyphen last.',
        hint: 'choose another name',
      };

/** Cloud DNS also takes a wildcard, escapes, and the `/` of a classless reverse zone. */
const DNS_NAME: ValueForm = (text) => {
  const parts = text.replace(/\.$/, '').split('.');
  const isRight = text.length <= 254 && parts.every((part) => /^[^\s:@,]{1,63}$/.test(part));
  if (isRight || text === '.' || text.includes('\\')) return null;
  return { detail: 'That is no DNS name.', hint: 'write parts of 1 to 63 characters, such as www.acme.example.' };
};

const withHost = (numbers: number) => (text: string) => {
  const words = text.trim().split(/\s+/);
  const host = words.pop() ?? '';
  return words.length === numbers && words.every((word) => /^\d+$/.test(word)) && DNS_NAME(host) === null;
};

/** By a record's type: the test of one value, and an example. */
const RECORD_DATA: Readonly<Record<string, readonly [(text: string) => boolean, string]>> = {
  A: [(text) => parseAddress(text)?.bits === 32, '192.0.2.1'],
  AAAA: [(text) => parseAddress(text)?.bits === 128, '2001:db8::1'],
  CAA: [(text) => /^\d+\s+\w+\s+\S/.test(text), '0 issue "pki.goog"'],
  CNAME: [withHost(0), 'www.acme.example.'],
  MX: [withHost(1), '10 mail.acme.example.'],
  NS: [withHost(0), 'ns1.acme.example.'],
  PTR: [withHost(0), 'www.acme.example.'],
  SRV: [withHost(3), '10 5 5060 sip.acme.example.'],
};

function recordSlip(text: string, around: readonly ValueObject[]): Slip | null {
  const record = around.findLast((one) => 'type' in one) ?? around[0] ?? {};
  const type = textAt(record, 'type') || lastId(textAt(record, 'name'));
  const [fits, example] = (Object.hasOwn(RECORD_DATA, type) && RECORD_DATA[type]) || [];
  if (fits === undefined || fits(text)) return null;
  return { detail: `That is no value of a record of the type ${type}.`, hint: `write a value such as ${example}` };
}

/** The forms of texts that many kinds share. `around` has the objects around the text, the outermost first. */
export const SHARED_FORMS: Readonly<
  Record<Exclude<SharedForm, 'labels'>, (text: string, around: readonly ValueObject[]) => Slip | null>
> = { range: RANGE, block: BLOCK, hostLabel: HOST_LABEL, dnsName: DNS_NAME, recordData: recordSlip };
