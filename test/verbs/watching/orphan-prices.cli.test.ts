import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { FOLDER, openYcCloudInside, UP_TO_THE_SUBNET } from '../../support/cloud/yandex.ts';
import { BOOT, disk, machine, REGION, ZONE } from '../../support/scenes/prices.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { EVERYTHING, only, openServices, SUBNET, theOne } from '../../support/yandex-services/steps.ts';

const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });

test('dangerous orphans come first, then the dearest, and each disk counts once', async () => {
  const cloud = await openProjectWith([topic, disk()]);
  cloud.declare([topic]);
  const make = (path: string, body: object) => cloud.outOfBand('POST', `/compute/v1/${path}`, body);
  await make(`${ZONE}/disks`, { name: 'a-small', sizeGb: 10 });
  await make(`${ZONE}/disks`, { name: 'big', sizeGb: 2000, type: `${ZONE}/diskTypes/pd-ssd` });
  const disks = [BOOT, { source: `${ZONE}/disks/big` }];
  await make(`${ZONE}/instances`, { name: 'vm', machineType: `${ZONE}/machineTypes/e2-standard-2`, disks });
  await make(`${PROJECT}/global/firewalls`, {
    name: 'open',
    sourceRanges: ['0.0.0.0/0'],
    allowed: [{ IPProtocol: 'all' }],
  });
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { name: 'acme-old' });

  const { unmanaged, orphans, prices } = await cloud.json('orphans playbook.yaml --unmanaged');
  const figureOf = ({ name, price }: { name: string; price?: { monthly: number } }) => [
    name.replace(/.*\//, ''),
    price?.monthly,
  ];
  expect(unmanaged.map(figureOf)).toEqual([
    ['open', undefined],
    ['big', 340],
    ['vm', 50.62],
    ['a-small', 0.4],
    ['acme-logs', undefined],
    ['acme-old', undefined],
  ]);
  expect(orphans[0].price).toEqual({
    currency: 'USD',
    monthly: 17,
    unpriced: [],
    assumes: ['its last applied values'],
  });
  expect(prices).toEqual([{ currency: 'USD', as_of: '2026-04-30', monthly: 408.02, priced: 4, not_priced: 0 }]);
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expect(stdout).toMatch(
    /\$340 a month; 2000 GB pd-ssd.*billed by use.*\$17 a month \(assumes.*List price: \$408 a month/s,
  );
});

test("the address of a stack's orphaned machine counts once, although the log lacks its IP address", async () => {
  const address = google('ip', 'compute.addresses.ensure', { name: `${REGION}/addresses/front` });
  const vm = machine({ networkInterfaces: [{ accessConfigs: [{ natIP: '{{ steps.ip.resource.address }}' }] }] });
  const cloud = await openProjectWith([topic, address, vm]);
  cloud.declare([topic]);
  const { orphans } = await cloud.json('orphans playbook.yaml');
  expect(orphans).toMatchObject([
    { price: { monthly: 3.65, assumes: ['its last applied values'] } },
    { price: { monthly: 50.62 } },
  ]);
});

test("a stack's orphan has its live price if the search has listed it, without a disk that is a finding", async () => {
  const cloud = await openProjectWith([topic, machine()]);
  cloud.declare([topic]);
  await cloud.outOfBand('POST', `/compute/v1/${ZONE}/disks`, { name: 'extra', sizeGb: 100 });
  await cloud.outOfBand('POST', `/compute/v1/${ZONE}/instances/vm/attachDisk`, { source: `${ZONE}/disks/extra` });
  await cloud.outOfBand('POST', `/compute/v1/${ZONE}/instances/vm/stop`);
  cloud.deny('searchAllResources');
  const { orphans, prices } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(orphans).toMatchObject([{ price: { monthly: 1.7, assumes: [], unpriced: [] } }]);
  expect(prices).toMatchObject([{ monthly: 5.7 }]);
});

test("an unmanaged machine's price leaves out the disk that a state has", async () => {
  const cloud = await openProjectWith([topic]);
  const make = (path: string, body: object) => cloud.outOfBand('POST', `/compute/v1/${ZONE}/${path}`, body);
  await make('disks', { name: 'data', sizeGb: 100 });
  const disks = [BOOT, { source: `${ZONE}/disks/data` }];
  await make('instances', { name: 'vm', machineType: `${ZONE}/machineTypes/e2-standard-2`, disks });
  const data = { id: `${ZONE}/disks/data`, name: 'data', project: 'acme-logs', zone: 'us-central1-a', size: 100 };
  cloud.writeText('tf.json', stateOf([stored('compute_disk.data', data)]));
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged --from-terraform tf.json');
  expect(unmanaged[0]).toMatchObject({ kind: 'compute.instances', price: { monthly: 50.62, unpriced: [] } });
});

test("on Yandex, a stack's orphan that has grown has its live price after a search", async () => {
  const cloud = await openYcCloudInside();
  const { steps } = await cloud.applied();
  const { id } = Object(steps.find(({ address }) => address === 'boot_disk')?.resource);
  await cloud.yc('compute', 'disk', 'update', '--id', id, '--size', '120');
  cloud.gateway(UP_TO_THE_SUBNET);
  expect((await cloud.json('orphans playbook.yaml')).prices).toMatchObject([{ monthly: 2519.65, priced: 3 }]);
  expect((await cloud.json('orphans playbook.yaml --unmanaged')).prices).toMatchObject([
    { monthly: 2865.25, priced: 3 },
  ]);
});

test("the line of what is left out has the price of a living cluster's unattached volumes", async () => {
  const name = `${PROJECT}/locations/us-central1-a/clusters/apps`;
  const cloud = await openProjectWith([google('gke', 'container.clusters.ensure', { name, initialNodeCount: 1 })]);
  const make = (path: string, body: object) => cloud.outOfBand('POST', `/compute/v1/${ZONE}/${path}`, body);
  const labels = { 'goog-gke-volume': '', 'goog-k8s-cluster-name': 'apps' };
  for (const id of ['idle', 'idle-too', 'mounted'])
    await make('disks', { name: id, labels, sizeGb: 100, type: `${ZONE}/diskTypes/pd-ssd` });
  const disks = [BOOT, { source: `${ZONE}/disks/mounted` }];
  await make('instances', {
    name: 'node',
    labels: { 'goog-gke-node': '' },
    machineType: `${ZONE}/machineTypes/e2-small`,
    disks,
  });
  const told = 'What is left out includes 2 unattached volumes of living clusters: $34 a month.';
  const textOf = async (...flags: string[]) =>
    (await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', ...flags])).stdout.replace(/\s+/g, ' ');
  expect(await textOf()).toContain(told);
  expect(await textOf('-v')).toContain(told);
  cloud.deny('searchAllResources');
  expect(await textOf()).toContain(told);
  expect(await textOf()).not.toContain('List price');
});

test("on Yandex, a cluster's unattached volume has its price, and a node group its live size", async () => {
  const cloud = await openServices(
    {
      ...only(EVERYTHING, 'net'),
      sub: ['vpc.subnet', SUBNET],
      ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes'),
    },
    { operationPolls: 0 },
  );
  await cloud.yc(
    ...`compute disk create --name k8s-csi-${'3f6e2b1c9d'.repeat(4)} --size 100 --zone ${SUBNET.zone_id}`.split(' '),
  );
  const id = 'cl1nodes000000000001';
  plant(cloud, 'compute instance-group', { id, name: 'of-nodes', managed_instances_state: { target_size: '8' } });
  const { id: nodes } = theOne(cloud, 'managed-kubernetes node-group');
  cloud.fake.change(({ services }) => {
    const { row } = services['managed-kubernetes node-group']?.[nodes] ?? { row: {} };
    Object.assign(row, { instance_group_id: id, scale_policy: { auto_scale: { max_size: '9' } } });
  });
  cloud.writeText('none.jsonl', '');
  const line = `orphans --unmanaged --from ${FOLDER} --credential sandbox --eventlog none.jsonl`;
  const { stdout } = await cloud.run(line.split(' '));
  expect(stdout).toMatch(/₽ a month \(assumes its present size of 8/);
  expect(stdout).toContain('What is left out includes 1 unattached volume of a living cluster: 346 ₽ a month.');
});
