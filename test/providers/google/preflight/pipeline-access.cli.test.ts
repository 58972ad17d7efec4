// The derived access at work on the emulator. test/cli/commands/init/access.cli.test.ts has its rules.
import { expect, test } from 'vitest';
import { ACCOUNT, ORG, TOKEN } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { SLOW } from '../../../support/scenes/realistic.ts';
import { SHOP } from '../../../support/scenes/watching.ts';
import { accountOf, apply, bootstrap, PERSON } from '../support/pipeline.ts';

const ADDRESS = google('ip', 'compute.addresses.ensure', { name: `${SHOP}/regions/europe-west1/addresses/web` });
const RING = google('ring', 'cloudkms.keyRings.ensure', { name: `${SHOP}/locations/europe-west1/keyRings/main` });
const services = 'artifactregistry cloudkms cloudscheduler composer compute run vpcaccess'
  .split(' ')
  .map((name) => `${name}.googleapis.com`);

async function pipelineFor(step: Step) {
  const cloud = await openRealisticCloud({
    tokens: { [TOKEN]: PERSON, applier: accountOf('apply'), watcher: accountOf('watch') },
    seed: { projects: [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services }] },
  });
  cloud.write({ steps: [step] });
  await bootstrap(cloud);
  cloud.clock.advance(600_000);
  return cloud;
}

test.each([
  ['polls the operation of an address', ADDRESS, /GET .*operations/],
  ["calls Cloud KMS through the pipeline's project", RING, /POST .*keyRings/],
])('the applier %s', SLOW, async (_, step, request) => {
  const cloud = await pipelineFor(step);
  cloud.resetRequests();
  await apply(cloud, '--stack prod --preflight', { INFRA_TEST_TOKEN: 'applier' });
  expect(cloud.requests).toContainEqual(expect.stringMatching(request));
  expect(cloud.emulator.requests.filter(({ status }) => status === 403).map(({ path }) => path)).toEqual([]);
});

test('without the search, the watcher may list the locations of each API that needs them', SLOW, async () => {
  const cloud = await pipelineFor(RING);
  cloud.deny('searchAllResources');
  await cloud.run(['orphans', '--stack', 'prod', '--unmanaged', '--from', SHOP], { INFRA_TEST_TOKEN: 'watcher' });
  const lists = cloud.emulator.requests.filter(({ path }) => /\/(locations|regions)$/.test(path));
  expect(lists.map(({ status }) => status)).toEqual(Array(6).fill(200));
});
