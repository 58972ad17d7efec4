import { expect, test } from 'vitest';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import {
  ANN,
  BOB,
  DRIFT,
  editFirewall,
  firewall,
  grant,
  openStoredShop,
  sensitive,
  service,
  setPolicy,
  topic,
} from '../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { SHOP } from '../../../support/scenes/watching.ts';

const shop = rewinding(openStoredShop);
const role = 'roles/secretmanager.secretAccessor';
const entriesIn = ({ stdout }: { stdout: string }) => stdout.slice(stdout.indexOf('\nignore:\n'));

test('the printed entries end the drift, and hide no further change', async () => {
  const cloud = await shop();
  const web = service({ template: [{ containers: [{ image: 'gcr.io/acme/web:0' }] }] });
  const readers = grant('binding', { role, members: [ANN] });
  cloud.writeText(
    'tf.json',
    stateOf([firewall({ description: 'SSH' }, { index_key: "it's" }), web, topic('gone'), readers]),
  );
  await setPolicy(cloud, { role, members: [BOB] });
  const entries = entriesIn(await beside(cloud, DRIFT));
  expect(entries).toMatchInlineSnapshot(`
    "
    ignore:
      - { urn: 'google_compute_firewall.ssh["it''s"]', field: 'description', reason: expected }
      - { urn: 'google:iam:binding://secretmanager.googleapis.com/projects/acme-shop/secrets/key/roles/secretmanager.secretAccessor/user:ann@acme.example', reason: expected }
      - { urn: 'google_pubsub_topic.gone', reason: expected }
      - { urn: 'google_cloud_run_v2_service.web', field: 'template.containers[0].image', reason: expected }
      - { urn: 'google:iam:binding://secretmanager.googleapis.com/projects/acme-shop/secrets/key/roles/secretmanager.secretAccessor/user:bob@acme.example', reason: expected }
    "
  `);
  cloud.writeText('infra.yaml', entries);
  expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 0, summary: { ignored: 4 } });
  await editFirewall(cloud, { allowed: [{ IPProtocol: 'all' }] });
  expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 2, summary: { ignored: 3 } });
});

test.each([
  ['module.app.google_pubsub_topic.gone[0]', 0],
  ['module.app.google_pubsub_topic.gone', 0],
  ['module.app', 0],
  ['*.google_pubsub_topic.*', 0],
  ['module.ap', 2],
  ['google_pubsub_topic.gone', 2],
])('with %s under ignore, drift exits with %d', async (urn, code) => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([{ ...topic('gone', { index_key: 0 }), module: 'module.app' }]));
  cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn, reason: 'known' }] }));
  expect((await beside(cloud, DRIFT)).code).toBe(code);
});

test("a binding's address covers its extra members, also under --grants", async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([grant('binding', { role, members: [ANN] })]));
  await setPolicy(cloud, { role, members: [ANN, BOB] });
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google_*_binding.readers", reason: known }]');
  expect(await reportBeside(cloud, `${DRIFT} --grants`)).toMatchObject({ code: 0, grants: [] });
});

test('an address that two workspaces have is not offered', async () => {
  const cloud = await shop();
  for (const id of ['dev', 'prod'])
    cloud.writeText(`tf/${id}.tfstate`, stateOf([stored('pubsub_topic.main', { id: `${SHOP}/topics/${id}` })]));
  expect(entriesIn(await beside(cloud, 'drift --from-terraform tf'))).toContain(`topics:${SHOP}/topics/dev'`);
});

test('a printed entry with a redacted part matches, and covers nothing that is shown in clear', async () => {
  const cloud = await shop();
  const members = { ...grant('binding', { role, members: [ANN] }).instances[0], ...sensitive('members') };
  const readers = { ...grant('binding', {}), instances: [members] };
  cloud.writeText('tf.json', stateOf([readers]));
  await setPolicy(cloud, { role: 'roles/viewer', members: [BOB] });
  const entries = entriesIn(await beside(cloud, DRIFT));
  expect(entries).toContain('***redacted***');
  cloud.writeText('infra.yaml', entries);
  expect((await beside(cloud, DRIFT)).code).toBe(0);
  await setPolicy(cloud, { role, members: [BOB] });
  expect((await beside(cloud, DRIFT)).code).toBe(2);
});

test('a printed field with a redacted part matches, and stays hidden', async () => {
  const cloud = await shop();
  const outputs = { key: { value: 'canary-protocol', sensitive: true } };
  cloud.writeText('tf.json', JSON.stringify({ ...JSON.parse(stateOf([service({ labels: {} })])), outputs }));
  const path = `/v2/${SHOP}/locations/europe-west1/services/web?updateMask=labels`;
  await cloud.outOfBand('PATCH', path, { labels: { 'canary-protocol': 'a' } }, 'run');
  const entries = entriesIn(await beside(cloud, `${DRIFT} --strict`));
  expect(entries).toContain("field: 'labels.***redacted***'");
  cloud.writeText('infra.yaml', entries);
  const report = await reportBeside(cloud, `${DRIFT} --strict`);
  expect([report.code, JSON.stringify(report)]).toEqual([0, expect.not.stringContaining('canary')]);
});

test.each([
  { sourceRanges: ['10.0.0.0/8', '198.51.100.4/32'] },
  { allowed: [{ IPProtocol: 'tcp', ports: ['443'] }] },
  { disabled: true },
])('no entry is offered for %j, since a later change of that field can open the rule', async (change) => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([firewall({ disabled: false })]));
  await editFirewall(cloud, change);
  expect(await beside(cloud, DRIFT)).toMatchObject({ code: 2, stdout: expect.not.stringContaining('ignore:') });
});

test('no entry is offered for a deleted rule, since the next apply makes it again', async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([firewall({ id: `${SHOP}/global/firewalls/gone` })]));
  expect(await beside(cloud, DRIFT)).toMatchObject({ code: 2, stdout: expect.not.stringContaining('ignore:') });
});

test("Terraform's commands spare a known finding, and name it if a target depends on it", async () => {
  const cloud = await shop();
  const needing = { dependencies: ['google_compute_firewall.ssh'] };
  const drift = async (resources: readonly object[], flags: string) => {
    cloud.writeText('tf.json', stateOf([firewall({}, { index_key: 0 }), ...resources]));
    return (await beside(cloud, `${DRIFT} ${flags}`)).stdout.replaceAll(/\s+/g, ' ');
  };
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  await drift([], '--out known.json');
  const topics = ['a', 'b', 'c', 'd'].map((id) => topic(id));
  const targets = topics.map(({ type, name }) => `-target=${type}.${name}`).join(' ');
  const spared = await drift(topics, '--known known.json');
  expect(spared).toContain(`terraform apply -refresh-only ${targets}`);
  expect(spared).not.toContain('google_compute_firewall');
  expect(await drift([topic('a', needing)], '--known known.json')).toContain(
    'also cover google_compute_firewall.ssh[0].',
  );
});
