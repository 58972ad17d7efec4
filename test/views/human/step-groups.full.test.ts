import { expect, test } from 'vitest';
import { planStep } from '../support/plans.ts';
import { planBody, VERBOSE } from '../support/render.ts';

test('handles 100,000 instances', () => {
  const step = planStep({ step: 'p' });
  const steps = Array.from({ length: 100_000 }, (_, index) => {
    const fields = { project_id: `p-${index}` };
    return { ...step, address: `p[${index}]`, desired: fields, actual: fields };
  });
  expect(planBody(steps, VERBOSE)).toContain('p[99999]');
});
