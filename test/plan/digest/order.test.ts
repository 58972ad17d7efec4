import { expect, test } from 'vitest';
import { inDigestOrder } from '../../../src/plan/digest/order.ts';
import type { PreparedStep } from '../../../src/plan/prepare/link-steps.ts';

function run(address: string, dependsOn: string[] = [], soft: string[] = [], declared = {}) {
  return { address, item: { dependsOn, soft, declaration: { address, ...declared } } as unknown as PreparedStep };
}

/** An address with a capital is in a section of its own. */
function ordered(...runs: ReturnType<typeof run>[]): string {
  const sorted = inDigestOrder(runs, ({ address }) => String(/[A-Z]/.test(address)));
  return sorted.map(({ address }) => address).join(' ');
}

test('sections stay together, and keep their order without a soft dependency', () => {
  expect(ordered(run('b'), run('X'), run('a'))).toBe('b a X');
});

test('a soft dependency does not show in the order, and a firm one does', () => {
  expect(ordered(run('b'), run('a', ['b'], ['b']))).toBe('a b');
  expect(ordered(run('b'), run('a', [], [], { softAfter: ['b'] }))).toBe('a b');
  expect(ordered(run('c'), run('b', ['c'], ['c']), run('a', ['b']))).toBe('b c a');
  expect(ordered(run('c'), run('b', ['c'], ['c']), run('a', [], [], { after: ['b'] }))).toBe('b c a');
});
