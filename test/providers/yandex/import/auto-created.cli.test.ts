// A cluster's volumes and balancers, a group's machines and disks, and a schedule's snapshots.
import { expect, test } from 'vitest';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import { EVERYTHING, only, openServices, SUBNET, theOne } from '../../../support/yandex-services/steps.ts';

const NETWORK = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] } as const;
const IMPORT = `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox`;
const HASH = '3f6e2b1c9d8a7e5f4a3b2c1d0e9f8a7b6c5d4e3f';
const GONE = 'catgone0000000000000';

async function made(cloud: YcCloud, line: string): Promise<string> {
  return ((await cloud.yc(...line.split(' '))) as { id: string }).id;
}

const disk = (cloud: YcCloud, name: string) =>
  made(cloud, `compute disk create --name ${name} --size 20 --zone ${SUBNET.zone_id}`);

async function machine(cloud: YcCloud, name: string, more = ''): Promise<string> {
  const boot = `--use-boot-disk disk-id=${await disk(cloud, `${name}-boot`)}`;
  const nic = `--network-interface subnet-id=${Object.keys(cloud.fake.state().resources.subnet)[0]}`;
  return await made(
    cloud,
    `compute instance create --name ${name} --zone ${SUBNET.zone_id} --cores 2 --memory 2 ${boot} ${nic}${more}`,
  );
}

async function orphanNames(cloud: YcCloud): Promise<readonly string[]> {
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged');
  return unmanaged.map(({ name }: { name: string }) => name).sort();
}

test("a cluster's volumes and balancers are only counted, unless the cluster is gone", async () => {
  const cloud = await openServices(
    { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') },
    { operationPolls: 0 },
  );
  const clusterId = theOne(cloud, 'managed-kubernetes cluster').id;
  await disk(cloud, `k8s-csi-${HASH}`);
  await disk(cloud, `mounted --labels managed-kubernetes-cluster-id=${clusterId}`);
  plant(cloud, 'compute instance-group', { id: 'cl1nodes000000000001', name: 'of-nodes' });
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['managed-kubernetes node-group'] ?? {}))
      row['instance_group_id'] = 'cl1nodes000000000001';
  });
  const balancer = { region_id: 'ru-central1', type: 'EXTERNAL' };
  plant(cloud, 'load-balancer target-group', { id: 'enpnodes000000000001', name: 'targets' });
  plant(cloud, 'load-balancer network-load-balancer', {
    ...balancer,
    id: 'enpservice0000000001',
    name: `k8s-${HASH}`,
    labels: { 'cluster-name': clusterId },
    attached_target_groups: [{ target_group_id: 'enpnodes000000000001' }],
  });
  plant(cloud, 'load-balancer network-load-balancer', {
    ...balancer,
    id: 'enpleft0000000000001',
    name: 'left-behind',
    labels: { 'cluster-name': GONE },
  });
  plant(cloud, 'application-load-balancer http-router', {
    id: 'ds7ingress0000000001',
    labels: { system: 'yc-alb-ingress', cluster_ref_label: clusterId },
  });
  expect(await orphanNames(cloud)).toEqual(['left-behind', 'mounted']);
  const { playbook } = await cloud.json(`${IMPORT} --kind all`);
  expect(playbook).toContain('name: mounted');
  expect(playbook).not.toMatch(/name: (k8s-|targets)/);

  cloud.fake.addFaults({ match: 'managed-kubernetes cluster list', action: { kind: 'exit' } });
  expect((await cloud.json(IMPORT)).playbook).toMatch(/Kubernetes clusters could not be read.*name: k8s-csi-/s);

  cloud.fake.clearFaults();
  cloud.fake.change(({ services }) => delete services['managed-kubernetes cluster']);
  expect(await orphanNames(cloud)).toEqual(expect.arrayContaining([`k8s-csi-${HASH}`, `k8s-${HASH}`, 'targets']));
});

test("a group's machines and a schedule's snapshots are only counted, unless their makers are gone", async () => {
  const cloud = await openServices(NETWORK);
  const [scratch, data] = [await disk(cloud, 'member-scratch'), await disk(cloud, 'data')];
  const attached = ` --attach-disk disk-id=${scratch},auto-delete=true --attach-disk disk-id=${data},auto-delete=false`;
  const member = await machine(cloud, 'member', attached);
  await machine(cloud, 'pet');
  await machine(cloud, 'worker', ' --labels cluster_id=c9qspark000000000001,subcluster_id=c9qdata');
  plant(cloud, 'dataproc cluster', { id: 'c9qspark000000000001', name: 'spark' });
  plant(cloud, 'load-balancer target-group', { id: 'enpgroup000000000001', name: 'members' });
  plant(
    cloud,
    'compute instance-group',
    { id: 'cl1group000000000001', name: 'group', load_balancer_state: { target_group_id: 'enpgroup000000000001' } },
    { instances: [{ id: 'cl1managed0000000001', instance_id: member }] },
  );
  const nightly = { id: 'fd8nightly0000000001', name: 'nightly' };
  for (const row of [nightly, { id: 'fd8manual00000000001', name: 'manual' }]) plant(cloud, 'compute snapshot', row);
  plant(cloud, 'compute snapshot-schedule', { id: 'fd8schedule000000001', name: 'schedule' }, { snapshots: [nightly] });
  expect(await orphanNames(cloud)).toEqual(['data', 'group', 'manual', 'pet', 'pet-boot', 'schedule', 'spark']);
  for (const flags of ['', ' --kind disk', ' --unmanaged']) {
    const { playbook } = await cloud.json(`${IMPORT}${flags}`);
    expect(playbook).toContain('name: pet-boot');
    expect(playbook).not.toMatch(/name: (member|worker)/);
  }

  cloud.fake.addFaults({ match: 'compute snapshot-schedule list-snapshots', action: { kind: 'exit' } });
  expect((await cloud.json('orphans playbook.yaml --unmanaged')).not_searched).toContain(
    'the parts of snapshot schedules',
  );

  cloud.fake.change(({ services }) => {
    for (const words of ['compute instance-group', 'compute snapshot-schedule', 'dataproc cluster'])
      delete services[words];
  });
  expect((await orphanNames(cloud)).join(' ')).toBe(
    'data manual member member-boot member-scratch members nightly pet pet-boot worker worker-boot',
  );
});

test.each(['connection_manager', 'user_connection_manager'])(
  "a password's secret is only counted while a user's %s has its connection",
  async (member) => {
    const cloud = await openServices(
      { ...NETWORK, ...only(EVERYTHING, 'pg'), user: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }] },
      { operationPolls: 0 },
    );
    const [live, former] = ['a59live0000000000001', 'a59gone0000000000001'];
    cloud.fake.change(({ services }) => {
      for (const { parts } of Object.values(services['managed-postgresql cluster'] ?? {}))
        for (const user of parts['user'] ?? []) user[member] = { connection_id: live };
    });
    for (const id of [live, former]) await made(cloud, `lockbox secret create --name connection-${id}`);
    expect(await orphanNames(cloud)).toEqual([`connection-${former}`]);
    const { playbook } = await cloud.json(`${IMPORT} --kind lockbox_secret`);
    expect([live, former].filter((id) => playbook.includes(`name: connection-${id}`))).toEqual([former]);
  },
);

test.each([
  ['mysql', 'connection_manager'],
  ['mysql', 'user_connection_manager'],
  ['clickhouse', 'connection_manager'],
])("a %s cluster accounts only for its own users' secrets, by %s", async (engine, member) => {
  const cloud = await openServices(only(EVERYTHING, 'net'), { operationPolls: 0 });
  const [live, former] = ['a59live0000000000001', 'a59gone0000000000001'];
  const user = [{ name: 'app', [member]: { connection_id: live } }, { name: 'plain' }];
  plant(cloud, `managed-${engine} cluster`, { id: 'c9qblog0000000000001', name: 'blog' }, { user });
  for (const id of [live, former]) await made(cloud, `lockbox secret create --name connection-${id}`);
  expect(await orphanNames(cloud)).toEqual(['blog', `connection-${former}`]);
});
