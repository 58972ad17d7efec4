import { expect } from 'vitest';
import { nameWarningsOf } from '../cloud/emulated-life.ts';
import { type Cloud, expectExit } from '../cloud/google.ts';

export const SLOW = { timeout: 240_000 };

const BROKEN = /"(CONDITION_FAILED|FAILED|ERROR)"/;

/** One plan and one apply make every change, nothing is left failed, and the next plan is clean. `file` may be a flag. */
export async function applyInOneRun(cloud: Cloud, file = 'playbook.yaml'): Promise<void> {
  const planned = await cloud.planOf(file);
  expectExit(planned, 0);
  expect(nameWarningsOf(planned.plan)).toEqual([]);
  expect(planned.plan.summary).toMatchObject({ held: 0, blocked: 0 });
  const applied = await cloud.run(['apply', file, '-q', '--confirm', planned.plan.digest ?? '']);
  expect(applied.code, applied.stdout + applied.stderr).toBe(0);
  expect(Object.entries(cloud.state.resources).filter(([, one]) => BROKEN.test(JSON.stringify(one)))).toEqual([]);
  expectExit(await cloud.run(['plan', file, '--detailed-exitcode']), 0);
}
