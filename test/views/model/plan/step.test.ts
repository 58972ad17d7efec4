import { expect, it } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import { stepEntry } from '../../../../src/views/model/plan/step.ts';
import { PLAIN, planStep } from '../../support/plans.ts';

it.each([
  ['BLOCKED', false, false],
  ['BLOCKED', true, true],
  ['UNSUPPORTED', false, true],
] as const)('a step with the error %s, verbose %s, lists its fields: %s', (code, verbose, isListed) => {
  const step = planStep({ change: 'blocked', diagnostics: [diagnostic(code, 'It is stopped.')] });
  expect(stepEntry(step, { ...PLAIN, verbose }).details.length > 0).toBe(isListed);
});
