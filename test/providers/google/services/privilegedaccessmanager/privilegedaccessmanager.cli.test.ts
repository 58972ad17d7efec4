import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { confirmed } from '../../../../support/cloud/ownership.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ENTITLEMENT } from '../support/inputs.ts';
import { dangersOf, ensure, type Input, openStrict } from '../support/one-step.ts';

function entitlement(approver: string) {
  const steps = [{ approvalsNeeded: 1, approvers: [{ principals: [approver] }] }];
  return google('oncall', 'privilegedaccessmanager.entitlements.ensure', {
    name: `${PROJECT}/locations/global/entitlements/oncall`,
    maxRequestDuration: '3600s',
    requesterJustificationConfig: { unstructured: {} },
    approvalWorkflow: { manualApprovals: { steps } },
  });
}

it("an entitlement's approvers change in place, and its delete takes the ended grants along", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [entitlement('user:ann@acme.example')]);
  const { plan, writes } = await applySteps(cloud, [entitlement('user:bo@acme.example')]);
  expect(codesOf(stepAt(plan, 'oncall').diagnostics)).toEqual([]);
  expect(writes).toMatchObject([{ method: 'PATCH', query: { updateMask: ['approvalWorkflow'] } }]);
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
  expect(cloud.emulator.requests.find(({ method }) => method === 'DELETE')?.query).toMatchObject({ force: ['true'] });
});

it("lists an entitlement's roles as gained and lost, and a dropped approval as a danger", async () => {
  const cloud = await openStrict();
  const steps = (edit: Input) => ensure('privilegedaccessmanager.entitlements', { ...ENTITLEMENT, ...edit });
  expect(await dangersOf(cloud, steps({}))).toMatch(/role-gained.*group:sre@acme.example.*roles\/compute.admin/);
  await applySteps(cloud, steps({}));
  const moved = await dangersOf(cloud, steps({ eligibleUsers: [{ principals: ['user:bob@acme.example'] }] }));
  expect(moved).toMatch(/role-gained,role-lost.*user:bob@.*compute.admin.*group:sre@/);
  expect(await dangersOf(cloud, steps({ approvalWorkflow: null }))).toMatch(/protection-off.*approvalsNeeded/);
});
