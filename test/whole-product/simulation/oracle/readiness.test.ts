import { expect, test } from 'vitest';
import { WITH_ZEROS } from '../kinds/zeros.ts';
import type { Declared } from '../playbooks.ts';
import { Ledger } from './ledger.ts';
import { lastingObstacle } from './readiness.ts';
import type { Confirmed } from './seen.ts';

const kind = WITH_ZEROS.find(({ id }) => id === 'wall');
const declared = { address: 'wall1', kind, name: 'new', step: { input: { priority: 1 } } } as unknown as Declared;

/** A run in which the cloud has these things, one after the other. */
function obstacleAfter(...states: readonly [key: string, name: string, priority: number][]) {
  const exchanges = states.map(([key, name, priority]) => ({
    after: new Map([[key, { key, type: 'compute.firewalls', name, fields: { priority }, parent: null }]]),
  }));
  const run = { exchanges, shown: { document: null }, document: null } as unknown as Confirmed;
  return lastingObstacle(new Ledger(), run, declared);
}

test('a step was in effect if somebody edits its resource just before the run renames it', () => {
  expect(obstacleAfter(['a', 'old', 1], ['a', 'old', 2], ['a', 'new', 2])).toBeNull();
});

test('a step is outdated if its resource had the value under neither name', () => {
  expect(obstacleAfter(['a', 'old', 2], ['a', 'new', 2])).toBe('outdated');
});

test("another resource's value does not count", () => {
  expect(obstacleAfter(['b', 'old', 1], ['a', 'new', 2])).toBe('outdated');
});
