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

it('counts only the steps that stay for the named ones', () => {
  const held = (address: string, keeper?: string) =>
    ({ address, change: 'delete', held: 'found', hold: { reason: 'retained', text: 'found', keeper } }) as PlanStep;
  const steps = [held('vm'), held('subnet', 'vm'), held('net', 'subnet'), held('db'), held('user', 'db')];
  expect(heldLines(steps, 20, { verbose: false, showReads: false }, new Set(['db']))).toEqual([
    { warning: 'Held (found): vm' },
    { warning: 'Held because those stay: 2 more. -v names them.' },
  ]);
});
