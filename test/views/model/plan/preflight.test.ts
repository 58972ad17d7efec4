import { expect, test } from 'vitest';
import type { PlanStep } from '../../../../src/core/documents/plan.ts';
import { firstLine } from '../../../../src/views/model/details.ts';
import { preflightDetails, preflightSummary } from '../../../../src/views/model/plan/preflight.ts';
import { planStep } from '../../support/plans.ts';

type Preflight = NonNullable<PlanStep['preflight']>;

const answered = (answer: Preflight['answer'], parts: Partial<Preflight> = {}) =>
  planStep({ preflight: { answer, missing: [], role: null, ...parts } });

test.each([
  [answered('yes', { validated: true }), ['preflight: yes, the cloud validated the request']],
  [answered('no', { missing: ['a.get', 'a.set'], role: 'admin' }), ['preflight: no, missing a.get, a.set (admin)']],
  [answered('no', { missing: ['a.get'] }), ['preflight: no, missing a.get']],
  [answered('unknown', { notes: ['Its project is new.'] }), ["preflight: can't tell", 'Its project is new.']],
  [planStep(), []],
])("a step has the preflight's answer, what is missing, and the role that gives it: %#", (step, texts) => {
  expect(preflightDetails(step).map(firstLine)).toEqual(texts);
});

test('the summary counts the answers, and warns only of a "no"', () => {
  expect(preflightSummary([planStep()])).toEqual([]);
  expect(preflightSummary([answered('yes'), answered('unknown')])).toEqual(["Preflight: 1 yes, 0 no, 1 can't tell."]);
  expect(preflightSummary([answered('no')])).toEqual([{ warning: expect.stringContaining('An apply would fail') }]);
});
