// The nightly checks as a pipeline's watcher, on an emulator that allows it only the roles which its bootstrap grants.
import { expect, test } from 'vitest';
import type { EmulatorSeed } from '../../../../src/emulator/google/options.ts';
import { type Cloud, ORG, openCloudInside, TOKEN } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { googleExamples } from '../../../support/scenes/kind-examples.ts';
import { addDefaults, changing, sshKey } from '../../../support/scenes/project-defaults.ts';
import { SLOW } from '../../../support/scenes/realistic.ts';
import { byHand, SHOP } from '../../../support/scenes/watching.ts';
import { couriers } from '../inventory/support/couriers/company.ts';
import { shopOn } from '../inventory/support/lived-in/shop.ts';
import { accountOf, apply, bootstrap, PERSON } from '../support/pipeline.ts';

const NIGHTLY = ['drift --stack prod --grants --who', 'orphans --stack prod --unmanaged --who'];

/** The team declares only a log's metric in each project, so its planner's role reads next to nothing. */
async function openPipeline(seed: EmulatorSeed): Promise<Cloud> {
  const tokens = { [TOKEN]: PERSON, bob: PERSON, 'someone-else': PERSON, watcher: accountOf('watch') };
  const cloud = await openCloudInside({ tokens, seed });
  cloud.declare(
    (seed.projects ?? []).map(({ projectId }, at) =>
      google(`errors${at}`, 'logging.metrics.ensure', {
        name: `projects/${projectId}/metrics/own`,
        filter: 'severity=ERROR',
      }),
    ),
  );
  await bootstrap(cloud);
  await apply(cloud, '--stack prod');
  return cloud;
}

/** Returns the requests that the emulator has denied to the watcher, and both reports. */
async function night(cloud: Cloud) {
  cloud.resetRequests();
  const reports = [];
  for (const line of NIGHTLY) {
    const { stdout } = await cloud.run([...line.split(' '), '--format', 'json'], { INFRA_TEST_TOKEN: 'watcher' });
    reports.push(JSON.parse(stdout));
  }
  const denied = cloud.emulator.requests.filter(({ status }) => status === 403).map(({ path }) => path);
  const [drift, orphans] = reports;
  const found = (ending: string) => orphans.unmanaged.find(({ name }: { name: string }) => name.endsWith(ending));
  return { denied, drift, orphans, found };
}

function refuseSearch(cloud: Cloud): void {
  const body = { error: { code: 400, message: 'No.' } };
  cloud.emulator.addFault({ path: 'searchAllResources', action: { kind: 'respond', status: 400, body } });
}

test('the watcher may read a stray of each kind known in depth, with and without the search', SLOW, async () => {
  const cloud = await openPipeline({
    projects: ['ci', 'logs', 'net', 'data', 'web'].map((name) => ({ projectId: `acme-${name}`, parent: ORG })),
    folders: ['123', '1001'].map((id) => ({ id, displayName: `team ${id}`, parent: ORG })),
  });
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [VPN_SECRET]');
  cloud.declare(googleExamples(), { stack: 'strays' }, 'strays.yaml');
  await apply(cloud, 'strays.yaml --eventlog strays.jsonl', { VPN_SECRET: 'a-secret-of-this-test' });
  const { denied, orphans } = await night(cloud);
  expect(denied).toEqual([]);
  expect(new Set(orphans.unmanaged.map(({ kind }: { kind: string }) => kind)).size).toBeGreaterThan(55);
  refuseSearch(cloud);
  expect((await night(cloud)).denied).toEqual([]);

  // If a stack owns them, one refused policy would fail the nightly job. This pipeline has no role above its projects.
  const line = 'drift strays.yaml --eventlog strays.jsonl --grants --format json';
  const { stdout } = await cloud.run(line.split(' '), {
    INFRA_TEST_TOKEN: 'watcher',
    VPN_SECRET: 'a-secret-of-this-test',
  });
  const { summary, diagnostics } = JSON.parse(stdout);
  expect(summary.in_sync).toBeGreaterThan(55);
  const refused = diagnostics.filter(({ code }: { code: string }) => code === 'PERMISSION_DENIED');
  expect(refused.filter(({ urn }: { urn: string }) => !/organizations\/|customers\/|tagValues/.test(urn))).toEqual([]);
});

test("the watcher's plain drift may read who can use the stack's resources", SLOW, async () => {
  const at = `${SHOP}/locations/europe-west1`;
  const tokens = { [TOKEN]: PERSON, watcher: accountOf('watch') };
  const cloud = await openCloudInside({ tokens, seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  const source = { storageSource: { bucket: 'acme-files', object: 'v1.zip' } };
  cloud.declare([
    google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', location: 'EU' }),
    google('web', 'run.services.ensure', { name: `${at}/services/web`, template: { containers: [{ image: 'web' }] } }),
    google('hook', 'cloudfunctions.functions.ensure', {
      name: `${at}/functions/hook`,
      buildConfig: { runtime: 'nodejs22', source },
    }),
    google('images', 'artifactregistry.repositories.ensure', { name: `${at}/repositories/images`, format: 'DOCKER' }),
  ]);
  await bootstrap(cloud);
  await apply(cloud, '--stack prod');
  cloud.resetRequests();
  const { code, stdout } = await cloud.run(['drift', '--stack', 'prod'], { INFRA_TEST_TOKEN: 'watcher' });
  const policyReads = cloud.emulator.requests.filter(({ path }) => /(\/iam|:getIamPolicy)$/.test(path));
  expect([code, policyReads.map(({ status }) => status)], stdout).toEqual([0, [200, 200, 200, 200, 200]]);
});

test.each([
  ['a shop on GKE', shopOn],
  ['a company on Firebase and Composer', couriers],
])("the watcher may read what Google's services have made for %s", SLOW, async (_, project) => {
  const { denied, orphans } = await night(await openPipeline(project(1).seed));
  expect(denied).toEqual([]);
  expect(orphans.unmanaged.length).toBeGreaterThan(10);
});

test("the watcher sees changes to the project itself, and a stray's users and price", SLOW, async () => {
  const bindings = [{ role: 'roles/editor', members: ['user:eve@acme.example'] }];
  const cloud = await openPipeline({
    projects: [{ projectId: 'acme-shop', parent: ORG }],
    policies: [{ resource: SHOP, policy: { bindings } }],
  });
  const account = 'backup@acme-shop.iam.gserviceaccount.com';
  const call = (line: string, body?: object) => byHand(cloud, 'bob', line, body);
  await addDefaults(cloud);
  await changing(cloud).sink({ disabled: true });
  await changing(cloud).logBucket({ retentionDays: 1 });
  await changing(cloud).metadata({ 'ssh-keys': sshKey('eve').line });
  await call(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'backup' });
  await call(`POST iam v1/${SHOP}/serviceAccounts/${account}/keys`);
  await changing(cloud).hmacKey(account);
  await call(`PUT pubsub v1/${SHOP}/topics/uploads`);
  await call('POST storage storage/v1/b?project=acme-shop', { name: 'acme-files' });
  await call('POST storage storage/v1/b/acme-files/notificationConfigs', {
    topic: `//pubsub.googleapis.com/${SHOP}/topics/uploads`,
  });
  await call(`POST redis v1/${SHOP}/locations/europe-west1/instances?instanceId=cache`, {
    tier: 'BASIC',
    memorySizeGb: 5,
  });

  const { denied, drift, orphans, found } = await night(cloud);
  expect(denied).toEqual([]);
  expect(drift.grants).toMatchObject([{ role: 'roles/editor' }]);
  for (const name of ['sinks/_Default', 'buckets/_Default', 'metadata/ssh-keys'])
    expect(found(name), name).toBeDefined();
  for (const kind of ['storage.hmacKeys', 'iam.serviceAccounts.keys'])
    expect(orphans.unmanaged).toContainEqual(expect.objectContaining({ kind }));
  expect(JSON.stringify(found('topics/uploads').used_by)).toContain('acme-files');
  expect(found('instances/cache').price.monthly).toBeGreaterThan(0);

  for (const [service, path] of [
    ['storage', 'storage/v1/b/acme-files/o'],
    ['iam', `v1/${SHOP}/locations/global/oauthClients/app/credentials`],
    ['secretmanager', `v1/${SHOP}/secrets/key/versions/1:access`],
  ]) {
    const headers = { authorization: 'Bearer watcher', 'x-forwarded-host': `${service}.googleapis.com` };
    expect((await fetch(`${cloud.emulator.url}/${path}`, { headers })).status, path).toBe(403);
  }
});
