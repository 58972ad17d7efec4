import { expect, it } from 'vitest';
import type { PlanStep } from '../../../../src/core/documents/plan.ts';
import { heldLines } from '../../../../src/views/model/plan/stopped-steps.ts';

it('names the held steps of the five commonest reasons, and counts the others', () => {
  const reasons = [...'abcdefg'].map((name) => `kept with ${name}`).concat('protected', 'protected');
  const steps = reasons.map((held, at) => ({ address: `s${at}`, change: 'delete', held }) as PlanStep);
  const lines = heldLines(steps, 20, { verbose: false, showReads: false });
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([
    6,
    { warning: 'Held (protected): s7, s8' },
    { warning: 'Held for other reasons: 3 more. -v names them.' },
  ]);
  expect(heldLines(steps, 20, { verbose: true, showReads: false })).toHaveLength(8);
});
