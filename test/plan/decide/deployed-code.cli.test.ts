import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { planSteps } from '../../support/cloud/outcomes.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const SERVICES = `${PROJECT}/locations/europe-west1/services`;
const [PLACEHOLDER, DEPLOYED] = ['us-docker.pkg.dev/cloudrun/container/hello', 'gcr.io/acme-logs/web:7'];
const TOPIC = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });
const ANN = 'user:ann@acme.example';

const templateOf = (image: string) => ({ template: { containers: [{ image }] } });
const service = (name: string, image = PLACEHOLDER) =>
  google(
    'web',
    'run.services.ensure',
    { name: `${SERVICES}/${name}`, ...templateOf(image) },
    { create_only: ['template.containers.image'] },
  );

async function deployed(): Promise<Cloud> {
  const cloud = await openProjectWith([service('web')]);
  await cloud.outOfBand('PATCH', `/v2/${SERVICES}/web`, templateOf(DEPLOYED), 'run');
  return cloud;
}

it('blocks the rename of a service that a pipeline has deployed, until the step has that image', async () => {
  const cloud = await deployed();
  const [why] = stepAt(await planSteps(cloud, [service('shop')]), 'web').diagnostics;
  expect(why).toMatchObject({ reason: 'deployed_code', hint: expect.stringContaining(`image: "${DEPLOYED}"`) });
  cloud.resetRequests();
  expectExit(await cloud.converge(), 5);
  expect(cloud.writes).toEqual([]);
  const { plan } = await applySteps(cloud, [service('shop', DEPLOYED)]);
  expect(plan.steps).toMatchObject([{ change: 'create' }, { change: 'delete', held: null }]);
});

it('advises no delete of the deployed service or its grant, and names the input of a shipped module', async () => {
  const app = (name: string, image = PLACEHOLDER) => ({
    step: 'app',
    use: 'infra/run-service',
    with: { project: 'acme-logs', region: 'europe-west1', name, image, deployed_elsewhere: true, invokers: [ANN] },
  });
  const cloud = await openProjectWith([TOPIC, app('web')]);
  const template = { containers: [{ name: 'app', image: DEPLOYED }] };
  await cloud.outOfBand('PATCH', `/v2/${SERVICES}/web?updateMask=template.containers`, { template }, 'run');
  const plan = await planSteps(cloud, [TOPIC, app('shop')]);
  const hints = plan.steps.flatMap(({ diagnostics }) => diagnostics.map(({ hint }) => hint)).join('\n');
  expect(hints).toContain('Fix app/service first.');
  expect(hints).not.toContain('delete it first');
  expect(hints).toContain(`under with: image: "${DEPLOYED}"`);
  expect(stepAt(await planSteps(cloud, [TOPIC, app('shop', DEPLOYED)]), 'app/service').change).toBe('create');
});

it('starts with the placeholder once unprotect lists the old service', async () => {
  const cloud = await deployed();
  const [why] = stepAt(await planSteps(cloud, [service('shop')]), 'web').diagnostics;
  const urn = /list (\S+) under unprotect/.exec(why?.hint ?? '')?.[1];
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${urn}"]\n`);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'create' }, { change: 'delete', held: null }]);
});

it("renames a service that still runs the playbook's image", async () => {
  const { steps } = await planSteps(await openProjectWith([service('web')]), [service('shop')]);
  expect(steps).toMatchObject([{ change: 'create' }, { change: 'delete', held: null }]);
});
