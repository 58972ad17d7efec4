import { expect, test } from 'vitest';
import { ensuring, said } from '../../support/scenes/mistakes.ts';

const twice = (step: object) => ['one', 'two'].map((name) => ({ ...step, step: name }));
const containing = (...words: readonly string[]) => words.map((word) => expect.stringContaining(word));

test("a module's errors stand once, however often it is used", async () => {
  const module = [ensuring('google.pubsub.topic', { name: '{{ workload.nme }}', lables: {} }, { needs: [] })];
  expect(await said(twice({ use: './module.yaml' }), { module })).toEqual(
    containing('no action', 'nme', 'lables', 'needs'),
  );
});

test("Yandex steps with an unknown block get their kind's example once, and no list of missing inputs", async () => {
  const errors = await said(twice(ensuring('yandex.compute.instance', { name: 'web', resources: { memory: 4 } })));
  expect(errors.map((error) => error.includes('\n    memory_gib: 2\n'))).toEqual([true, false]);
});

test('a folder in the wrong place and a missing identity are one error each', async () => {
  const defaults = { stack: 'shop', folder_id: 'b1gexamplefolder0001' };
  const steps = twice(ensuring('yandex.vpc.network', { name: 'main' }));
  expect(await said(steps, { defaults })).toEqual(containing('settings: { folder_id', 'identity: { project'));
});

const VM = { zone: 'europe-west1-b' };
const SUBNET = { zone_id: 'ru-central1-a', network_id: 'enpexample0000000001' };

test.each([
  ['google.pubsub.topics', { lables: {} }, 'did you mean "labels"?'],
  ['google.pubsub.topics', { depends_on: [] }, 'on the step'],
  ['google.pubsub.topics', { messageRetentionDuration: '2d' }, 'write 172800s'],
  ['google.pubsub.topics', { schemaSettings: 'x' }, 'its keys are encoding, '],
  ['google.container.clusters', { removeDefaultNodePool: true }, 'options: { removeDefaultNodePool: true }'],
  ['google.compute.instances', { ...VM, tags: ['web'] }, 'tags: { items: [...] }'],
  ['google.compute.instances', { ...VM, metadata: { 'enable-oslogin': 'TRUE' } }, 'items: [{ key: enable-oslogin,'],
  [
    'google.storage.buckets',
    { location: 'EU', uniformBucketLevelAccess: true },
    'iamConfiguration: { uniformBucketLevelAccess: { enabled: true } }',
  ],
  ['google.sqladmin.instances', { settings: { diskSize: 20 } }, '"dataDiskSizeGb"'],
  ['google.sqladmin.instances', { settings: { availabilityType: 'REGINAL' } }, 'did you mean "REGIONAL"?'],
  ['yandex.cloudregistry.registry', {}, 'docker'],
  ['yandex.vpc.subnet', { ...SUBNET, v4CidrBlocks: ['10.0.0.0/24'] }, '"ipv4_cidr"? It is a string'],
  ['yandex.vpc.subnet', { ...SUBNET, ipv4_cidr: '10.0.0.0/24', dhcp_options: 'x' }, 'a map with the keys domain_name'],
])('%s with %j is told %s, and gets no line for unchecked', async (kind, input, words) => {
  const errors = await said([ensuring(kind, { name: 'acme-main', ...input })]);
  expect(errors).toEqual(containing(words));
  expect(errors.join()).not.toContain('unchecked: [');
});
