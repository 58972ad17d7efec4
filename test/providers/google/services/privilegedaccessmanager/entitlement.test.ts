import { expect, test } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { confirmed } from '../../../../support/cloud/ownership.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

function entitlement(approver: string) {
  const steps = [{ approvalsNeeded: 1, approvers: [{ principals: [approver] }] }];
  return google('oncall', 'privilegedaccessmanager.entitlements.ensure', {
    name: `${PROJECT}/locations/global/entitlements/oncall`,
    maxRequestDuration: '3600s',
    requesterJustificationConfig: { unstructured: {} },
    approvalWorkflow: { manualApprovals: { steps } },
  });
}

test("an entitlement's approvers change in place, and its delete takes the ended grants along", async () => {
  const cloud = await openProject();
  await applySteps(cloud, [entitlement('user:ann@acme.example')]);
  const { plan, writes } = await applySteps(cloud, [entitlement('user:bo@acme.example')]);
  expect(codesOf(stepAt(plan, 'oncall').diagnostics)).toEqual([]);
  expect(writes).toMatchObject([{ method: 'PATCH', query: { updateMask: ['approvalWorkflow'] } }]);
  expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
  expect(cloud.emulator.requests.find(({ method }) => method === 'DELETE')?.query).toMatchObject({ force: ['true'] });
});
