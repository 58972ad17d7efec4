import { expect, test } from 'vitest';
import { keptLines, keptSections } from '../../../../src/views/model/plan/kept-grants.ts';

const kept = [
  { why: 'service agents', what: ['a', 'b'] },
  { why: 'the caller', what: ['c'] },
];

test('what authoritative steps keep is counted by its reason, and listed only under -v', () => {
  const line = '3 kept by authoritative steps: service agents (2); the caller (1).';
  expect([keptLines({ kept }, false), keptSections({ kept }, false)]).toEqual([[`${line} -v lists them.`], []]);
  expect(keptLines({ kept }, true)).toEqual([line]);
  expect(keptSections({ kept }, true)).toMatchObject([
    { title: 'Kept: service agents', entries: [{ name: 'a' }, { name: 'b' }] },
    { title: 'Kept: the caller', entries: [{ name: 'c' }] },
  ]);
});

test('a plan that keeps nothing has no such line', () => {
  expect(keptLines({}, true)).toEqual([]);
});
