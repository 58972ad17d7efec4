import { expect, test } from 'vitest';
import { openCloudInside } from '../../../support/cloud/google.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { DRIFT, gapsOf, openStoredShop, sensitive } from '../../../support/scenes/terraform-shop.ts';
import { reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { SHOP } from '../../../support/scenes/watching.ts';

const shop = rewinding(openStoredShop);
const runService = (name: string) => ({ id: `locations/europe-west1/namespaces/acme-shop/services/${name}` });
const KEY = `${SHOP}/serviceAccounts/deployer@acme-shop.iam.gserviceaccount.com/keys/k1`;

test.each([
  ['cloud_run_service', 'in_sync', runService('web'), ''],
  ['cloud_run_service', 'missing', runService('gone'), ''],
  ['service_account_key', 'missing', { id: KEY, private_key: 'canary-key' }, 'private_key'],
  ['secret_manager_secret', 'missing', { id: `${SHOP}/secrets/canary`, secret_id: 'canary' }, 'secret_id'],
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
