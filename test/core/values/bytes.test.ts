import { expect, test } from 'vitest';
import { md5OfParts, sha256OfParts, sizeOfParts } from '../../../src/core/values/bytes.ts';

test('pieces have the size and the checksums of the whole: MD5 in base64, and SHA-256 in hex', () => {
  const parts = ['a', '', 'bc'].map((text) => Buffer.from(text));
  expect(sizeOfParts(parts)).toBe(3);
  // The standards' own examples for "abc".
  expect(md5OfParts(parts)).toBe(Buffer.from('900150983cd24fb0d6963f7d28e17f72', 'hex').toString('base64'));
  expect(sha256OfParts(parts)).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad');
});
