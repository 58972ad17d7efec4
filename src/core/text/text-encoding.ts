export type DecodedText =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'undecodable'; readonly problem: string; readonly hint: string | null };

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

const SAVE_AS_UTF8 = 'save it as UTF-8';
/** The hint for a file that is not UTF-8. It names the encodings that Windows editors and spreadsheets use. */
const CONVERT = `${SAVE_AS_UTF8}, or convert it: iconv -f WINDOWS-1252 -t UTF-8 (Cyrillic: -f WINDOWS-1251)`;

/**
 * Decodes a text file in UTF-8, or in UTF-16 as PowerShell's `>` writes it, with or without a byte order mark. In the
 * result, every line break is `\n` or `\r\n`.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  if (startsWith(bytes, [0xff, 0xfe, 0, 0]) || startsWith(bytes, [0, 0, 0xfe, 0xff]))
    return { kind: 'undecodable', problem: 'is UTF-32 text', hint: SAVE_AS_UTF8 };
  const encoding = encodingOf(bytes);
  if (encoding === 'utf-8' && bytes.includes(0))
    return { kind: 'undecodable', problem: 'is binary, not text', hint: null };
  try {
    return { kind: 'text', text: plainText(new TextDecoder(encoding, { fatal: true }).decode(bytes)) };
  } catch {
    if (encoding !== 'utf-8') return { kind: 'undecodable', problem: 'is truncated UTF-16 text', hint: SAVE_AS_UTF8 };
    return { kind: 'undecodable', problem: `is not UTF-8 text (line ${firstBadLine(bytes)})`, hint: CONVERT };
  }
}

function startsWith(bytes: Uint8Array, mark: readonly number[]): boolean {
  return mark.every((byte, index) => bytes[index] === byte);
}

export function encodingOf(bytes: Uint8Array): Encoding {
  if (startsWith(bytes, [0xff, 0xfe])) return 'utf-16le';
  if (startsWith(bytes, [0xfe, 0xff])) return 'utf-16be';
  // Without a byte order mark, rely on the first character being ASCII: in UTF-16, one of its bytes is zero.
  const [first = 0, second = 0] = bytes;
  if (bytes.length % 2 === 1 || (first !== 0 && second !== 0)) return 'utf-8';
  if (isAscii(first)) return 'utf-16le';
  return isAscii(second) ? 'utf-16be' : 'utf-8';
}

function isAscii(byte: number): boolean {
  return byte === 0x09 || byte === 0x0a || byte === 0x0d || (byte >= 0x20 && byte < 0x7f);
}

function firstBadLine(bytes: Uint8Array): number {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let line = 1;
  for (let start = 0; start < bytes.length; line += 1) {
    const newline = bytes.indexOf(0x0a, start);
    const end = newline === -1 ? bytes.length : newline + 1;
    try {
      decoder.decode(bytes.subarray(start, end));
    } catch {
      return line;
    }
    start = end;
  }
  return line;
}

/**
 * Removes a byte order mark, and turns each lone carriage return into `\n`, because YAML 1.2 reads it as a line break.
 */
function plainText(text: string): string {
  const unmarked = text.startsWith('\uFEFF') ? text.slice(1) : text;
  return unmarked.includes('\r') ? unmarked.replace(/\r(?!\n)/g, '\n') : unmarked;
}
