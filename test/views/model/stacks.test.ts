import { expect, test } from 'vitest';
import { stackLines } from '../../../src/views/model/stacks.ts';
import { lineText } from '../../../src/views/model/view.ts';
import { PLAIN, planStep } from '../support/plans.ts';

/** Only the stack `busy` changes. */
function linesOf(stacks: readonly string[], verbose = false) {
  const steps = stacks.map((stack) => planStep({ stack, change: stack === 'busy' ? 'create' : 'none' }));
  return stackLines(
    { stacks, steps, undeclared: [], deferred: [] },
    { ...PLAIN, verbose },
    (own) => `${own.steps.length}`,
  ).map(lineText);
}

test('four unchanged stacks share a line below a stack that changes', () => {
  expect(linesOf([...'abcd', 'busy'])).toEqual(['  busy: 1', '  a, b, c, d: 4']);
});

test('each stack has its own line among fewer, under -v, and where none changes', () => {
  expect(linesOf([...'abc', 'busy'])).toHaveLength(4);
  expect(linesOf([...'abcd', 'busy'], true)).toHaveLength(5);
  expect(linesOf([...'abcd'])).toHaveLength(4);
});
