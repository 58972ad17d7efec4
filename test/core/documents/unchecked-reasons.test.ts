import { expect, test } from 'vitest';
import { gapsOf, isRoutineGap, namedGap } from '../../../src/core/documents/unchecked-reasons.ts';

test('gaps come in a fixed order, and a reason that counts nothing is no gap', () => {
  expect(gapsOf({ grants: 1, unread: 0, unselected_steps: 2 })).toEqual([
    { reason: 'unselected_steps', count: 2, failed: false },
    { reason: 'grants', count: 1, failed: false },
  ]);
  expect(namedGap('other_stacks', [])).toEqual([]);
});

test('only secrets that need nothing from the user are routine', () => {
  expect(isRoutineGap({ reason: 'secrets', count: 1, failed: false })).toBe(true);
  expect(isRoutineGap({ reason: 'secrets', count: 1, failed: false, names: ['db'] })).toBe(false);
  expect(isRoutineGap({ reason: 'secrets', count: 1, failed: false, unset: ['db'] })).toBe(false);
  expect(isRoutineGap({ reason: 'unread', count: 1, failed: false })).toBe(false);
});
