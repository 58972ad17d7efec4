import { expect, it } from 'vitest';
import { declareWithTwoPolls, runPlan, TOPIC, topic } from '../../providers/google/support/topic.ts';
import { ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

it.each([
  ['a revert', {}, ['--revert']],
  ['a step that begins to declare it', { messageRetentionDuration: '700s' }, []],
])("marks %s over somebody's value as an outside change", async (_, fields, flags) => {
  const cloud = await openProject();
  await applySteps(cloud, topic());
  const edit = { topic: { messageRetentionDuration: '900s' }, updateMask: 'messageRetentionDuration' };
  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, edit, 'pubsub');
  declareWithTwoPolls(cloud, topic(fields));
  const [step] = JSON.parse((await runPlan(cloud, '--format', 'json', ...flags)).stdout).steps;
  expect(step.danger_details).toContainEqual(
    expect.objectContaining({ name: 'outside-change', path: 'messageRetentionDuration' }),
  );
});

it('takes the first declaration of a billing account for no outside change, but an edit by hand since', async () => {
  const [first, second] = ['0A1B2C-3D4E5F-6A7B8C', '1A1B2C-3D4E5F-6A7B8C'];
  const billingAccounts = [first, second].map((id) => ({ id, parent: ORG }));
  const projects = [{ projectId: 'acme-logs', parent: ORG, billingAccountName: `billingAccounts/${first}` }];
  const cloud = await openCloudInside({ seed: { billingAccounts, projects } });
  const link = google('it', 'cloudbilling.projects.link', { project_id: 'acme-logs', billing_account: second });
  expect(stepAt((await applySteps(cloud, [link])).plan, 'it')).toMatchObject({ change: 'update', dangers: [] });
  const byHand = { billingAccountName: `billingAccounts/${first}` };
  await cloud.outOfBand('PUT', `/v1/${PROJECT}/billingInfo`, byHand, 'cloudbilling');
  expect(stepAt((await cloud.plan()).plan, 'it').dangers).toEqual(['outside-change']);
});
