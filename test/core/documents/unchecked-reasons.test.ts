import { expect, test } from 'vitest';
import { gapsOf, isRoutineGap, namedGap } from '../../../src/core/documents/unchecked-reasons.ts';

test('gaps come in a fixed order, and a reason that counts nothing is no gap', () => {
  expect(gapsOf({ grants: 1, unread: 0, unselected_steps: 2 })).toEqual([
    { reason: 'unselected_steps', count: 2 },
    { reason: 'grants', count: 1 },
  ]);
  expect(namedGap('not_searched', [])).toEqual([]);
});

test('only secrets that need nothing from the user are routine', () => {
  expect(isRoutineGap({ reason: 'secrets', count: 1 })).toBe(true);
  expect(isRoutineGap({ reason: 'secrets', count: 1, names: ['db'] })).toBe(false);
  expect(isRoutineGap({ reason: 'secrets', count: 1, unset: ['db'] })).toBe(false);
  expect(isRoutineGap({ reason: 'unread', count: 1 })).toBe(false);
});
