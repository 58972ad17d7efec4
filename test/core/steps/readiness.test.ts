import { expect, test } from 'vitest';
import { failureOf, pendingWords, readinessErrors, readinessWarnings } from '../../../src/core/steps/readiness.ts';

const reason = 'The cloud says so.';

test.each([
  ['in_progress', 'NOT_READY', 'not ready'],
  ['waiting', 'ACTION_NEEDED', 'waiting for somebody'],
  ['unknown', 'STATE_UNKNOWN', 'in an unknown state'],
  ['halted', 'OUT_OF_SERVICE', 'stopped or disabled'],
  ['ailing', 'FAILED_STATE', undefined],
  ['failed', 'FAILED_STATE', undefined],
] as const)('a resource that is %s gets the warning %s', (kind, code, words) => {
  const warnings = readinessWarnings({ kind, reason });
  expect(warnings).toMatchObject([{ code, severity: 'warning', detail: reason }]);
  expect(warnings.map(pendingWords)).toEqual([words]);
});

test('an error is not counted as pending', () => {
  expect(readinessErrors({ kind: 'in_progress', reason }).map(pendingWords)).toEqual([undefined]);
});

test('a failed resource is a failure, and an ailing one is not', () => {
  expect(failureOf({ readiness: { kind: 'failed', reason } })).toMatchObject({ reason });
  expect(failureOf({ readiness: { kind: 'ailing', reason } })).toBeUndefined();
});
