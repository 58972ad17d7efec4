import { expect, test } from 'vitest';
import { type Cloud, codesOf } from '../../support/cloud/google.ts';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { cleanUp, leaving, ORDERS, service } from '../../support/scenes/old-project.ts';
import { READER, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { ZONE } from '../../support/scenes/unmanaged.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';

const OLD = `google:pubsub:topics:${SHOP}/topics/old`;
const BESIDE = 'playbook.yaml --from-terraform tf.json';
const oldStep = (verb: string) => google('old', `pubsub.topics.${verb}`, { name: `${SHOP}/topics/old` });
const withoutPlaybook = (cloud: Cloud) => `--from ${SHOP} --credential reader --endpoint ${cloud.emulator.url}`;

const shop = rewinding(async () => {
  const cloud = await openShop([ORDERS]);
  await leaving(cloud).topic('old');
  cloud.writeText('tf.json', stateOf([]));
  cloud.writeText('.config/infra/config.yaml', READER);
  return { cloud, ...leaving(cloud) };
});

async function expectKept(cloud: Cloud, urns: string | readonly string[], why: string | RegExp, words?: string) {
  const { reasons, file } = await cleanUp(cloud, [urns].flat(), words);
  expect(reasons).toMatch(why);
  expect(file).toBeNull();
}

async function expectDeleted(cloud: Cloud, urns: readonly string[], words?: string) {
  expect((await cleanUp(cloud, urns, words)).reasons).toBe('');
  await cloud.confirm('apply clean-up.yaml');
  const { unmanaged, orphans } = await cloud.report('orphans playbook.yaml --unmanaged');
  expect([...unmanaged, ...orphans].filter(({ urn }) => urns.includes(urn))).toEqual([]);
}

async function own(cloud: Cloud, step: Step) {
  cloud.declare([ORDERS, step]);
  await cloud.applied();
}

test('takes nothing unmanaged without --target, and takes no pattern or short name', async () => {
  const { cloud } = await shop();
  expect((await cleanUp(cloud, [])).file).toBeNull();
  for (const word of ['google:pubsub:topics:*', 'old']) {
    const { diagnostics } = await cloud.report(
      `orphans playbook.yaml --unmanaged --plan-destroy x.yaml --target ${word}`,
    );
    expect(codesOf(diagnostics)).toEqual(['UNKNOWN_STEP']);
  }
});

test('keeps a resource whose user is not named', async () => {
  const { cloud, subscription } = await shop();
  await subscription('reader', 'old');
  await expectKept(cloud, OLD, 'used by subscriptions/reader, which stays');
});

test('a script gets the reason as a diagnostic', async () => {
  const { cloud, subscription } = await shop();
  await subscription('reader', 'old');
  for (const words of ['playbook.yaml', withoutPlaybook(cloud)]) {
    const { diagnostics } = await cloud.report(`orphans ${words} --unmanaged --plan-destroy x.yaml --target ${OLD}`);
    expect(diagnostics.at(-1)).toMatchObject({
      code: 'NOT_PRUNED',
      urn: OLD,
      detail: expect.stringContaining('reader'),
    });
  }
});

test('--exclude wins over --target', async () => {
  expect((await cleanUp((await shop()).cloud, [OLD], `playbook.yaml --exclude ${OLD}`)).file).toBeNull();
});

test("the header says that a subscription's messages and a machine's boot disk are lost", async () => {
  const { cloud, subscription, machine } = await shop();
  const disks = [{ boot: true, autoDelete: true, initializeParams: {} }];
  const { file } = await cleanUp(cloud, [await subscription('reader', 'old'), await machine('vm', { disks })]);
  expect(file).toMatch(/Its data is deleted.*Goes along: \S*disks\/vm.*Goes along: the messages/s);
});

test('keeps what a step uses that was never applied', async () => {
  const { cloud } = await shop();
  cloud.declare([ORDERS, service('api', `${SHOP}/topics/old`)]);
  await expectKept(cloud, OLD, 'used by api (stack prod)');
});

test('keeps a resource whose users were not checked', async () => {
  const { cloud } = await shop();
  cloud.deny('serviceAccounts');
  await expectKept(cloud, OLD, 'dependents not checked');
});

test("keeps an instance that contains a stack's database", async () => {
  const { cloud, sql } = await shop();
  const urn = await sql('legacy');
  await own(
    cloud,
    google('db', 'sqladmin.instances.databases.ensure', { name: `${SHOP}/instances/legacy/databases/shop` }),
  );
  await expectKept(cloud, urn, /would take .* along, which must stay: a stack or a state has it/);
});

test("keeps a machine that would take a state's disk along", async () => {
  const { cloud, disk, machine } = await shop();
  await disk('data');
  const urn = await machine('vm', { disks: [{ source: `${ZONE}/disks/data`, autoDelete: true }] });
  const values = { id: `${ZONE}/disks/data`, name: 'data', project: 'acme-shop', zone: 'us-east1-b' };
  cloud.writeText('tf.json', stateOf([stored('compute_disk.data', values)]));
  await expectKept(cloud, urn, /would take .*data.* along/, BESIDE);
});

test('keeps a machine whose boot disk infra.yaml ignores', async () => {
  const { cloud, machine } = await shop();
  const urn = await machine('vm', { disks: [{ boot: true, autoDelete: true, initializeParams: {} }] });
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:compute:disks:*", reason: evidence }]');
  await expectKept(cloud, urn, /along, which must stay: infra.yaml ignores it/);
});

test('keeps a project', async () => {
  await expectKept((await shop()).cloud, 'google:cloudresourcemanager:project:acme-shop', 'never deletes a project');
});

test.each([
  ['declares', 'ensure', 'playbooks: [playbook.yaml, other.yaml]', 'prod'],
  ['reads', 'describe', 'stacks: { prod: { playbooks: [playbook.yaml] }, dev: { playbooks: [other.yaml] } }', 'dev'],
])('keeps what another listed playbook %s', async (does, verb, config, stack) => {
  const { cloud } = await shop();
  cloud.write({ name: 'other', steps: [oldStep(verb)], defaults: { stack } }, 'other.yaml');
  cloud.writeText('infra.yaml', config);
  await expectKept(cloud, OLD, `the step old (stack ${stack}) ${does} it`, 'playbook.yaml --stack prod');
});

test('takes nothing while a listed playbook does not load', async () => {
  const { cloud } = await shop();
  cloud.writeText('other.yaml', 'workflow: [');
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, other.yaml]');
  await expectKept(cloud, OLD, "can't be read: other.yaml");
});

test('keeps what infra.yaml ignores, and what that uses', async () => {
  const { cloud, subscription } = await shop();
  const urn = await subscription('reader', 'old');
  cloud.writeText('infra.yaml', `ignore: [{ urn: "${urn}", reason: a partner }]`);
  await expectKept(cloud, [urn, OLD], /infra.yaml ignores it.*used by subscriptions\/reader/);
});

async function leaveUnfinished(cloud: Cloud, step: Step) {
  await own(cloud, step);
  const lines = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const intent = cloud.rows.findLastIndex(({ type }) => String(type).endsWith('intent'));
  cloud.writeText('.infra/eventlog.jsonl', `${lines.slice(0, intent + 1).join('\n')}\n`);
  cloud.declare([ORDERS]);
}

test('keeps what an unfinished run was creating', async () => {
  const { cloud } = await shop();
  await leaveUnfinished(cloud, google('lost', 'pubsub.topics.ensure', { name: `${SHOP}/topics/lost` }));
  await expectKept(cloud, OLD.replace('old', 'lost'), 'an unfinished run of stack prod');
});

test('keeps each resource of a kind whose names the cloud chooses, while a create of it is unfinished', async () => {
  const { cloud, made } = await shop();
  const channel = { type: 'email', labels: { email_address: 'ops@acme.example' } };
  const step = google('pager', 'monitoring.notificationChannels.ensure', {
    parent: SHOP,
    displayName: 'Pager',
    ...channel,
  });
  await leaveUnfinished(cloud, step);
  await made(`POST monitoring v3/${SHOP}/notificationChannels`, { displayName: 'Renamed', ...channel }, '');
  const { unmanaged } = await cloud.report('orphans playbook.yaml --unmanaged');
  const { urn } = unmanaged.find((one: { urn: string }) => one.urn.includes('Renamed'));
  await expectKept(cloud, urn, 'an unfinished run of stack prod');
});

test("keeps what has Terraform's label, unless a state was read", async () => {
  const { cloud, topic } = await shop();
  const urn = await topic('theirs', { labels: { 'goog-terraform-provisioned': 'true' } });
  await expectKept(cloud, urn, "Terraform's label");
  await expectDeleted(cloud, [urn], `${withoutPlaybook(cloud)} --from-terraform tf.json`);
});

test('takes nothing without a log and a state', async () => {
  const { cloud } = await shop();
  cloud.writeText('none.jsonl', '');
  await expectKept(cloud, OLD, 'neither an event log nor', `${withoutPlaybook(cloud)} --eventlog none.jsonl`);
});

test('takes nothing if a part of the log is unreadable', async () => {
  const { cloud } = await shop();
  cloud.writeText('other.jsonl', `{"broken\n${cloud.readText('.infra/eventlog.jsonl')}`);
  await expectKept(cloud, OLD, 'could not be read', 'playbook.yaml --read-eventlog other.jsonl --skip-invalid');
});

test.each(['prod', 'without-rows'])('takes nothing while the stack %s is locked', async (stack) => {
  const { cloud } = await shop();
  const held = await cloud.log.lock([stack], 0);
  await expectKept(cloud, OLD, 'the event log is locked').finally(() => held.release());
});

test('takes nothing while a state is locked', async () => {
  const { cloud } = await shop();
  cloud.writeText('tf/terraform.tfstate', stateOf([]));
  cloud.writeText('tf/.terraform.tfstate.lock.info', '{}');
  await expectKept(cloud, OLD, 'state is locked', 'playbook.yaml --from-terraform tf');
});

test('takes nothing if a state has claims that infra does not see', async () => {
  const { cloud } = await shop();
  cloud.writeText('tf.json', stateOf([stored('future_widget.w', { id: 'w' })]));
  await expectKept(cloud, OLD, 'Terraform may own it', BESIDE);
});

test("the cloud's protection holds, also for what the protected resource uses", async () => {
  const { cloud, disk, machine, sql } = await shop();
  const urns = [
    await disk('data'),
    await machine('vm', { deletionProtection: true, disks: [{ source: `${ZONE}/disks/data` }] }),
    await sql('db', { deletionProtectionEnabled: true }),
  ];
  await expectKept(cloud, urns, /data: needed by .*deletionProtection .*deletionProtectionEnabled /);
});

test("a key's protection holds", async () => {
  const { cloud, made } = await shop();
  const rings = `${SHOP}/locations/global/keyRings`;
  const ring = await made(`POST cloudkms v1/${rings}?keyRingId=r`, {}, `cloudkms:keyRings:${rings}/r`);
  const key = await made(
    `POST cloudkms v1/${rings}/r/cryptoKeys?cryptoKeyId=k`,
    { purpose: 'ENCRYPT_DECRYPT' },
    `cloudkms:keyRings.cryptoKeys:${rings}/r/cryptoKeys/k`,
  );
  await expectKept(cloud, [ring, key], /: protected/);
});

test('keeps what the cloud has no delete for', async () => {
  const { cloud, compute } = await shop();
  await expectKept(cloud, await compute(`${SHOP}/regions/us-east1`, 'commitments', 'year'), 'no way to delete it');
});

test("keeps an account that has a stack's grant", async () => {
  const { cloud, made } = await shop();
  const email = 'old-robot@acme-shop.iam.gserviceaccount.com';
  const urn = await made(
    `POST iam v1/${SHOP}/serviceAccounts`,
    { accountId: 'old-robot' },
    `iam:serviceAccounts:${SHOP}/serviceAccounts/${email}`,
  );
  await own(
    cloud,
    grant('reads', { project_id: 'acme-shop', role: 'roles/viewer', member: `serviceAccount:${email}` }),
  );
  await expectKept(cloud, urn, 'used by reads (stack prod)');
});

test('keeps two resources that share a URN', async () => {
  const { cloud, made } = await shop();
  for (const _ of [1, 2])
    await made(`POST monitoring v3/${SHOP}/notificationChannels`, { displayName: 'Mail', type: 'email' }, '');
  const { unmanaged } = await cloud.report('orphans playbook.yaml --unmanaged');
  await expectKept(
    cloud,
    unmanaged.find(({ kind }: { kind: string }) => kind.startsWith('monitoring')).urn,
    '2 resources have this URN',
  );
});

test('a container that must be empty goes only with its contents', async () => {
  const { cloud, made } = await shop();
  const clusters = `${SHOP}/locations/us-east1/clusters`;
  const cluster = await made(`POST alloydb v1/${clusters}?clusterId=c`, {}, `alloydb:clusters:${clusters}/c`);
  const instance = await made(
    `POST alloydb v1/${clusters}/c/instances?instanceId=i`,
    { instanceType: 'PRIMARY' },
    `alloydb:clusters.instances:${clusters}/c/instances/i`,
  );
  await expectKept(cloud, cluster, 'it must be empty');
  await expectDeleted(cloud, [cluster, instance]);
});

test('contents and auto-deleted disks go along, named or not, and a snapshot keeps no disk', async () => {
  const { cloud, made, sql, disk, machine, compute } = await shop();
  const urns = [
    await sql('db'),
    await disk('data'),
    await machine('vm', { disks: [{ source: `${ZONE}/disks/data`, autoDelete: true }] }),
  ];
  const database = (name: string) =>
    made(
      `POST sqladmin v1/${SHOP}/instances/db/databases`,
      { name },
      `sqladmin:instances.databases:${SHOP}/instances/db/databases/${name}`,
    );
  await database('unnamed');
  await compute(`${SHOP}/global`, 'snapshots', 'last', { sourceDisk: `${ZONE}/disks/data` });
  await expectDeleted(cloud, [...urns, await database('named')]);
  expect(cloud.readText('clean-up.yaml')).toMatch(/Goes along: .*databases\/unnamed/);
});

test("a stack's own orphan goes before the unmanaged resource that it uses", async () => {
  const { cloud } = await shop();
  await own(
    cloud,
    google('reader', 'pubsub.subscriptions.ensure', {
      name: `${SHOP}/subscriptions/reader`,
      topic: `${SHOP}/topics/old`,
    }),
  );
  cloud.declare([ORDERS]);
  await expectDeleted(cloud, [OLD, `google:pubsub:subscriptions:${SHOP}/subscriptions/reader`]);
  expect(cloud.readText('clean-up.yaml')).toMatch(/subscriptions\.delete.*topics\.delete/s);
});

test('the plan of a delete step names a known user among its closing lines', async () => {
  const { cloud } = await shop();
  await own(cloud, service('api', `${SHOP}/topics/old`));
  cloud.write({ name: 'other', steps: [oldStep('delete')], defaults: { stack: 'prod' } }, 'other.yaml');
  expect((await cloud.run(['plan', 'other.yaml'])).stdout).toMatch(/\nPlan: .*\nStill in use: old, by .*api/s);
});

test("the plan of a delete step knows a machine's address and a grant's member, as the report does", async () => {
  const { cloud, machine, made } = await shop();
  const email = 'old-robot@acme-shop.iam.gserviceaccount.com';
  await machine('cache', { networkInterfaces: [{ networkIP: '10.1.0.77' }] });
  await made(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'old-robot' }, '');
  cloud.declare([
    service('api', 'redis://10.1.0.77:6379'),
    grant('reads', { project_id: 'acme-shop', role: 'roles/viewer', member: `serviceAccount:${email}` }),
  ]);
  await cloud.applied('--prune');
  const steps = [
    google('cache', 'compute.instances.delete', { name: `${ZONE}/instances/cache` }),
    google('robot', 'iam.serviceAccounts.delete', { name: `${SHOP}/serviceAccounts/${email}` }),
  ];
  cloud.write({ name: 'other', steps, defaults: { stack: 'prod' } }, 'other.yaml');
  const { stdout } = await cloud.run(['plan', 'other.yaml']);
  expect(stdout).toMatch(/Still in use: cache, by .*api/s);
  expect(stdout).toMatch(/Still in use: robot, by .*viewer/s);
});
