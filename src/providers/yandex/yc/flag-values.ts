// One encoder for each type of flag in yc's reference. A flag of the type `string` takes its argument as it is.
import { refusedCharacter } from '../../../core/text/characters.ts';
import type { Words } from '../kind-types.ts';

type Pair = readonly [key: string, value: unknown];

/** Repeats a flag for each item. */
export function repeated<T>(flag: string, items: readonly T[], argumentOf: (item: T) => string): Words {
  return items.flatMap((item) => [flag, argumentOf(item)]);
}

/** `value[,value]`, which pflag reads as one record of CSV. */
export function listArgument(items: readonly unknown[]): string {
  // An empty argument is an empty list.
  if (items.length === 1 && items[0] === '') return '""';
  return items
    .map(String)
    .map((item) => (/[,"\r\n]/.test(item) ? `"${item.replaceAll('"', '""')}"` : item))
    .join(',');
}

/**
 * `stringToString`. pflag reads CSV only from an argument with several "=", and trims the quotes off any other. So a
 * single pair with a quote is sent twice.
 */
export function mapArgument(pairs: readonly Pair[]): string {
  const items = pairs.map(([key, value]) => `${key}=${value}`).sort();
  return listArgument(items.length === 1 && items[0]?.includes('"') ? [...items, ...items] : items);
}

/** For the items of a list and the values of a map. No argument can have NUL, and Go's CSV turns CRLF into LF. */
export function quotableRule(text: string): string | null {
  return /\0|\r\n|\p{Cs}/u.test(text)
    ? "yc can't take a value with NUL, a Windows line end (CRLF) or half of a surrogate pair."
    : null;
}

/** `key=value[,key=value...]`. No quoting is documented for this type, so each value must obey `pairRule`. */
export function pairsArgument(pairs: readonly Pair[]): string {
  return pairs.map(([key, value]) => `${key}=${value}`).join(',');
}

export function pairRule(text: string): string | null {
  return unquotable(text, /[^,"\p{Cc}\p{Cs}]/u, 'commas or double quotes');
}

/**
 * `PROPERTY=VALUE[,PROPERTY=VALUE...]`, with a list in brackets. Properties without a value are left out. No quoting is
 * documented for this type either, so each value must obey `propertyRule`.
 */
export function properties(values: Readonly<Record<string, unknown>>): string {
  const given = Object.entries(values).filter(([, value]) => value !== undefined && value !== '');
  return pairsArgument(given.map(([key, value]) => [key, Array.isArray(value) ? `[${value.join(',')}]` : value]));
}

export function propertyRule(text: string): string | null {
  return unquotable(text, /[^,"'[\]{}\p{Cc}\p{Cs}]/u, 'commas, quotes, brackets or braces');
}

/** Whether the text has a sign that `properties` would not pass on as text. */
export function hasPropertySyntax(text: string): boolean {
  return /[,"'[\]{}]/.test(text);
}

function unquotable(text: string, allowed: RegExp, signs: string): string | null {
  const refused = refusedCharacter(text, allowed);
  return refused === '' ? null : `yc has no quoting for this value, so it can't have ${signs}.${refused}`;
}
