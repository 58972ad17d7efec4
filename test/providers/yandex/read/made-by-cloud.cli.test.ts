// A network's service zones, a cluster's reserved subnets and a node group's machines.
import { expect, test } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  SUBNET,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const NETWORK: Steps = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] };
const CLUSTER: Steps = { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') };
const IN_FOLDER = `--provider yandex --folder ${FOLDER} --credential sandbox`;

const open = (steps: Steps) => openServices(steps, { operationPolls: 0 });

/** How many of each kind the fake has made by itself. */
function madeByCloud({ fake }: YcCloud) {
  const { resources, services } = fake.state();
  const tables: Record<string, Record<string, { readonly madeFor?: string }>> = { ...resources, ...services };
  const counts = Object.entries(tables).map(([kind, table]) => [
    kind,
    Object.values(table).filter((one) => one.madeFor),
  ]);
  return Object.fromEntries(counts.flatMap(([kind, made = []]) => (made.length > 0 ? [[kind, made.length]] : [])));
}

test('they follow their makers, are no orphans, get no steps, and do not block a destroy', async () => {
  const cloud = await open(CLUSTER);
  declareServices(cloud, edited(CLUSTER, { nodes: { fixed_size: 2 } }));
  await cloud.applied();
  expect(madeByCloud(cloud)).toEqual({ 'dns zone': 2, subnet: 2, instance: 2, disk: 2 });

  const { unmanaged, left_out } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(unmanaged).toEqual([]);
  // A security group, 2 zones with 6 records, 2 subnets, and 2 machines with their disks.
  expect(left_out).toMatchObject([{ count: 15 }]);
  for (const flags of ['', ' --kind all']) {
    const { playbook } = await cloud.json(`import --no-short ${IN_FOLDER}${flags}`);
    expect(playbook).toContain('yandex.vpc.subnet.ensure');
    expect(playbook).not.toMatch(/name: k8s-cluster|yandex\.(compute|dns)\./);
  }

  expectExit(await destroy(cloud), 0);
  expect(madeByCloud(cloud)).toEqual({});
});

test('a prune deletes a cluster together with its network, although no step names their kinds', async () => {
  const cloud = await open(CLUSTER);
  declareServices(cloud, only(EVERYTHING, 'gateway'));
  await cloud.applied('--prune');
  expect(madeByCloud(cloud)).toEqual({});
});

test.each([
  ['sub', NETWORK, ['kubernetes_node_group nodes']],
  ['net', only(NETWORK, 'net'), ['kubernetes_cluster k8s', 'subnet theirs']],
])("somebody else's cluster still blocks the delete of %s, by its own name", async (address, steps, users) => {
  const cloud = await open({ ...steps, ...only(EVERYTHING, 'account', 'editor') });
  const theirs = `vpc subnet create --name theirs --network-name net --zone ${SUBNET.zone_id} --range 10.1.0.0/24`;
  if (!('sub' in steps)) await cloud.yc(...theirs.split(' '));
  const { network, subnet } = cloud.fake.state().resources;
  const [networkId, subnetId] = [network, subnet].map((table) => Object.keys(table)[0]);
  const location = `zone=${SUBNET.zone_id},subnet-id=${subnetId}`;
  const account = theOne(cloud, 'iam service-account').id;
  const create = (line: string) => cloud.yc(...`managed-kubernetes ${line} --async`.split(' '));
  await create(
    `cluster create --name k8s --network-id ${networkId} --master-location ${location} --service-account-id ${account} --node-service-account-id ${account}`,
  );
  const clusterId = theOne(cloud, 'managed-kubernetes cluster').id;
  await create(
    `node-group create --name nodes --cluster-id ${clusterId} --location ${location} --network-interface subnets=${subnetId} --cores 2 --memory 4 --fixed-size 2`,
  );
  const plan: Awaited<ReturnType<YcCloud['plan']>>['plan'] = await cloud.json('destroy playbook.yaml');
  const named = stepAt(plan, address).diagnostics.map(({ detail }) => /^The (.*) \(\w+\) uses it/.exec(detail)?.[1]);
  expect(named.sort()).toEqual(users);
});

test("a person's record in a service zone, and a zone with a like name, are unmanaged", async () => {
  const cloud = await open(NETWORK);
  const [networkId] = Object.keys(cloud.fake.state().resources.network);
  const zone = `--name auto-${networkId}-internal_`;
  await cloud.yc(...`dns zone add-records ${zone} --async --record`.split(' '), 'db 600 A 10.0.0.9');
  await cloud.yc(
    ...`dns zone create --name auto-${networkId}-mine --zone mine. --private-visibility --network-ids ${networkId} --async`.split(
      ' ',
    ),
  );
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(unmanaged.map(({ kind }: { kind: string }) => kind).sort()).toEqual(['dns_record_set', 'dns_zone']);
});

test('a mark counts only if its node group or cluster exists', async () => {
  const cloud = await open(NETWORK);
  const gone = 'catgone0000000000000';
  const inZone = (line: string) => cloud.yc(...`${line} --zone ${SUBNET.zone_id}`.split(' '));
  const [subnetId] = Object.keys(cloud.fake.state().resources.subnet);
  await inZone(
    `vpc subnet create --name k8s-cluster-${gone}-pod-cidr-reservation --network-name net --range 10.77.0.0/24`,
  );
  await inZone('compute disk create --name boot --size 20');
  await inZone(
    `compute instance create --name miner --cores 2 --memory 2 --use-boot-disk disk-name=boot --network-interface subnet-id=${subnetId} --labels managed-kubernetes-node-group-id=${gone}`,
  );
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(unmanaged.map(({ kind }: { kind: string }) => kind).sort()).toEqual(['disk', 'instance', 'subnet']);
  const { playbook } = await cloud.json(`import --no-short ${IN_FOLDER}`);
  for (const name of ['miner', `k8s-cluster-${gone}`]) expect(playbook).toContain(`name: ${name}`);
});
