import { expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { flat, respond } from '../../support/cloud/responses.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { GLOBAL, leaving, ORDERS } from '../../support/scenes/old-project.ts';
import { byHand, openShop, SHOP } from '../../support/scenes/watching.ts';
import { declareServices, openServices, theOne } from '../../support/yandex-services/steps.ts';
import { createYcInside } from '../../support/yc-inside.ts';

const email = (id: string) => `${id}@acme-shop.iam.gserviceaccount.com`;
const robot = (id: string) => `serviceAccount:${email(id)}`;
const ADVICE = /First disable \w+ or take its access away, and wait a week\./;

async function grant(cloud: Cloud, roles: Readonly<Record<string, readonly string[]>>) {
  const bindings = Object.entries(roles).map(([role, members]) => ({ role, members }));
  await byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

/** The report and the file, each on one line. */
async function written(cloud: AnyCloud, ...urns: readonly string[]) {
  const named = urns.length === 0 ? [] : ['--unmanaged', ...urns.flatMap((urn) => ['--target', urn])];
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml', ...named]);
  return [stdout, cloud.readText('clean-up.yaml').replace(/^#/gm, '')].map(flat);
}

const deletes = ({ emulator }: Cloud) => emulator.requests.filter(({ method }) => method === 'DELETE');

test('"no dependents found" is said only where the cloud knows the users, in each format', async () => {
  const cloud = await openShop([ORDERS]);
  const leave = leaving(cloud);
  await Promise.all([leave.bucket('acme-old'), leave.topic('spare'), leave.sql('old')]);
  const claims = async (format: string) => {
    const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', '--format', format]);
    expect(stdout).toContain('acme-old');
    return flat(stdout).split('no dependents found').length - 1;
  };
  for (const format of ['human', 'markdown', 'html']) expect(await claims(format)).toBe(0);
  await Promise.all([leave.disk('old'), leave.compute(GLOBAL, 'addresses', 'old')]);
  await leave.compute(GLOBAL, 'healthChecks', 'old', { type: 'TCP', tcpHealthCheck: { port: 80 } });
  expect(await claims('human')).toBe(3);
});

test('a clean-up names the accounts whose roles reach each service, and still deletes', async () => {
  const cloud = await openShop([ORDERS]);
  const leave = leaving(cloud);
  const [bucket, subscription] = [await leave.bucket('acme-old'), await leave.subscription('old', 'orders')];
  const account = await leave.made(
    `POST iam v1/${SHOP}/serviceAccounts`,
    { accountId: 'retired' },
    `iam:serviceAccounts:${SHOP}/serviceAccounts/${email('retired')}`,
  );
  const role = { includedPermissions: ['pubsub.subscriptions.consume'] };
  await byHand(cloud, 'ann', `POST iam v1/${SHOP}/roles`, { roleId: 'puller', role });
  await grant(cloud, {
    'roles/storage.objectViewer': [robot('reader'), 'user:ann@acme.example', `deleted:${robot('gone')}?uid=1`],
    'roles/firebase.sdkAdminServiceAgent': [robot('mobile')],
    [`${SHOP}/roles/puller`]: [robot('worker')],
    'roles/iam.serviceAccountUser': [robot('deployer'), robot('retired')],
    'roles/iam.roleViewer': [robot('auditor')],
    'roles/editor': ['serviceAccount:4200@cloudservices.gserviceaccount.com'],
  });
  for (const text of await written(cloud, bucket, subscription, account)) {
    const accountsOf = (urn: string) =>
      text.split(`${urn} These accounts reach the service by a role on ${SHOP}: `)[1]?.split(/ google:| First/)[0];
    expect([bucket, subscription, account].map(accountsOf)).toEqual([
      `${email('mobile')}: roles/firebase.sdkAdminServiceAgent ${email('reader')}: roles/storage.objectViewer`,
      `${email('worker')}: ${SHOP}/roles/puller`,
      `${email('deployer')}: roles/iam.serviceAccountUser`,
    ]);
    expect(text).toContain('Programs may use these unseen');
    expect(text).toMatch(ADVICE);
  }
  await cloud.confirm('apply clean-up.yaml');
  expect(deletes(cloud)).toHaveLength(3);
});

test('a disk and a topic get no such warning', async () => {
  const cloud = await openShop([ORDERS]);
  for (const text of await written(cloud, await leaving(cloud).disk('old'), await leaving(cloud).topic('old')))
    expect(text).not.toMatch(/Programs|week|backup/);
});

test('an unreadable policy is told, and keeps nothing', async () => {
  const cloud = await openShop([ORDERS]);
  const bucket = await leaving(cloud).bucket('acme-old');
  respond(cloud, `${SHOP}:getIamPolicy`, 403, { error: { code: 403, message: 'denied' } }, 'POST');
  for (const text of await written(cloud, bucket)) {
    expect(text).toContain(`${bucket} The roles that reach the service were not checked`);
    expect(text).toMatch(ADVICE);
  }
});

const instance = (name: string, more = {}) => ({
  name,
  region: 'us-east1',
  databaseVersion: 'MYSQL_8_0',
  settings: { tier: 'db-n1-standard-1' },
  ...more,
});

function leaveDatabase(cloud: Cloud) {
  const list = `${SHOP}/instances/old/databases`;
  return leaving(cloud).made(`POST sqladmin v1/${list}`, { name: 'shop' }, `sqladmin:instances.databases:${list}/shop`);
}

test('a Cloud SQL instance leaves a final backup with its databases, and its replica none', async () => {
  const cloud = await openShop([ORDERS]);
  const { sql, made } = leaving(cloud);
  const primary = await sql('old', { finalBackupConfig: { enabled: true, retentionDays: 90 } });
  const copy = instance('copy', { masterInstanceName: 'old' });
  const replica = await made(`POST sqladmin v1/${SHOP}/instances`, copy, `sqladmin:instances:${SHOP}/instances/copy`);
  const database = await leaveDatabase(cloud);
  for (const text of await written(cloud, primary, replica, database)) expect(text).toContain(`expires: ${primary}`);
  await cloud.confirm('apply clean-up.yaml');
  expect(deletes(cloud).map(({ query }) => query)).toEqual([
    {},
    { enableFinalBackup: ['true'], finalBackupTtlDays: ['90'], finalBackupDescription: [expect.any(String)] },
  ]);
  const answer = await fetch(`${cloud.emulator.url}/v1/${SHOP}/backups`, {
    headers: { authorization: 'Bearer ann', 'x-forwarded-host': 'sqladmin.googleapis.com' },
  });
  expect(Object.values((await answer.json()) as object).flat()).toMatchObject([{ type: 'FINAL', instance: 'old' }]);
});

test("a stack's own orphans get the warning and the backup too", async () => {
  const unprotected = { protect: false };
  const cloud = await openShop([
    ORDERS,
    google('sql', 'sqladmin.instances.ensure', instance(`${SHOP}/instances/old`), unprotected),
    google('db', 'sqladmin.instances.databases.ensure', { name: `${SHOP}/instances/old/databases/shop` }, unprotected),
    google('user', 'sqladmin.instances.users.ensure', {
      name: `${SHOP}/instances/old/users/shop`,
      password: "{{ 'correct-horse-9' | secret }}",
    }),
    google(
      'files',
      'storage.buckets.ensure',
      { name: 'acme-files', project: 'acme-shop', location: 'US' },
      unprotected,
    ),
  ]);
  await grant(cloud, { 'roles/cloudsql.client': [robot('shop')], 'roles/editor': [robot('legacy')] });
  cloud.declare([ORDERS]);
  for (const text of await written(cloud)) {
    expect(text.split(`${email('shop')}: roles/cloudsql.client`)).toHaveLength(2);
    expect(text.split(`${email('legacy')}: roles/editor`)).toHaveLength(3);
  }
  await cloud.confirm('apply clean-up.yaml');
  expect(deletes(cloud).filter(({ path }) => path.includes('/instances/'))).toMatchObject([
    { query: { enableFinalBackup: ['true'] } },
  ]);
  expect((await cloud.report('orphans playbook.yaml')).orphans).toEqual([]);
});

test('if Google refuses the final backup, the databases stay', async () => {
  const cloud = await openShop([ORDERS]);
  await written(cloud, await leaving(cloud).sql('old'), await leaveDatabase(cloud));
  respond(cloud, '/instances/old(?!/)', 400, { error: { code: 400, message: 'No backup.' } }, 'DELETE');
  const { steps } = await cloud.report(`apply clean-up.yaml --confirm ${await cloud.digestOf('apply clean-up.yaml')}`);
  expect(steps).toMatchObject([{ outcome: 'blocked' }, { outcome: 'failed' }]);
  expect(deletes(cloud).map(({ path }) => path)).toEqual([`/v1/${SHOP}/instances/old`]);
});

test('on Yandex, the roles on the folder count', async () => {
  const app = ['iam.service_account', { name: 'app' }] as const;
  const cloud = await openServices({
    app,
    token: ['lockbox.secret', { name: 'token' }, { protect: false }],
  });
  const { id } = theOne(cloud, 'iam service-account');
  const yc = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
  for (const role of ['lockbox.payloadViewer', 'dns.editor']) {
    const line = `resource-manager folder add-access-binding --id ${FOLDER} --role ${role} --subject serviceAccount:${id}`;
    await yc.run([...line.split(' '), '--folder-id', FOLDER], 20);
  }
  declareServices(cloud, { net: ['vpc.network', { name: 'net' }] });
  for (const text of await written(cloud)) {
    expect(text).toContain(`on folder ${FOLDER}: app (${id}): lockbox.payloadViewer `);
    expect(text).toMatch(/Programs may use these unseen:.*service_account\S+ The roles on folder \S+ give no clue/);
    expect(text).toMatch(ADVICE);
  }
});

test('on Yandex, the way to delete an unmanaged secret has the warning too', async () => {
  const cloud = await openServices({ app: ['iam.service_account', { name: 'app' }] });
  const { id } = theOne(cloud, 'iam service-account');
  const yc = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
  for (const line of [
    'lockbox secret create --name token',
    `resource-manager folder add-access-binding --id ${FOLDER} --role lockbox.payloadViewer --subject serviceAccount:${id}`,
  ])
    await yc.run([...line.split(' '), '--folder-id', FOLDER], 20);
  const search = ['orphans', 'playbook.yaml', '--unmanaged'];
  const { stdout: report } = await cloud.run(search);
  expect(report).toMatch(/destroy --include-found.*take its access away, and wait a week/);
  const [urn = ''] = /yandex:lockbox\S+/.exec(report) ?? [];
  const answer = flat((await cloud.run([...search, '--plan-destroy', 'clean-up.yaml', '--target', urn])).stdout);
  expect(answer).toContain(`on folder ${FOLDER}: app (${id}): lockbox.payloadViewer `);
  expect(answer.match(/wait a week/g)).toHaveLength(1);
  expect(answer).not.toContain('write the clean-up again');
});

test("on Yandex, the older service's roles count for a registry", async () => {
  const app = ['iam.service_account', { name: 'app' }] as const;
  const images = ['cloudregistry.registry', { name: 'images', registry_kind: 'docker' }, { protect: false }] as const;
  const cloud = await openServices({ app, images });
  const { id } = theOne(cloud, 'iam service-account');
  const binding = `--id ${FOLDER} --role container-registry.images.puller --subject serviceAccount:${id}`;
  const yc = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
  await yc.run(`resource-manager folder add-access-binding ${binding} --folder-id ${FOLDER}`.split(' '), 20);
  declareServices(cloud, { app });
  for (const text of await written(cloud)) expect(text).toContain(`app (${id}): container-registry.images.puller`);
});
