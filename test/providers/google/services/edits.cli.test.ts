import { expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';
import { replicas, share } from './support/inputs.ts';
import { ensure } from './support/one-step.ts';

const KEY = `${PROJECT}/locations/eu/keyRings/r/cryptoKeys/k`;
const HERE = 'locations/us-east1';

const board = (width: number) => ({
  displayName: 'Shop',
  mosaicLayout: { columns: 12, tiles: ['A', 'B'].map((title, at) => ({ yPos: at * 4, width, widget: { title } })) },
});
const queue = (rate: number) => ({ rateLimits: { maxDispatchesPerSecond: rate, maxConcurrentDispatches: rate } });

it.each([
  ['monitoring.dashboards', 0, 'dashboards/shop', board(12), board(6)],
  ['logging.metrics', 0, 'metrics/errors', { filter: 'a' }, { filter: 'b', description: 'Errors' }],
  ['cloudtasks.queues', 1, 'locations/europe-west1/queues/mail', queue(1), queue(2)],
])('the plan of %s says %d times that Google may refuse', async (kind, times, name, first, edit) => {
  const { cloud, plan } = await openWorkload(kind, name, first);
  expect(await plan(edit)).toHaveProperty('leaves.length', 2);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout.match(/may\s+refuse/g) ?? []).toHaveLength(times);
});

const disk = (kmsKeyName: string) => ({ name: `${PROJECT}/zones/z/disks/d`, diskEncryptionKey: { kmsKeyName } });
const proxy = (service: string) => ({ name: `${PROJECT}/global/targetTcpProxies/p`, service });
const dataset = (location: string) => ({ name: `${PROJECT}/datasets/d`, location });

it.each([
  ['compute.disks', 'none', disk(`${KEY}/cryptoKeyVersions/1`), disk(KEY)],
  ['compute.targetTcpProxies', 'update', proxy('a'), proxy('b')],
  ['bigquery.datasets', 'blocked', dataset('US'), dataset('EU')],
])('plans an edit of %s as %s', async (kind, change, live, declared) => {
  const cloud = await openProject();
  await applySteps(cloud, ensure(kind, live));
  cloud.write({ steps: ensure(kind, declared), defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe(change);
});

it.each([
  ['redis.instances', { tier: 'STANDARD_HA', memorySizeGb: 5 }, replicas('DISABLED'), replicas('ENABLED')],
  ['file.instances', { tier: 'BASIC_HDD' }, share(1024), share(2048)],
  ['vpcaccess.connectors', { minInstances: 2 }, { maxInstances: 3 }, { maxInstances: 5 }],
])("names an edit of %s that can't be undone, and blocks its revert", async (kind, fields, first, second) => {
  const [api, collection] = kind.split('.');
  const name = `${HERE}/${collection}/main`;
  const { cloud, plan, apply } = await openWorkload(kind, name, { ...fields, ...first });
  expect((await plan(second)).dangers).toContain('irreversible');
  await apply(second);
  expect(await plan(first)).toMatchObject({ change: 'blocked' });
  const revert = cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}?updateMask=${Object.keys(first)}`, first, api);
  await expect(revert).rejects.toThrow('cannot');
});

it.each([
  ['memorystore', 'instances', 'MEMORYSTORE'],
  ['redis', 'clusters', 'REDISCLUSTER'],
])('compares %s.%s by the maintenance version that runs', async (api, collection, product) => {
  const name = `locations/us-east1/${collection}/main`;
  const ofMonth = (month: number) => `${product}_20260${month}01_00_00`;
  const { cloud, plan, apply } = await openWorkload(`${api}.${collection}`, name, { shardCount: 1 });
  const run = (month: number) =>
    cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, { effectiveMaintenanceVersion: ofMonth(month) }, api);
  const declared = { maintenanceVersion: ofMonth(2) };
  await apply(declared);
  await run(1);
  expect((await apply(declared)).bodies).toMatchObject([declared]);
  await run(3);
  const stays = { detail: expect.stringContaining(ofMonth(3)) };
  expect(await plan(declared)).toMatchObject({ change: 'none', diagnostics: [stays] });
});

const inParams = (tags: object) => ({ params: { resourceManagerTags: tags } });

it.each([
  ['compute.networks', 'global/networks/main', inParams],
  ['compute.disks', 'zones/europe-west1-b/disks/data', inParams],
  [
    'compute.firewalls',
    'global/firewalls/ssh',
    (tags: object) => ({ ...inParams(tags), sourceRanges: ['10.0.0.0/8'] }),
  ],
  ['secretmanager.secrets', 'secrets/token', (tags: object) => ({ tags, replication: { automatic: {} } })],
])('blocks an edit of the tags of %s, which only a create takes', async (kind, name, tagged) => {
  const { cloud, plan } = await openWorkload(kind, name, tagged({ 'tagKeys/1': 'tagValues/1' }));
  expect(JSON.stringify(cloud.state.resources)).not.toContain('tagValues/1');
  expect((await plan(tagged({ 'tagKeys/1': 'tagValues/2' }))).change).toBe('blocked');
});
