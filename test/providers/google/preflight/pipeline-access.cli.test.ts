// The derived access at work on the emulator. test/cli/commands/init/access.cli.test.ts has its rules.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { edit } from '../../../support/ci/repository.ts';
import { ACCOUNT, ORG, openCloudInside, TOKEN } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { SLOW } from '../../../support/scenes/realistic.ts';
import { SHOP } from '../../../support/scenes/watching.ts';
import { accountOf, apply, bootstrap, PERSON, pointAtEmulator } from '../support/pipeline.ts';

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

test(
  "a bootstrap of 0.12.0 grants the watcher's custom role, and the advice revokes securityReviewer",
  SLOW,
  async () => {
    const cloud = await openCloudInside({
      seed: { organizations: [{ id: '42', displayName: 'acme.example' }], billingAccounts: [] },
    });
    cpSync(join(ROOT, 'fixtures/pipelines-0.12.0'), cloud.folder, { recursive: true });
    cloud.write({
      steps: [google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-ci/topics/{{ infra.stack }}' })],
    });
    pointAtEmulator(cloud);
    await apply(cloud, 'bootstrap.yaml');
    const warnings = async () => (await cloud.report('init --access')).access.warnings.join('\n');
    const roles = () => JSON.stringify(cloud.state.policies).match(/securityReviewer|infraWatcher4711/g);
    expect(roles()).toEqual(['securityReviewer']);
    expect(await warnings()).toMatch(/securityReviewer on projects.acme-ci, .*secrets.*bootstrap.yaml with --prune/);
    edit(cloud.folder, 'pipeline-access.yaml', /.*securityReviewer\n/g, '');
    expect(await warnings()).not.toContain('securityReviewer');
    await apply(cloud, 'bootstrap.yaml --prune');
    expect(roles()).toEqual(['infraWatcher4711']);
  },
);
