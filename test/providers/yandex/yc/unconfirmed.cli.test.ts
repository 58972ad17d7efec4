// Answers of `yc` that no document confirms.
import { describe, expect, test } from 'vitest';
import type { FakeYcFaultAction, FakeYcKnobs, ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { outcomes } from '../../../support/cloud/yandex.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { APP, RECORDS, ROUTED } from '../support/services.ts';

const CLUSTER = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg');
const withCluster = copying(() => openServices(CLUSTER));

test.each<FakeYcKnobs>([
  { dialect: '0.x', version: '1.40.0', deleteOutput: '{}', emptyList: 'null', services: { partLists: 'array' } },
  { prefixRpcErrors: true, updateNotice: true, deleteOutput: 'null', reverseRules: true },
])('resources come and go with %j', async (knobs) => {
  const rules = [22, 443].map((port) => ({ direction: 'ingress', protocol: 'tcp', port, cidr: '10.0.0.0/8' }));
  const cloud = await openYcWithKnobs(knobs);
  declareServices(cloud, {
    ...only(EVERYTHING, 'net', 'zone', 'web'),
    group: ['vpc.security_group', { name: 'group', network_dependency: 'net', rules }],
  });
  await settled(cloud);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

test('a yc without the v0 tree stops the plan of a registry', async () => {
  const cloud = await openYcWithKnobs({ services: { unknownCommand: 'cloud-registry v0' } });
  declareServices(cloud, only(EVERYTHING, 'registry'));
  expect((await cloud.plan()).plan.steps).toMatchObject([
    { change: 'blocked', diagnostics: [{ code: 'UNSUPPORTED' }] },
  ]);
});

test('a registry whose kind yc spells otherwise has a command to make it by hand', async () => {
  const cloud = await openYcWithKnobs({ services: { upperCaseRegistry: true } });
  declareServices(cloud, only(EVERYTHING, 'registry'));
  expect(stepAt((await cloud.converge()).report, 'registry').diagnostics[0]?.hint).toContain(
    '--registry-kind DOCKER --registry-type LOCAL',
  );
});

test('an update whose flag yc does not know fails, and leaves nothing open', async () => {
  const steps = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'targets');
  const cloud = await openServices(steps);
  declareServices(cloud, edited(steps, { targets: { description: 'Web' } }));
  const stderr = 'ERROR: unknown flag: --description';
  cloud.fake.addFaults({ match: 'load-balancer target-group update', action: { kind: 'exit', stderr } });
  expect(outcomes(await cloud.converge())).toMatchObject({ targets: 'failed' });
  expect((await cloud.recover('--credential', 'sandbox')).document).toMatchObject({ resolved: [], unresolved: [] });
});

test('a user is not created in another way if yc does not know --generate-password', async () => {
  const cloud = await withCluster();
  declareServices(cloud, { ...CLUSTER, user: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }] });
  const stderr = 'ERROR: unknown flag: --generate-password';
  cloud.fake.addFaults({ match: 'managed-postgresql user create', action: { kind: 'exit', stderr } });
  expect(outcomes(await cloud.converge())).toMatchObject({ user: 'failed' });
  expect(writesOf(cloud)).toHaveLength(1);
  expect((await cloud.recover('--credential', 'sandbox')).document).toMatchObject({ resolved: [], unresolved: [] });
});

test.each([null, { a: 'b' }])('a bucket whose tags are shown as %j is not taken for ours', async (tags) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { files: ['storage.bucket', { name: 'files' }] });
  cloud.fake.addFaults({ match: 'storage bucket get', action: { kind: 'patch', set: { tags } } });
  expect(outcomes(await cloud.converge())).toEqual({ files: 'uncertain' });
});

test('a list that prints nothing is not taken for an empty one', async () => {
  const cloud = await openYcWithKnobs({ emptyList: '' });
  declareServices(cloud, only(EVERYTHING, 'account'));
  expect(await changes(cloud)).toEqual({ account: 'blocked' });
});

test('a password with a final line break is not sent, because yc may keep or drop it', async () => {
  const cloud = await withCluster();
  const user = { cluster_id: theOne(cloud, 'managed-postgresql cluster').id, name: 'app', password: '{{ env.PW }}' };
  declareServices(cloud, { user: ['postgresql.user', user] });
  cloud.writeText('.config/infra/config.yaml', `${cloud.readText('.config/infra/config.yaml')}expose_env: [PW]\n`);
  const run = (...argv: readonly string[]) => cloud.run([...argv, '--format', 'json'], { PW: 'long-enough\n' });
  const { digest } = JSON.parse((await run('plan', 'playbook.yaml')).stdout);
  expect((await run('apply', 'playbook.yaml', '--confirm', digest)).stdout).toContain('has a line break');
  expect(writesOf(cloud)).toEqual([]);
});

test.each<[string, FakeYcFaultAction]>([
  ['is an object', { kind: 'exit', code: 0, stdout: '{"snapshots":[{"id":"fd81"}]}' }],
  ['is unknown to yc', { kind: 'exit', stderr: 'ERROR: unknown command "snapshot" for "yc compute"' }],
])('a folder stays while the list of one of its services %s', async (_, action) => {
  const cloud = await openServices(only(EVERYTHING, 'folder'));
  cloud.fake.addFaults({ match: 'compute snapshot list', action });
  expect((await destroy(cloud)).code).toBe(5);
  expect(writesOf(cloud)).toEqual([]);
});

test('a folder goes although yc has lost the commands of Container Registry', async () => {
  const cloud = await openServices(only(EVERYTHING, 'folder'), { services: { unknownCommand: 'container registry' } });
  expectExit(await destroy(cloud), 0);
  expect(writesOf(cloud)).toEqual(['resource-manager folder delete']);
});

test.each([
  ['beside "done: false" does not end it', { done: false, error: { code: 9 } }, 1, 'changed'],
  ['of another shape leaves it pending', { done: true, error: 'failed' }, 100, 'pending'],
])("an operation's error %s", async (_, set, times, outcome) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] });
  cloud.fake.addFaults({ match: 'operation get', nth: 1, times, action: { kind: 'patch', set } });
  expect(outcomes(await cloud.converge())).toEqual({ app: outcome });
});

test('a description that stays causes no update without flags', async () => {
  const network = (description?: string) => ({ net: ['vpc.network', { name: 'net', description }] }) as const;
  const cloud = await openServices(network('Old'));
  declareServices(cloud, network());
  await settled(cloud, '--no-prune');
  expect(writesOf(cloud)).toEqual(['vpc network add-labels']);
});

test('a rule for all TCP ports is the same with and without its ports', async () => {
  const rules = [{ direction: 'egress', protocol: 'tcp', from_port: 0, to_port: 65_535, cidr: '10.0.0.0/8' }];
  const group = ['vpc.security_group', { name: 'group', network_dependency: 'net', rules }] as const;
  const cloud = await openServices({ ...only(EVERYTHING, 'net'), group });
  expect(await changes(cloud)).toEqual({});
  cloud.fake.change(({ resources }) => {
    for (const rule of Object.values(resources.security_group).flatMap((one) => one.rules))
      Object.assign(rule, { ports: undefined });
  });
  expect(await changes(cloud)).toEqual({});
});

test('a container that was never deployed has no drift after adopt --write', async () => {
  const cloud = await openYcWithKnobs({});
  declareServices(cloud, { container: ['serverless.container', { name: 'web', image: 'cr.yandex/x/app:1' }] });
  const stderr = 'ERROR: rpc error: code = FailedPrecondition desc = the image is not there';
  cloud.fake.addFaults({ match: 'serverless container revision deploy', action: { kind: 'exit', stderr } });
  await cloud.converge();
  const adopt = (...flags: string[]) => cloud.run(['adopt', 'playbook.yaml', '--write', '--format', 'json', ...flags]);
  await adopt('--confirm', JSON.parse((await adopt()).stdout).digest);
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).resources).toMatchObject([{ drift: 'in_sync' }]);
});

test('the settings of a first deployment that failed count as never applied', async () => {
  const cloud = await openYcWithKnobs({});
  declareServices(cloud, {
    container: ['serverless.container', { name: 'web', image: 'cr.yandex/x/app:1', memory_mib: 256 }],
  });
  const stderr = 'ERROR: rpc error: code = FailedPrecondition desc = the image is not there';
  cloud.fake.addFaults({ match: 'serverless container revision deploy', action: { kind: 'exit', stderr } });
  await cloud.converge();
  await cloud.run(['recover', 'playbook.yaml']);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  const { write } = await cloud.json('adopt', 'playbook.yaml', '--write');
  expect(write.files).toEqual([]);
});

describe('an answer that no document confirms fails closed', () => {
  const guarded = edited(only(RECORDS, 'net', 'zone'), { zone: { deletion_protection: true } });
  const bucket: Steps = { files: ['storage.bucket', { name: 'files', labels: { a: 'b' } }] };
  test.each<[string, ServiceKnobs, Steps, Steps]>([
    ['web', { lastRecordWins: true }, guarded, { ...RECORDS, ...guarded }],
    ['app', { deployInherits: true }, APP, edited(APP, { app: { environment: undefined } })],
    ['zone', { ignoresFalse: true }, guarded, edited(guarded, { zone: { deletion_protection: false } })],
    ['files', { mergesLabels: true }, bucket, edited(bucket, { files: { labels: undefined } })],
    ['registry', { upperCaseRegistry: true }, APP, { ...APP, ...only(EVERYTHING, 'registry') }],
    ['k8s', { grantsAreLate: true }, ROUTED, { ...ROUTED, ...only(EVERYTHING, 'account', 'editor', 'k8s') }],
  ])('%s with %j', async (step, services, before, after) => {
    const cloud = await openServices(before, { services });
    declareServices(cloud, after);
    expect(outcomes(await cloud.converge())[step]).toBe('uncertain');
  });

  test('a refused read does not prove a deletion', async () => {
    const cloud = await openServices(only(EVERYTHING, 'account'), { services: { missing: 'denied' } });
    expectExit(await destroy(cloud), 7);
  });
});
