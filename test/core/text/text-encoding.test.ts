import { describe, expect, it } from 'vitest';
import { decodeText } from '../../../src/core/text/text-encoding.ts';

const TEXT = 'name: Übung №1 👍\nnext: 犁\n';

function utf16(text: string, mark = '\uFEFF'): Buffer {
  return Buffer.from(mark + text, 'utf16le');
}

describe('a text file is read', () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
    ['UTF-16, as PowerShell writes it', utf16(TEXT)],
    ['UTF-16 with the other byte order', utf16(TEXT).swap16()],
    ['UTF-16 without a mark', utf16(TEXT, '')],
    ['UTF-16 with the other byte order and no mark', utf16(TEXT, '').swap16()],
    ['line ends of an old Mac', Buffer.from(TEXT.replaceAll('\n', '\r'))],
  ])('in %s', (_name, bytes) => {
    expect(decodeText(bytes)).toEqual({ kind: 'text', text: TEXT });
  });

  it('with Windows line endings preserved', () => {
    expect(decodeText(Buffer.from('a: 1\r\nb: 2\r\n'))).toEqual({ kind: 'text', text: 'a: 1\r\nb: 2\r\n' });
  });
});

describe('an unsupported encoding is named:', () => {
  it.each([
    ['Latin-1', Buffer.from('a: 1\nb: Übung\n', 'latin1'), 'is not UTF-8 text (line 2)', 'iconv -f WINDOWS-1252'],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 'is UTF-32 text', 'save it as UTF-8'],
    ['half a UTF-16 file', utf16(TEXT).subarray(0, 21), 'is truncated UTF-16 text', 'save it as UTF-8'],
    ['binary data', Buffer.from([0x50, 0x4b, 3, 4, 0, 0]), 'is binary, not text', ''],
  ])('%s', (_name, bytes, problem, hint) => {
    const result = decodeText(bytes);
    expect(result).toMatchObject({ kind: 'undecodable', problem });
    expect(result.kind === 'undecodable' ? (result.hint ?? '') : null).toContain(hint);
  });
});
