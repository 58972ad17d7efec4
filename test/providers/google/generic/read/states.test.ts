import { expect, it } from 'vitest';
import { classOf } from '../../../../../src/providers/google/generic/read/states.ts';

it.each([
  ['RUNNING', 'ready'],
  ['running', 'ready'],
  ['JOB_STATE_RUNNING', 'ready'],
  ['STATE_UNSPECIFIED', 'ready'],
  ['STOPPED', 'ready'],
  ['STOPPING', 'in_progress'],
  ['PENDING_CREATE', 'in_progress'],
  ['PENDING', 'waiting'],
  ['NOT_RUNNING', 'unknown'],
])('the state %s is %s', (state, expected) => {
  expect(classOf(state)).toBe(expected);
});
