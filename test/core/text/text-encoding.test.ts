import { describe, expect, it } from 'vitest';
import { decodeText, searchableText } from '../../../src/core/text/text-encoding.ts';

const TEXT = 'name: Übung №1 👍\nnext: 犁\n';

function utf16(text: string, mark = '\uFEFF'): Buffer {
  return Buffer.from(mark + text, 'utf16le');
}

describe('a text file is read', () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
    ['UTF-8 with two marks', Buffer.from(`\uFEFF\uFEFF${TEXT}`)],
    ['UTF-16, as PowerShell writes it', utf16(TEXT)],
    ['UTF-16 with the other byte order', utf16(TEXT).swap16()],
    ['line ends of an old Mac', Buffer.from(TEXT.replaceAll('\n', '\r'))],
  ])('in %s', (_name, bytes) => {
    expect(decodeText(bytes)).toBe(TEXT);
  });

  it('with Windows line endings preserved', () => {
    expect(decodeText(Buffer.from('a: 1\r\nb: 2\r\n'))).toBe('a: 1\r\nb: 2\r\n');
  });
});

it.each([
  ['Latin-1', Buffer.from('a: 1\nb: Übung\n', 'latin1')],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
  ['half a UTF-16 file', utf16(TEXT).subarray(0, 21)],
  ['UTF-16 without a mark', utf16('a: 1\n', '')],
  ['UTF-16 with the other byte order and no mark', utf16('a: 1\n', '').swap16()],
  ['binary data', Buffer.from([0x50, 0x4b, 3, 4, 0, 0])],
])('%s is no text', (_name, bytes) => {
  expect(decodeText(bytes)).toBeNull();
});

it('a file that is only searched shows its ASCII in any code page', () => {
  expect(searchableText(Buffer.from('# Übung\nkey.json\n', 'latin1'))).toContain('\nkey.json\n');
  expect(searchableText(utf16(TEXT))).toBe(TEXT);
});
