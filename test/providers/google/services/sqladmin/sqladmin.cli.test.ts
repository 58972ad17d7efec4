import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { planOf, pruneTo, statusOf } from '../../support/edits.ts';
import { ensureNamed } from '../support/one-step.ts';
import { flags, SERVER } from './support/server.ts';

describe('Cloud SQL', () => {
  const instance = (id: string, fields: JsonObject = {}) =>
    google(id, 'sqladmin.instances.ensure', {
      name: `${PROJECT}/instances/${id}`,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier: 'db-f1-micro' },
      ...fields,
    });
  const user = (step: string, id: string, host: string) =>
    google(step, 'sqladmin.instances.users.ensure', {
      name: `${PROJECT}/instances/main/users/${id}`,
      host,
      password: "{{ 'correct-horse-9' | secret }}",
    });

  it('promotes a replica only for a declared instanceType', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [instance('main'), instance('spare', { masterInstanceName: 'main' })]);
    expect((await planOf(cloud, [instance('main'), instance('spare')], '--prune')).stdout).toContain('To promote');
    const promoted = instance('spare', { instanceType: 'CLOUD_SQL_INSTANCE' });
    const { plan, writes } = await applySteps(cloud, [instance('main'), promoted]);
    expect(JSON.stringify(plan)).toContain('can never follow its primary again');
    expect(writes).toMatchObject([{ method: 'POST', path: `/v1/${PROJECT}/instances/spare/promoteReplica` }]);
  });

  it('keeps two users of one name apart by their hosts', async () => {
    const cloud = await openProject();
    const [inside, local] = [user('inside', 'app', '10.%'), user('local', 'app@localhost', 'localhost')];
    const { writes } = await applySteps(cloud, [instance('main'), inside, local]);
    expect(writes.slice(1).map(({ body }) => body)).toEqual([
      { name: 'app', host: '10.%', password: 'correct-horse-9' },
      { name: 'app', host: 'localhost', password: 'correct-horse-9' },
    ]);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    const flags = ['--kind', 'sqladmin.instances.users', '--credential', 'reader', '--endpoint', cloud.emulator.url];
    expect((await cloud.run(['import', '--no-short', '--from', PROJECT, ...flags])).stdout).toMatch(
      /users\/app@10\.%[\s\S]*users\/app@localhost/,
    );
    const pruned = await pruneTo(cloud, [instance('main'), inside]);
    expect(pruned.writes).toMatchObject([{ method: 'DELETE', query: { name: ['app'], host: ['localhost'] } }]);
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
    const moved = await planOf(cloud, [instance('main'), user('inside', 'app', '%')]);
    expect(moved.stdout).toContain("host can't be changed in place");
  });

  it("removes a label that has left the step without --prune, and keeps somebody else's", async () => {
    const cloud = await openProject();
    const labelled = (userLabels: JsonObject) => instance('main', { settings: { tier: 'db-f1-micro', userLabels } });
    await applySteps(cloud, [labelled({ env: 'prod', team: 'shop' })]);
    const path = `/v1/${PROJECT}/instances/main`;
    await cloud.outOfBand('PATCH', path, { settings: { userLabels: { owner: 'ann' } } }, 'sqladmin');
    const { writes } = await applySteps(cloud, [labelled({ env: 'prod' })]);
    expect(writes).toMatchObject([{ body: { settings: { userLabels: { team: null } } } }]);
    expect(JSON.stringify(writes)).not.toContain('"owner":null');
  });
});

it('compares MySQL by its installed minor version, which never goes down', async () => {
  const { cloud, plan, apply } = await openWorkload('sqladmin.instances', 'instances/main', {
    ...SERVER,
    databaseVersion: 'MYSQL_8_0',
  });
  const minor = (number: number) => ({ databaseVersion: `MYSQL_8_0_${number}` });
  const patch = (fields: object) => cloud.outOfBand('PATCH', `/v1/${PROJECT}/instances/main`, fields);
  await patch({ databaseInstalledVersion: 'MYSQL_8_0_41' });
  await expect(patch(minor(37))).rejects.toThrow('downgraded');
  expect(await plan(minor(37))).toMatchObject({ change: 'blocked' });
  expect(await plan(minor(41))).toMatchObject({ change: 'none' });
  expect((await plan({ settings: { ...SERVER.settings, autoUpgradeEnabled: true } })).dangers).toEqual([
    'irreversible',
  ]);
  expect((await plan(minor(42))).dangers).toEqual(['irreversible', 'stopped-workload']);
  await apply(minor(42));
});

describe('a value that Google derives', () => {
  it("stays as a replica's flag", async () => {
    const primary = google('main', 'sqladmin.instances.ensure', {
      name: `${PROJECT}/instances/main`,
      ...SERVER,
      ...flags('cloudsql.logical_decoding'),
    });
    const replica = await openWorkload(
      'sqladmin.instances',
      'instances/copy',
      { ...SERVER, masterInstanceName: 'main' },
      [primary],
    );
    expect((await replica.apply(flags('log_connections'))).bodies).toMatchObject([
      flags('log_connections', 'cloudsql.logical_decoding'),
    ]);
  });
});

it("creates MySQL's IAM user by its whole address, and finds it by its short name", async () => {
  const instance = `${PROJECT}/instances/main`;
  const cloud = await openProject();
  const { writes } = await applySteps(cloud, [
    google('main', 'sqladmin.instances.ensure', {
      name: instance,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier: 'db-f1-micro' },
    }),
    ...ensureNamed('sqladmin.instances.users', `${instance}/users/ann`, {
      type: 'CLOUD_IAM_USER',
      iamEmail: 'ann@acme.example',
    }),
  ]);
  expect(writes.at(-1)?.body).toMatchObject({ name: 'ann@acme.example' });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('none');
});

const MAILER = 'mailer@acme-logs.iam';

it.each([
  ['sqladmin.instances.users', `instances/main/users/${MAILER}`, { type: 'CLOUD_IAM_SERVICE_ACCOUNT' }],
  [
    'sqladmin.instances.users',
    'instances/main/users/mailer',
    { type: 'CLOUD_IAM_SERVICE_ACCOUNT', iamEmail: `${MAILER}.gserviceaccount.com` },
  ],
  ['alloydb.clusters.users', `locations/us-east1/clusters/main/users/${MAILER}`, { userType: 'ALLOYDB_IAM_USER' }],
])('an IAM user waits for its new account: %s %s', async (kind, name, fields) => {
  const cloud = await openProject();
  cloud.declare([
    ...ensureNamed(kind, `${PROJECT}/${name}`, fields),
    google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', accountId: 'mailer' }),
  ]);
  expect(stepAt((await cloud.plan()).plan, 'it').depends_on).toEqual(['account']);
});

it("plans no downgrade after Cloud SQL's maintenance, and says so", async () => {
  const version = (date: number) => ({ maintenanceVersion: `POSTGRES_16_4.R${date}.01_02` });
  const { cloud, plan, apply } = await openWorkload('sqladmin.instances', 'instances/main', version(20240910));
  expect(await statusOf(cloud, 'PATCH', 'sqladmin', `v1/${PROJECT}/instances/main`, version(20250302))).toBe(200);
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'FIELD_MOVED' }] });
  expect((await apply(version(20250601))).bodies).toMatchObject([version(20250601)]);
});

it.each([
  ['MYSQL_8_0', 'CLOUD_IAM_SERVICE_ACCOUNT', 'app@acme-logs.iam.gserviceaccount.com', 'app'],
  ['MYSQL_8_0', 'CLOUD_IAM_GROUP', 'Ops@Acme.example', 'Ops@acme.example'],
  ['POSTGRES_16', 'CLOUD_IAM_USER', 'ann@acme.example', 'ann@acme.example'],
])('finds and prunes the user that %s makes of the %s %s', async (databaseVersion, type, address, kept) => {
  const instance = google('db', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/db`, databaseVersion });
  const name = `instances/db/users/${address}`;
  const { cloud } = await openWorkload('sqladmin.instances.users', name, { type }, [instance]);
  const hasUser = () => Object.keys(cloud.state.resources).some((key) => key.endsWith(`/users/${kept}`));
  expect(hasUser()).toBe(true);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  await applySteps(cloud, [instance], { prune: true });
  expect(hasUser()).toBe(false);
});

it("does not take MySQL's user of another domain for the declared one", async () => {
  const instance = google('db', 'sqladmin.instances.ensure', {
    name: `${PROJECT}/instances/db`,
    databaseVersion: 'MYSQL_8_0',
  });
  const named = (domain: string) => `instances/db/users/ann@${domain}`;
  const user = await openWorkload('sqladmin.instances.users', named('acme.example'), { type: 'CLOUD_IAM_USER' }, [
    instance,
  ]);
  expect((await user.plan({ name: `${PROJECT}/${named('other.example')}` })).change).toBe('create');
});
