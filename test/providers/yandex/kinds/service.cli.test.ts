import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  census,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  SERVICE,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';

test('the service may pull its image, reaches its database, and has a subnet in every zone', async () => {
  const cloud = await openYcWithKnobs({ services: { privateImages: true, clusterNeedsUser: true } });
  cloud.writeText('playbook.yaml', SERVICE);
  await cloud.applied();
  const { subnet, security_group: groups } = cloud.fake.state().resources;
  expect(
    Object.values(subnet)
      .map(({ zoneId }) => zoneId.at(-1))
      .sort(),
  ).toEqual(['a', 'b', 'd', 'e']);
  const group = groups[String(theOne(cloud, 'managed-postgresql cluster').row['security_group_ids'])];
  expect(group?.rules).toMatchObject([{ v4Cidrs: ['198.19.0.0/16'], ports: { from: 6432, to: 6432 } }]);
});

test('destroy explains a network that the cloud still holds, and a later one deletes it', async () => {
  const app = { name: 'app', image: 'cr.yandex/x/app:1', network_dependency: 'net' };
  const steps: Steps = { ...only(EVERYTHING, 'net'), app: ['serverless.container', app] };
  const cloud = await openServices(steps, { services: { holdsNetworks: true } });
  const shown = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(shown.stdout).toMatch(/"STILL_HELD".*used by the container app\. .* 15 minutes to 24 hours/s);
  const refused = await destroy(cloud);
  expect(refused.code).toBe(7);
  expect(refused.stdout).toMatch(/24 hours after its last container.* If it had one, run the same command again later/);
  cloud.fake.change((state) => Object.assign(state, { knobs: {} }));
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

test('the network is still said to be held after an earlier run has deleted its container', async () => {
  const app = { name: 'app', image: 'cr.yandex/x/app:1', network_dependency: 'net' };
  const cloud = await openServices({ ...only(EVERYTHING, 'net'), app: ['serverless.container', app] });
  const shown = async () => (await cloud.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout;
  declareServices(cloud, only(EVERYTHING, 'net'));
  await cloud.applied('--prune');
  expect(await shown()).toMatch(/"STILL_HELD".*Deleted within the last day, and may have used it: the container app/s);
});

test('a grant on a registry of another folder is planned from either folder', async () => {
  const other = 'b1gexamplefolder0002';
  const cloud = await openServices(only(EVERYTHING, 'registry'));
  const { id } = theOne(cloud, 'cloud-registry v0 registry');
  cloud.fake.change(({ folders, services }) => {
    const [first] = Object.values(folders);
    if (first !== undefined) folders[other] = { ...first, id: other, name: 'other' };
    const registry = services['cloud-registry v0 registry']?.[id];
    Object.assign(registry ?? {}, { folderId: other, row: { ...registry?.row, folder_id: other } });
  });
  const input = { role: 'viewer', subject: 'system:allUsers', registry_id: id };
  declareServices(cloud, { pull: ['iam.grant', input] });
  expect(await planned(cloud, 'pull')).toBe('create');
  declareServices(cloud, { pull: ['iam.grant', input, { settings: { folder_id: other } }] });
  expect(await planned(cloud, 'pull')).toBe('create');
});

const SECRET: Steps = { secret: ['lockbox.secret', { name: 'app' }] };
const entry = (key: string, ...after: readonly string[]): Steps => ({
  [key]: ['lockbox.version', { lockbox_dependency: 'secret', key, generate: {} }, { depends_on: after }],
});

function rollBack(cloud: YcCloud, position: number): void {
  inConsole(cloud, 'lockbox secret', ({ row, parts }) => {
    row['current_version'] = { id: parts['versions']?.[position]?.['id'] };
  });
}

test('a secret that is rolled back to an older value is drift, until a new revision', async () => {
  const steps = { ...SECRET, ...entry('token') };
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { token: { revision: 2 } }));
  await cloud.applied();
  rollBack(cloud, 0);
  expect(await planned(cloud, 'token')).toMatch(/ENTRY_LOST: .* is older than this step's value of token/);
  expectExit(await driftOfLog(cloud), 2);
  declareServices(cloud, edited(steps, { token: { revision: 3 } }));
  await settled(cloud);
});

test('after a rollback, a delete takes the entry out of the current version and keeps the others', async () => {
  const cloud = await openServices({ ...SECRET, ...entry('salt'), ...entry('token', 'salt') });
  const { id } = theOne(cloud, 'lockbox secret');
  await cloud.yc('lockbox', 'secret', 'add-version', '--id', id, '--payload', '[{"key":"token"}]');
  rollBack(cloud, 1);
  declareServices(cloud, { ...SECRET, ...entry('salt') });
  await settled(cloud, '--prune');
  expect(await cloud.yc('lockbox', 'payload', 'get', '--id', id)).toMatchObject({ entries: [{ key: 'salt' }] });
});
