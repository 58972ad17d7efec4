import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTerraformState } from '../../../src/providers/google/terraform/convert/translate-state.ts';
import { googleClaims } from '../../../src/providers/google/terraform/drift/owned-by-state.ts';
import { codesOf, expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { gapOf, ids, ORPHANS, shopWithState, topic } from '../../support/scenes/shop-with-state.ts';
import { fixture } from '../../support/scenes/terraform.ts';
import { beside, reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { SHOP } from '../../support/scenes/watching.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const shop = rewinding(shopWithState);

test.each(['landing-zone', 'web-service'])(
  'nothing is unmanaged in the %s that the real Terraform made',
  async (name) => {
    const stateFile = join(temporaryFolder(), 'world.json');
    writeFileSync(stateFile, fixture(`${name}/world.json`));
    const cloud = await openCloudInside({ stateFile });
    cloud.writeText('tf.json', String(fixture(`${name}/terraform.tfstate`)));
    const report = await reportBeside(cloud, ORPHANS);
    expect(report).toMatchObject({ code: 0, stack: null, states: ['tf.json'], unmanaged: [], diagnostics: [] });
    expect(report.managed).toBeGreaterThan(20);
    expect(report.not_checked.map(({ reason }: { reason: string }) => reason)).toEqual(['not_searched']);
    expect(cloud.writes).toEqual([]);
    expect(readdirSync(cloud.folder).sort()).toEqual(['.config', 'tf.json']);
  },
);

test("every resource of a state is owned whatever its values, and so are the log's; a data source is nobody's", async () => {
  const cloud = await shop();
  const report = await reportBeside(cloud, `${ORPHANS} --who`);
  expect(ids(report)).toEqual(['read', 'stray']);
  expect(report).toMatchObject({ code: 2, unmanaged: [{ changed_by: [{ who: 'ann@acme.example' }] }, {}] });
  expect(gapOf(report, 'unidentified_types')).toMatchObject({
    count: 1,
    text: expect.stringContaining('google_future_widget'),
  });
  expect(gapOf(report, 'unchecked_orphans')).toMatchObject({ text: expect.stringContaining('prod') });
  const { stdout } = await beside(cloud, ORPHANS);
  expect(stdout).toContain('Unmanaged resources beside 1 Terraform state');
  expect(stdout).toContain('google_future_widget');
});

test('an asset without a kind is owned by its id, and infra.yaml can ignore a resource', async () => {
  const cloud = await shop();
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:pubsub:*", reason: a trial }]');
  const results = ['w', 'other'].map((id) => ({
    name: `//future.googleapis.com/${SHOP}/locations/global/widgets/${id}`,
    assetType: 'future.googleapis.com/Widget',
  }));
  cloud.emulator.addFault({ path: 'searchAllResources', action: { kind: 'respond', status: 200, body: { results } } });
  expect(ids(await reportBeside(cloud, ORPHANS))).toEqual(['other']);
});

test('import --unmanaged writes a step only for what no state and no stack has', async () => {
  const cloud = await shop();
  const line = `import --no-short --unmanaged --from ${SHOP} --from-terraform tf.json --from-terraform -`;
  const report = await reportBeside(cloud, line, stateOf([topic('read')]));
  expect(report).toMatchObject({ code: 0, steps: 1, playbook: expect.stringContaining('stray') });
  expect(report.playbook).toContain('owned by no stack or Terraform state');
  expect(codesOf(report.diagnostics)).toEqual(['TYPE_UNIDENTIFIED']);
});

test("Yandex's resources are owned by their ids, and one credential searches one cloud", async () => {
  const yandex = await openYcCloudInside();
  const made = await Promise.all(
    ['main', 'stray'].map((name) => yandex.yc('vpc', 'network', 'create', '--name', name)),
  );
  const network = { ...stored('x.main', { ...Object(made[0]), folder_id: FOLDER }), type: 'yandex_vpc_network' };
  const state = stateOf([network, topic('plain')]);
  yandex.writeText('tf.json', state);
  const ended = await yandex.run([...ORPHANS.split(' '), '--credential', 'sandbox', '--format', 'json']);
  expectExit(ended, 2);
  expect(ids(JSON.parse(ended.stdout))).toEqual(['stray']);
  expect(JSON.parse(ended.stdout).not_searched).toContain(`${SHOP} of google, without a credential`);

  const cloud = await shop();
  cloud.writeText('tf.json', state);
  expect((await reportBeside(cloud, ORPHANS)).not_searched).toContain(`${FOLDER} of yandex, without a credential`);
});

const [project, HERE] = ['acme-shop', `${SHOP}/locations/us-east1`];
const KEY = `${SHOP}/serviceAccounts/ci@acme-shop.iam.gserviceaccount.com/keys/k1`;

test.each([
  ['service_account_key', { id: KEY, private_key: 'canary' }, [KEY]],
  ['resource_manager_lien', { id: 'p42-l1', name: 'p42-l1', parent: SHOP }, ['liens/p42-l1']],
  [
    'cloud_run_service',
    { id: 'locations/us-east1/namespaces/acme-shop/services/app', name: 'app', location: 'us-east1', project },
    [`${HERE}/services/app`],
  ],
  [
    'cloudbuild_trigger',
    { id: `${SHOP}/triggers/0a1b`, name: 'ci', project },
    [`${SHOP}/triggers/0a1b`, `${SHOP}/locations/global/triggers/ci`],
  ],
  [
    'container_cluster',
    { id: `${HERE}/clusters/c`, node_pool: [{ name: 'inline' }] },
    [`${HERE}/clusters/c`, `${HERE}/clusters/c/nodePools/inline`],
  ],
  [
    'compute_network_firewall_policy_with_rules',
    { id: `${SHOP}/global/firewallPolicies/edge`, name: 'edge', rule: [{ priority: 10 }] },
    [`${SHOP}/global/firewallPolicies/edge`, `${SHOP}/global/firewallPolicies/edge/rules/10`],
  ],
  ['storage_bucket', { id: 'files', project }, ['b/files']],
  ['project_iam_member', { project, role: 'roles/viewer', member: 'user:ann@acme.example' }, []],
  ['compute_attached_disk', { id: `${SHOP}/zones/z/instances/vm/data` }, []],
])('the names of a %s', (type, values, names) => {
  const claims = googleClaims(readTerraformState(stateOf([stored(`${type}.x`, values)]), 'state').document);
  expect(claims.owned.map(({ resourceId }) => resourceId)).toEqual(names);
  expect(claims).toMatchObject({ names: [], unidentified: [], places: [{ scope: SHOP }] });
  expect(JSON.stringify(claims)).not.toContain('canary');
});
