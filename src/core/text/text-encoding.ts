import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { orNull } from '../values/value.ts';

export const NOT_TEXT = 'is not UTF-8 text';

/** UTF-8, unless a byte order mark says UTF-16, as in what PowerShell's `>` writes. */
export const encodingOf = (bytes: Uint8Array) => getBOMEncoding(bytes) ?? 'utf-8';

/** The text of a file. Null if it has an invalid byte, or a zero, which no text has. */
export function decodeText(bytes: Uint8Array): string | null {
  const text = orNull(() => decode(bytes, { fatal: true }));
  return text?.includes('\0') ? null : text;
}

/** For a file that is only searched, and that another program reads. An invalid byte becomes U+FFFD. */
export function searchableText(bytes: Uint8Array): string {
  return decode(bytes, { fatal: false });
}

/** A lone carriage return becomes `\n`, because YAML 1.2 reads it as a line break. */
function decode(bytes: Uint8Array, options: { fatal: boolean }): string {
  // The decoder drops one mark. A file that was converted with its mark may have a second.
  return new TextDecoder(encodingOf(bytes), options)
    .decode(bytes)
    .replace(/^\uFEFF/, '')
    .replace(/\r(?!\n)/g, '\n');
}
