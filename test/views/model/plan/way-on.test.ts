import { expect, test } from 'vitest';
import { wayOnAfter } from '../../../../src/views/model/plan/way-on.ts';
import { appliedStep, reportOf } from '../../support/plans.ts';

test.each([
  ['auth', 'AUTH_REQUIRED', 'same_digest'],
  ['sigterm', 'INTERRUPTED', 'same_digest'],
  ['refused', 'LOCK_HELD', 'same_digest'],
  ['refused', 'DIGEST_STALE', 'new_plan'],
  ['usage', 'USAGE', 'new_plan'],
] as const)('an apply that ends with %s (%s) before its first step or after its last: %s', (exit, code, way) => {
  for (const report of [null, reportOf([appliedStep('changed')])])
    expect(wayOnAfter(report, { exit, codes: [code] })).toBe(way);
});

test('the steps that are left count before the exit', () => {
  expect(wayOnAfter(reportOf([appliedStep('refused')]), { exit: 'provider', codes: [] })).toBe('new_plan');
});
