import { describe, expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { RECORDS } from '../support/services.ts';

const LOGS = only(EVERYTHING, 'logs');
const log_options = { log_group_id: '{{ steps.logs.resource.id }}' };
const APP: Steps = { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] };
const API: Steps = {
  app: ['serverless.api_gateway', { name: 'app', spec: { openapi: '3.0.0', info: {}, paths: {} } }],
};
const PRUNE = ['plan', 'playbook.yaml', '--prune', '--format', 'json'];

test.each([
  ['container', APP],
  ['API gateway', API],
])('the prune of a log group names the %s that keeps sending its logs there', async (noun, steps) => {
  const cloud = await openServices(edited({ ...LOGS, ...steps }, { app: { log_options } }));
  declareServices(cloud, steps);
  expect((await cloud.run(PRUNE)).stdout).toMatch(
    new RegExp(`The ${noun} app \\(\\w+\\) sends its logs to this group`),
  );
});

test('a writer that is pruned with its log group is not named', async () => {
  const kept = only(EVERYTHING, 'net');
  const cloud = await openServices(edited({ ...kept, ...LOGS, ...APP }, { app: { log_options } }));
  declareServices(cloud, kept);
  expect((await cloud.run(PRUNE)).stdout).not.toContain('sends its logs');
  await cloud.applied('--prune');
  expect(census(cloud)).toEqual({ network: 1 });
});

test('one apply moves the logs elsewhere and prunes their former group', async () => {
  const cloud = await openServices(edited({ ...LOGS, ...APP }, { app: { log_options } }));
  declareServices(cloud, edited(APP, { app: { log_options: {} } }));
  await cloud.applied('--prune');
  expect(census(cloud)).not.toHaveProperty('logging group');
});

async function destroyProblems(cloud: YcCloud): Promise<string> {
  return (await cloud.run(['destroy', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
}

describe('deletion', () => {
  test('kinds that hold data are protected by default', async () => {
    const names = ['secret', 'kms', 'bucket', 'registry', 'folder'];
    const unreleased = Object.entries(edited(only(EVERYTHING, ...names), { kms: { deletion_protection: false } }));
    const cloud = await openServices(
      Object.fromEntries(unreleased.map(([name, [kind, input]]) => [name, [kind, input]])),
    );
    await destroy(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

  test("a zone with somebody else's record stays", async () => {
    const cloud = await openServices(RECORDS);
    await cloud.yc(
      'dns',
      'zone',
      'add-records',
      '--id',
      theOne(cloud, 'dns zone').id,
      '--record',
      'mail 60 A 10.0.0.9',
    );
    expect(await destroyProblems(cloud)).toContain('It contains the record set mail.shop.internal./A');
  });

  test('a folder goes only when it is empty', async () => {
    const cloud = await openServices(only(EVERYTHING, 'folder'));
    const folderId = Object.values(cloud.fake.state().folders).find(({ name }) => name === 'staging')?.id ?? '';
    const row = { name: 'theirs', folder_id: folderId };
    cloud.fake.change(({ services }) =>
      Object.assign(services, { 'storage bucket': { theirs: { id: 'theirs', folderId, row, parts: {} } } }),
    );
    expect(await destroyProblems(cloud)).toContain('The folder is not empty: storage_bucket theirs');
    cloud.fake.change(({ services }) => {
      delete services['storage bucket'];
      services['compute filesystem'] = { etn1: { id: 'etn1', folderId, row: { id: 'etn1' }, parts: {} } };
    });
    expect(await destroyProblems(cloud)).toContain('The folder is not empty: compute filesystem etn1');
  });

  test('a folder stays while one of its services cannot be listed', async () => {
    const cloud = await openServices(only(EVERYTHING, 'folder'));
    cloud.fake.addFaults({ match: 'compute snapshot list', action: { kind: 'exit' } });
    expect((await destroy(cloud)).code).toBe(5);
    expect(writesOf(cloud)).toEqual([]);
  });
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

test("destroy holds an address that has the cloud's protection, and deletes the rest", async () => {
  const address = { name: 'ip', zone_id: 'ru-central1-a', deletion_protection: true };
  const cloud = await openServices({ ...only(EVERYTHING, 'net'), ip: ['vpc.address', address] });
  const { summary } = await cloud.json('destroy', 'playbook.yaml');
  expect(summary).toMatchObject({ held: 1, blocked: 0, delete: 1 });
});
