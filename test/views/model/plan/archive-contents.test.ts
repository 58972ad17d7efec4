import { expect, test } from 'vitest';
import { firstLine } from '../../../../src/views/model/details.ts';
import { archiveRemark } from '../../../../src/views/model/plan/archive-contents.ts';
import { PLAIN, planStep } from '../../support/plans.ts';

const remarkOn = (packedNames: readonly string[], change: 'create' | 'none', verbose = false) =>
  firstLine(archiveRemark(planStep({ packedNames, change }), { ...PLAIN, verbose }) ?? '');

test('the top level comes first, so that a stray key is among the twenty files that are named', () => {
  const names = [...Array.from({ length: 22 }, (_, index) => `lib/${index}.js`), 'key.json'];
  expect(remarkOn(names, 'create')).toMatch(/^in the archive: key\.json, lib\/0\.js, .*18\.js and 3 more/);
  expect(remarkOn(names, 'create', true)).toMatch(/lib\/21\.js$/);
});

test('an unchanged archive is listed only under -v', () => {
  expect([remarkOn(['a'], 'none'), remarkOn(['a'], 'none', true)]).toEqual(['', 'in the archive: a']);
});
