import { isJsonObject, type Json } from '../values/value.ts';

const BARE = /^[A-Za-z][\w./:@-]*$/;
/** Brackets show the ends of a text as well as quotes do. */
const IN_BRACKETS = /^\(.*\)$/;
const SCALAR_WORDS: ReadonlySet<string> = new Set(['true', 'false', 'null', 'yes', 'no']);

/**
 * Formats a value on one line, without shortening it: plain words bare, other strings in quotes, and lists and maps
 * inline. The result is not yet escaped for output.
 */
export function inlineValue(value: Json): string {
  return remarkedValue(value, () => '');
}

/** Like `inlineValue`. `after` gives the remark that follows a whole key, string or number. */
export function remarkedValue(value: Json, after: (plain: string) => string): string {
  if (typeof value === 'string') return stringText(value) + after(value);
  if (Array.isArray(value)) return `[${value.map((item: Json) => remarkedValue(item, after)).join(', ')}]`;
  if (!isJsonObject(value)) return JSON.stringify(value) + after(String(value));
  const members = Object.entries(value).map(([key, item]) => `${key}${after(key)}: ${remarkedValue(item, after)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** Whether the value is a text of several lines, such as a script. */
export function isLongText(value: Json): boolean {
  return typeof value === 'string' && value.trimEnd().includes('\n');
}

function stringText(value: string): string {
  if (IN_BRACKETS.test(value)) return value;
  if (BARE.test(value) && !SCALAR_WORDS.has(value)) return value;
  return `"${value.replace(/["\\]/g, '\\$&')}"`;
}
