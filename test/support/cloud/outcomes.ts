import { expect } from 'vitest';
import { type Cloud, expectExit, ORG } from './google.ts';
import type { Step } from './playbooks.ts';

/** Plans the steps in the stack that `applySteps` uses. */
export async function planSteps(cloud: Cloud, steps: readonly Step[], ...flags: readonly string[]) {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 1 } } });
  return (await cloud.plan(...flags)).plan;
}

/** The errors of a playbook that can't be planned. */
export async function refusalOf(cloud: Cloud, steps: readonly Step[], ...flags: readonly string[]) {
  cloud.write({ steps });
  return (await cloud.fail(['plan', 'playbook.yaml', ...flags])).failure.diagnostics;
}

/** Runs `destroy` or `adopt` with its own digest, and returns the writes. */
export async function confirmedWrites(cloud: Cloud, verb: 'destroy' | 'adopt', code = 0): Promise<readonly string[]> {
  const { digest } = JSON.parse((await cloud.run([verb, 'playbook.yaml', '--format', 'json'])).stdout);
  cloud.resetRequests();
  expectExit(await cloud.run([verb, 'playbook.yaml', '--confirm', digest]), code);
  return cloud.writes;
}

/** The verdicts of `drift` other than `in_sync`, each with its fields. */
export async function deviations(cloud: Cloud): Promise<readonly string[]> {
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  const resources: { drift: string; fields: string[] }[] = JSON.parse(stdout).resources;
  return resources.filter(({ drift }) => drift !== 'in_sync').map(({ drift, fields }) => [drift, ...fields].join(' '));
}

/** Expects that a guard on our organisation keeps the step from writing. */
export async function expectGuarded(cloud: Cloud, step: Step): Promise<void> {
  cloud.write({ steps: [step], defaults: { guard: { require_org: ORG } } });
  const { failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(failure.diagnostics).toMatchObject([{ code: 'GUARD', detail: expect.stringContaining('belongs to') }]);
  expect(cloud.writes).toEqual([]);
}
