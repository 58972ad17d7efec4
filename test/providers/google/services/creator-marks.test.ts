import { expect, test } from 'vitest';
import type { Asset } from '../../../../src/providers/google/definition/audit-names.ts';
import { hasSensitivePolicy, originOf } from '../../../../src/providers/google/inventory/creators.ts';
import { asset, SHOP, surroundings } from './support/assets.ts';

const BUILT_IN = 'resources that Google creates itself';
const HASH = '1a2b3c4d';

/** `path` is the service, and the name below the project. */
function assetAt(path: string, more: Partial<Asset> = {}): Asset {
  const [service = '', name = ''] = path.split(' ');
  return asset(service === 'storage' ? name : `${SHOP}/${name}`, { service, ...more });
}

async function makerOf(one: Asset, around = surroundings()) {
  const origin = await originOf(one, around);
  return origin === null ? 'a person' : (origin.managedBy ?? origin.group);
}

test.each([
  [`compute global/firewalls/gke-apps-${HASH}-vms`, 'the GKE cluster apps', 'compute global/firewalls/gke-apps-vms'],
  [`compute global/backendServices/k8s1-${HASH}-web`, 'a GKE cluster', `compute zones/z/instances/k8s1-${HASH}-web`],
  [`storage b/europe-west1-etl-${HASH}-bucket`, 'a Composer environment', 'storage b/europe-west1-etl-bucket'],
  ['storage b/gcf-v2-sources-42-europe-west1', 'a Cloud Run function', 'storage b/gcf-sources'],
  ['pubsub topics/eventarc-europe-west1-uploads-123', 'an Eventarc trigger', 'pubsub topics/eventarc-uploads'],
  ['storage b/dataproc-staging-europe-west1-4242-abc', 'a Dataproc cluster', 'storage b/dataproc-staging'],
  ['storage b/dataflow-staging-europe-west1-42', 'a Dataflow job', 'storage b/dataflow-staging-shop'],
  ['storage b/shop_cloudbuild', 'a Cloud Build pipeline', 'storage b/shop-cloudbuild'],
  ['storage b/staging.shop.appspot.com', 'an App Engine application', 'storage b/staging.shop.example'],
  [
    'dns managedZones/z/rrsets/_acme-challenge.shop./TXT',
    'an ACME client',
    'dns managedZones/z/rrsets/_acme-challenge.shop./CNAME',
  ],
  [
    'compute global/firewalls/default-allow-ssh',
    'the default network, its subnets and its rules',
    'compute global/firewalls/default-allow-http',
  ],
  [
    'iam serviceAccounts/42-compute@developer.gserviceaccount.com',
    BUILT_IN,
    'iam serviceAccounts/compute@shop.iam.gserviceaccount.com',
  ],
  ['logging sinks/_Required', BUILT_IN, 'logging sinks/Required'],
])("%s belongs to %s, and %s is a person's", async (marked, maker, similar) => {
  expect([await makerOf(assetAt(marked)), await makerOf(assetAt(similar))]).toEqual([maker, 'a person']);
});

const OF_GKE = { 'goog-k8s-cluster-name': 'apps' };

test.each<[string, Partial<Asset>, string]>([
  ['compute zones/z/disks/data', { labels: OF_GKE }, 'the GKE cluster apps'],
  ['compute global/snapshots/data', { labels: OF_GKE }, 'a person'],
  [
    'compute zones/z/disks/data',
    { labels: { ...OF_GKE, 'goog-composer-environment': 'etl' } },
    'the Composer environment etl',
  ],
  ['alloydb locations/r/backups/b', { attributes: { type: 'AUTOMATED' } }, 'a backup schedule'],
  ['alloydb locations/r/backups/b', { attributes: { type: 'ON_DEMAND' } }, 'a person'],
  ['sqladmin instances/i/databases/model', { parent: { databaseVersion: 'SQLSERVER_2022_WEB' } }, BUILT_IN],
  ['sqladmin instances/i/databases/model', { parent: { databaseVersion: 'POSTGRES_16' } }, 'a person'],
  ['sqladmin instances/i/users/app', { parent: { masterInstanceName: 'main' } }, 'a primary Cloud SQL instance'],
  ['dns managedZones/z/rrsets/shop./NS', { parent: { dnsName: 'shop.' } }, BUILT_IN],
  ['dns managedZones/z/rrsets/dev.shop./NS', { parent: { dnsName: 'shop.' } }, 'a person'],
])('%s with %j belongs to %s', async (path, more, maker) => {
  expect(await makerOf(assetAt(path, more))).toBe(maker);
});

test("a manager's bucket or firewall rule that is open to everybody is a person's", async () => {
  const rule = (end: string) => assetAt(`compute global/firewalls/gke-apps-${HASH}-${end}`);
  const around = {
    ...surroundings(),
    fieldsOf: async () => ({ allowed: [{ IPProtocol: 'tcp' }], sourceRanges: ['0.0.0.0/0'] }),
    policyOf: async () => ({ bindings: [{ members: ['allUsers'] }] }),
  };
  const makers = [assetAt('storage b/shop_cloudbuild'), rule('vms'), rule('exkubelet')].map((one) =>
    makerOf(one, around),
  );
  expect(await Promise.all(makers)).toEqual(['a person', 'a person', 'the GKE cluster apps']);
});

test.each([
  ['storage b/files', {}, true],
  ['iam serviceAccounts/ci', {}, true],
  ['cloudfunctions locations/r/functions/f', { eventTrigger: {} }, true],
  ['cloudfunctions locations/r/functions/f', {}, false],
  ['pubsub topics/t', {}, false],
])('the policy of %s with %j matters whoever made it: %s', async (path, fields, expected) => {
  const one = assetAt(path);
  expect(await hasSensitivePolicy(one, surroundings({ [one.name]: fields }))).toBe(expected);
});
