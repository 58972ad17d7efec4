import { expect, it } from 'vitest';
import { ACCOUNT, expectExit } from '../../../../support/cloud/google.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';
import { ensure } from '../support/one-step.ts';

it("leaves somebody else's budget that has the name of a deleted one", async () => {
  const cloud = await openProject();
  await applySteps(cloud, ensure('billingbudgets.budgets', { parent: ACCOUNT, displayName: 'all' }));
  const body = { budgets: [{ name: `${ACCOUNT}/budgets/theirs`, displayName: 'all' }] };
  const path = `/v1/${ACCOUNT}/budgets`;
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 200, body } });
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).summary.delete).toBe(0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
});
