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

/** The addresses and dependencies of a plan's steps, as shown and as digested. */
async function graphs(cloud: Cloud, verb: string, ...flags: string[]) {
  const plan = JSON.parse((await cloud.run([verb, 'playbook.yaml', '--format', 'json', ...flags])).stdout);
  const stored = JSON.parse(cloud.readText(`.infra/plans/${plan.digest}.json`));
  const graph = (steps: { address: string; depends_on: string[] }[]) =>
    steps.map((step) => [step.address, ...step.depends_on].map((one) => one.replace(/.*\//, '')).join(' after '));
  return { shown: graph(plan.steps), digested: graph(stored.digest_input.steps) };
}

it('makes a backend after its managed group, without changing the digest', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [backend('backend'), group], defaults: { stack: 'prod' } });
  expect(await graphs(cloud, 'plan')).toEqual({
    shown: ['group', 'backend after group'],
    digested: ['backend', 'group'],
  });
});

it('deletes a managed group after its backend, without changing the digest', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [backend('web'), group]);
  expect(await graphs(cloud, 'destroy')).toEqual({ shown: ['web', 'group after web'], digested: ['group', 'web'] });
  cloud.write({ steps: [topic], defaults: { stack: 'prod' } });
  expect(await graphs(cloud, 'plan', '--prune')).toEqual({
    shown: ['topic', 'web', 'app after web'],
    digested: ['topic', 'web', 'app'],
  });
});

it('lets a written dependency win over a spelled one', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [backend('web'), { ...group, depends_on: ['web'] }], defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'web').depends_on).toEqual([]);
});
