import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { googleClaims } from '../../../src/providers/google/terraform/claims.ts';
import { readTerraformState } from '../../../src/providers/google/terraform/translate.ts';
import { codesOf, expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { fixture } from '../../support/scenes/terraform.ts';
import { beside, reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP, STEPS } from '../../support/scenes/watching.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ORPHANS = 'orphans --unmanaged --from-terraform tf.json';
const topic = (id: string, instance = {}, mode = 'managed') =>
  stored(`pubsub_topic.${id}`, { id: `${SHOP}/topics/${id}`, name: id }, instance, mode);
const ids = ({ unmanaged }: { unmanaged: { name: string }[] }) => unmanaged.map(({ name }) => name.replace(/.*\//, ''));
const gapOf = (report: { not_checked: { reason: string }[] }, reason: string) =>
  report.not_checked.find((gap) => gap.reason === reason);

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

/** The stack `prod` owns the project and three resources in it. */
const shop = rewinding(async () => {
  const cloud = await openShop();
  for (const id of ['plain', 'tainted', 'deposed', 'odd', 'hidden', 'read', 'stray'])
    await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/${id}`);
  const resources = [
    topic('plain'),
    topic('tainted', { status: 'tainted' }),
    topic('deposed', { deposed: 'd1' }),
    topic('read', {}, 'data'),
    stored('pubsub_topic.odd', { id: 'projects/4200/topics/odd', labels: 7, message_storage_policy: 'what' }),
    stored(
      'pubsub_topic.hidden',
      { name: 'hidden', project: 'acme-shop' },
      { sensitive_attributes: [[{ type: 'get_attr', value: 'name' }]] },
    ),
    stored('future_widget.w', { id: `${SHOP}/locations/global/widgets/w` }),
    { ...topic('stray'), type: 'aws_sns_topic' },
  ];
  cloud.writeText('tf.json', stateOf(resources));
  return cloud;
});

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

test('the library gives the same document', async () => {
  const cloud = await shop();
  const { code: _, ...printed } = await reportBeside(cloud, ORPHANS);
  const host = fakeHost({ home: cloud.folder, env: cloud.env(), uid: process.getuid?.() ?? 0 });
  const infra = await openInstance(host, { cwd: cloud.folder });
  const options = { unmanaged: true, credential: 'reader', endpoint: cloud.emulator.url };
  expect(await infra.orphans({ ...options, fromTerraform: ['tf.json'] })).toEqual(printed);
  await expect(infra.orphans({ ...options, fromTerraform: [] })).rejects.toThrow('fromTerraform is empty');
});

test('with a playbook, its orphans are listed too, and the shared project is searched once', async () => {
  const cloud = await shop();
  cloud.write({ defaults: { stack: 'prod' }, steps: STEPS.slice(0, 1) });
  const report = await reportBeside(cloud, `${ORPHANS} playbook.yaml`);
  expect([ids(report), report.orphans.length, report.states]).toEqual([['read', 'stray'], 3, ['tf.json']]);
  expect(gapOf(report, 'unchecked_orphans')).toBeUndefined();
});

test.each(['', ' playbook.yaml'])('--grants%s lists only the grants that no state has', async (playbook) => {
  const cloud = await shop();
  const [role, members] = ['roles/pubsub.viewer', ['user:ann@acme.example', 'user:eve@elsewhere.example']];
  const policy = { bindings: [{ role, members }] };
  await byHand(cloud, 'bob', `POST pubsub v1/${SHOP}/topics/plain:setIamPolicy`, { policy });
  const grant = stored('pubsub_topic_iam_member.ann', { topic: `${SHOP}/topics/plain`, role, member: members[0] });
  cloud.writeText('grants.json', stateOf([grant]));
  const { grants } = await reportBeside(cloud, `${ORPHANS} --from-terraform grants.json --grants${playbook}`);
  expect(grants).toMatchObject([{ member: members[1] }]);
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

test('a state without resources is fine, and is no all-clear unless --from names a place', async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([]));
  cloud.writeText('none.jsonl', '');
  const { stdout, code } = await beside(cloud, `${ORPHANS} --eventlog none.jsonl`);
  expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([0, expect.stringContaining('Not checked: any place')]);
  expect(ids(await reportBeside(cloud, `${ORPHANS} --eventlog none.jsonl --from ${SHOP}`))).toContain('acme-files');
});

test('import --unmanaged writes a step only for what no state and no stack has', async () => {
  const cloud = await shop();
  const line = `import --unmanaged --from ${SHOP} --from-terraform tf.json --from-terraform -`;
  const report = await reportBeside(cloud, line, stateOf([topic('read')]));
  expect(report).toMatchObject({ code: 0, steps: 1, playbook: expect.stringContaining('stray') });
  expect(report.playbook).toContain('owned by no stack or Terraform state');
  expect(codesOf(report.diagnostics)).toEqual(['TYPE_UNIDENTIFIED']);
});

test('the flag needs --unmanaged, and a credential', async () => {
  const cloud = await shop();
  expect(codesOf((await reportBeside(cloud, 'orphans --from-terraform tf.json')).diagnostics)).toEqual(['USAGE']);
  const bare = await openCloudInside();
  bare.writeText('tf.json', stateOf([topic('plain')]));
  expect(codesOf((await bare.fail(ORPHANS.split(' '))).failure.diagnostics)).toEqual(['AUTH_REQUIRED']);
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
