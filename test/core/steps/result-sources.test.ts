import { expect, test } from 'vitest';
import { flattened, fromSteps, joinSources, placedAt, sourcesAt } from '../../../src/core/steps/result-sources.ts';

const SOURCES = joinSources([
  fromSteps(['whole']),
  placedAt(['list', 0], fromSteps(['first'])),
  placedAt(['list', 1], fromSteps(['second'])),
]);

test.each([
  [
    ['list', 0],
    ['whole', 'first'],
  ],
  [
    ['list', '1', 'name'],
    ['whole', 'second'],
  ],
  [['other'], ['whole']],
])("the member at %j has its own sources and the whole value's, and no sibling's", (keys, steps) => {
  expect(flattened(sourcesAt(SOURCES, keys)).steps).toEqual(steps);
});

test('an element that is counted from the end may come from any element', () => {
  expect(sourcesAt(SOURCES, ['list', -1]).steps).toEqual(['whole', 'first', 'second']);
});

test("a computed value has every member's sources, each once", () => {
  expect(flattened(joinSources([SOURCES, SOURCES]))).toEqual({ steps: ['whole', 'first', 'second'], urns: [] });
});
