import { expect, test } from 'vitest';
import { openCloudInside } from '../../../../support/cloud/google.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { DRIFT, gapsOf, openStoredShop, sensitive } from '../../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../../support/scenes/terraform-states.ts';
import { SHOP } from '../../../../support/scenes/watching.ts';

const shop = rewinding(openStoredShop);
const runService = (name: string) => ({ id: `locations/europe-west1/namespaces/acme-shop/services/${name}` });
const KEY = `${SHOP}/serviceAccounts/deployer@acme-shop.iam.gserviceaccount.com/keys/k1`;

test.each([
  ['cloud_run_service', 'in_sync', runService('web'), ''],
  ['cloud_run_service', 'missing', runService('gone'), ''],
  ['service_account_key', 'missing', { id: KEY, private_key: 'canary-key' }, 'private_key'],
  ['secret_manager_secret', 'missing', { id: `${SHOP}/secrets/canary`, secret_id: 'canary' }, 'secret_id'],
  ['compute_node_group', 'missing', { id: `${SHOP}/zones/europe-west1-b/nodeGroups/imported` }, ''],
  [
    'dns_record_set',
    'missing',
    { id: `${SHOP}/managedZones/z/rrsets/canary.example./A`, name: 'canary.example.' },
    'name',
  ],
  ['project_service', 'missing', { project: 'acme-shop', service: 'canary.googleapis.com' }, 'service'],
  [
    'storage_bucket_iam_member',
    'missing',
    { bucket: 'canary', role: 'roles/storage.admin', member: 'allUsers' },
    'bucket',
  ],
  ['compute_network_peering_routes_config', 'missing', { project: 'acme-shop', network: 'n', peering: 'p' }, ''],
  ['project', 'in_sync', { project_id: 'acme-shop', org_id: 'canary' }, 'org_id'],
])('a %s without comparable values is %s', async (type, drift, values, secret) => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([stored(`${type}.x`, values, sensitive(secret))]));
  const report = await reportBeside(cloud, `${DRIFT} --strict`);
  expect(report.resources).toMatchObject([{ drift, terraform: { address: `google_${type}.x` } }]);
  expect(gapsOf(report)).toMatchObject({ unconverted_resources: 1 });
  expect(JSON.stringify(report)).not.toContain('canary');
});

test('an imported default account is read by its id', async () => {
  const id = `${SHOP}/serviceAccounts/acme-shop@appspot.gserviceaccount.com`;
  const resources = { [`//iam/${id}`]: { name: id, displayName: 'Default' } };
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop' }], resources } });
  const values = { id, project: 'acme-shop', account_id: 'acme-shop', display_name: 'App' };
  cloud.writeText('tf.json', stateOf([stored('service_account.default', values)]));
  expect((await reportBeside(cloud, DRIFT)).resources).toMatchObject([{ drift: 'modified', fields: ['displayName'] }]);
});

test('a name with a short sensitive part is looked for, and hidden', async () => {
  const cloud = await shop();
  const topic = stored('pubsub_topic.x', { id: `${SHOP}/topics/qzx`, name: 'qzx' }, sensitive('name'));
  cloud.writeText('tf.json', stateOf([topic]));
  for (const flags of ['-v', '--format json'])
    expect(await beside(cloud, `${DRIFT} ${flags}`)).toMatchObject({
      code: 2,
      stdout: expect.not.stringContaining('qzx'),
    });
});

test('a verified site is read under its encoded id', async () => {
  const cloud = await shop();
  const id = 'webResource/dns%3A%2F%2Facme.example';
  cloud.emulator.addFault({ path: `/${id}([?]|$)`, action: { kind: 'respond', status: 200, body: { id } } });
  cloud.writeText('tf.json', stateOf([stored('site_verification_web_resource.x', { id })]));
  expect((await reportBeside(cloud, DRIFT)).resources).toMatchObject([{ drift: 'in_sync' }]);
});

test.each([
  [1, false, 'missing'],
  [2, false, 'in_sync'],
  [2, true, 'missing'],
  [3, false, 'modified'],
  [3, true, 'in_sync'],
  [4, false, 'missing'],
  [4, true, 'missing'],
])('version %d of a secret, stored with enabled: %s, is %s', async (number, enabled, drift) => {
  const cloud = await shop();
  const secret = `${SHOP}/secrets/key`;
  const versions = ['DESTROYED', 'DISABLED', 'ENABLED'].map((state, at) => ({
    name: `${secret}/versions/${at + 1}`,
    state,
  }));
  cloud.emulator.addFault({ path: '/key/versions', action: { kind: 'respond', status: 200, body: { versions } } });
  const values = { id: `${secret}/versions/${number}`, secret, enabled };
  cloud.writeText('tf.json', stateOf([stored('secret_manager_secret_version.v', values)]));
  expect((await reportBeside(cloud, DRIFT)).resources).toMatchObject([{ drift }]);
});
