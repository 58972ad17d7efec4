import { isJsonObject, type Json, mapMembers } from '../../../../core/values/value.ts';

// Cloud DNS reads a TXT value as a zone file does: without quotes, each word is a string of its own, and a reader
// joins the strings without blanks.

const QUOTED = /"((?:[^"\\]|\\.)*)"/gs;
const LONGEST_STRING = 255;

function isQuoted(text: string): boolean {
  return text.trim() !== '' && text.replace(QUOTED, '').trim() === '';
}

/** A quoted value stays as it is. Any other is the text that readers get, in strings of at most 255 bytes. */
function quote(text: string): string {
  if (isQuoted(text)) return text;
  const strings = [''];
  for (const character of text) {
    const last = strings.pop() ?? '';
    strings.push(...(Buffer.byteLength(last + character) > LONGEST_STRING ? [last, character] : [last + character]));
  }
  return strings
    .map((one) => `"${one.replace(/["\\]/g, '\\$&').replace(/[^ -~\x80-\u{10ffff}]/gu, byteEscape)}"`)
    .join(' ');
}

function byteEscape(character: string): string {
  return `\\${String(character.charCodeAt(0)).padStart(3, '0')}`;
}

/** One character for each byte, so that `\195\169` equals `é`. */
function bytesOf(text: string): string {
  return Buffer.from(text).toString('latin1');
}

function stringsOf(quoted: string): string[] {
  const unescaped = (_: string, code: string) => (code.length === 3 ? String.fromCharCode(Number(code)) : code);
  return [...bytesOf(quoted).matchAll(QUOTED)].map(([, inner = '']) => inner.replace(/\\(\d{3}|.)/gs, unescaped));
}

/** Whether Cloud DNS's response has the declared strings, or joins to the declared string. */
export function isSameTxt(declared: Json, live: Json | undefined): boolean {
  if (typeof declared !== 'string' || typeof live !== 'string' || !isQuoted(live)) return false;
  if (!isQuoted(declared)) return stringsOf(live).join('') === bytesOf(declared);
  return JSON.stringify(stringsOf(live)) === JSON.stringify(stringsOf(declared));
}

/** Quotes the values of the TXT and SPF records anywhere in a request's body. */
export function withQuotedTxt(value: Json, isTxt = false): Json {
  if (Array.isArray(value)) return value.map((item) => withQuotedTxt(item, isTxt));
  if (!isJsonObject(value)) return value;
  const isInTxt = isTxt || /^(TXT|SPF)$/i.test(String(value['type']));
  return mapMembers(value, (item, key) =>
    isInTxt && key === 'rrdatas' && Array.isArray(item)
      ? item.map((one) => quote(String(one)))
      : withQuotedTxt(item, isInTxt),
  );
}
