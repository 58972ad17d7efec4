import { expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT as P } from '../../../support/cloud/resources.ts';

const GROUPS = `${P}/zones/europe-west1-b/instanceGroup`;

const backend = (address: string) =>
  google(address, 'compute.backendServices.ensure', {
    name: `${P}/global/backendServices/web`,
    backends: [{ group: `${GROUPS}s/app` }],
  });
const group = google('group', 'compute.instanceGroupManagers.ensure', { name: `${GROUPS}Managers/app`, targetSize: 1 });
const topic = google('topic', 'pubsub.topics.ensure', { name: `${P}/topics/audit` });

/** The addresses and dependencies of a plan's steps. */
async function graphOf(cloud: Cloud, verb: string, ...flags: string[]) {
  const steps: { address: string; depends_on: string[] }[] = (await cloud.json(verb, 'playbook.yaml', ...flags)).steps;
  return steps.map((step) => [step.address, ...step.depends_on].map((one) => one.replace(/.*\//, '')).join(' after '));
}

it('makes a backend after its managed group', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [backend('backend'), group], defaults: { stack: 'prod' } });
  expect(await graphOf(cloud, 'plan')).toEqual(['group', 'backend after group']);
});

it('deletes a managed group after its backend', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [backend('web'), group]);
  expect(await graphOf(cloud, 'destroy')).toEqual(['web', 'group after web']);
  cloud.write({ steps: [topic], defaults: { stack: 'prod' } });
  expect(await graphOf(cloud, 'plan', '--prune')).toEqual(['topic', 'web', 'app after web']);
});

it('lets a written dependency win over a spelled one', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [backend('web'), { ...group, depends_on: ['web'] }], defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'web').depends_on).toEqual([]);
});
