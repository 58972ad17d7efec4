import { expect, test } from 'vitest';
import type { DigestInput } from '../../../src/core/documents/plan.ts';
import { digestedOutputs, outputDifferences } from '../../../src/plan/digest/outputs.ts';
import type { PlannedOutput } from '../../../src/plan/published-outputs.ts';

const CHANGE: PlannedOutput = {
  ...{ stack: 'base', name: 'team', change: 'update', before: 'blue', after: 'red' },
  ...{ unknown: false, secret: false, needed_by: ['app'] },
  output: { name: 'team', value: 'red', source: { file: 'base.yaml', line: 1, column: 1 } },
};
const digested = (fields: Partial<PlannedOutput> | null) =>
  digestedOutputs(fields === null ? [] : [{ ...CHANGE, ...fields }]) as DigestInput;

test("each change is in the digest, also if no stack needs it any more, but never a secret's expression", () => {
  expect([digested(null), digested({ needed_by: [] })]).toEqual([{}, digested({})]);
  expect(digested({}).outputs).toMatchObject([{ address: 'base:outputs.team', after: 'red', expression: 'red' }]);
  expect(digested({ secret: true }).outputs).toMatchObject([{ expression: null }]);
});

test.each([
  ['the same change', {}, {}, [true, true]],
  ['another value', {}, { after: 'green' }, [false, false]],
  ['a new change', null, {}, [false, false]],
  ['a change that is done', {}, null, [false, true]],
  ['the value that was unknown', { unknown: true, after: null }, {}, [false, true]],
  ['another former value', { unknown: true, after: null }, { before: 'grey' }, [false, false]],
])('a review covers %s, at first and when the apply is resumed: %#', (_, then, now, covered) => {
  const isCovered = (isResumed: boolean) => outputDifferences(digested(then), digested(now), isResumed).length === 0;
  expect([isCovered(false), isCovered(true)]).toEqual(covered);
});
