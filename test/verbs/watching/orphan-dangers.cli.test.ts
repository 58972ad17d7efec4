import { expect, test } from 'vitest';
import { memoryIn, memoryText, NO_MEMORY, withoutMemory } from '../../../src/forge/issue-memory.ts';
import { openNightsOf, readable } from '../../support/ci/nights.ts';
import { ORG, openCloudInside, TOKEN } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { setPolicy } from '../../support/scenes/terraform-shop.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP, STEPS } from '../../support/scenes/watching.ts';
import { NET, openConverged } from '../../support/scenes/yandex.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const PUBLIC = { bindings: [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }] };

const shop = rewinding(async () => {
  const cloud = await openShop();
  const rule = { name: 'rdp', sourceRanges: ['0.0.0.0/0'], allowed: [{ IPProtocol: 'tcp', ports: ['3389'] }] };
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/global/firewalls`, rule);
  await byHand(cloud, 'ann', `POST bigquery bigquery/v2/${SHOP}/datasets`, {
    datasetReference: { datasetId: 'plain' },
  });
  for (const name of ['acme-closed', 'acme-open'])
    await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name });
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-open/iam', PUBLIC);
  return cloud;
});

interface Report {
  readonly unmanaged: readonly { readonly name: string; readonly dangers?: readonly string[] }[];
  readonly not_checked: readonly { readonly reason: string }[];
}
const dangersIn = ({ unmanaged }: Report) =>
  unmanaged.map(({ name, dangers = [] }) => `${name.split('/').at(-1)} ${dangers}`.trim());
const reasonsIn = ({ not_checked }: Report) => not_checked.map(({ reason }) => reason);
const ALL = ['rdp public-access', 'acme-open public-access', 'plain', 'acme-closed'];

test("dangerous orphans come first, and a known one's further danger is news once", async () => {
  const cloud = await shop();
  expect(dangersIn(await cloud.report(`${ORPHANS} --out old.json`))).toEqual(ALL);
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-closed/iam', PUBLIC);
  const opened = await cloud.report(`${ORPHANS} --known old.json --out next.json`);
  expect([opened.code, dangersIn(opened)]).toEqual([2, expect.arrayContaining(['acme-closed public-access'])]);
  expect(reasonsIn(opened)).not.toContain('known_dangers');
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${SHOP}/global/firewalls/rdp`, { sourceRanges: ['10.0.0.0/8'] });
  const closed = await cloud.report(`${ORPHANS} --known next.json`);
  expect([closed.code, dangersIn(closed)]).toEqual([0, expect.arrayContaining(['rdp'])]);
});

test('a night with failed reads neither repeats a told danger nor swallows a new one', async () => {
  const cloud = await shop();
  const { night } = await openNightsOf('github', cloud);
  await night('orphans');
  await cloud.report(`${ORPHANS} --out old.json`);
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-closed/iam', PUBLIC);
  for (const name of ['acme-open', 'acme-closed']) cloud.deny(`${name}/iam`);
  const failed = await cloud.report(`${ORPHANS} --known old.json --out next.json`);
  expect([failed.code, dangersIn(failed), (await night('orphans')).told]).toEqual([0, ALL, []]);
  cloud.emulator.clearFaults();
  const { unmanaged } = await cloud.report(`${ORPHANS} --known next.json`);
  expect(unmanaged.filter((one: object) => !('known' in one))).toMatchObject([{ name: 'b/acme-closed' }]);
  expect((await night('orphans')).told).toEqual([expect.stringMatching(/Public access \(1\).*acme-closed/s)]);
});

test("a stack's or a state's grant is no danger, in a policy or in an access list", async () => {
  const cloud = await shop();
  const role = 'roles/bigquery.dataViewer';
  const resource = `//bigquery.googleapis.com/${SHOP}/datasets/plain`;
  await applySteps(cloud, [
    ...STEPS,
    google('all', 'iam.bindings.ensure', { resource, role, member: 'allAuthenticatedUsers' }),
  ]);
  const values = { bucket: 'b/acme-open', role: 'roles/storage.objectViewer', member: 'allUsers' };
  cloud.writeText('tf.json', stateOf([stored('storage_bucket_iam_member.all', values)]));
  for (const command of [ORPHANS, 'orphans --unmanaged'])
    expect(dangersIn(await cloud.report(`${command} --from-terraform tf.json`))).toEqual([
      'rdp public-access',
      'plain',
      'acme-closed',
      'acme-open',
    ]);
});

test('a failed read of grants changes no exit code, and is tried again', async () => {
  const cloud = await shop();
  cloud.deny('acme-open/iam');
  const failed = await cloud.report(`${ORPHANS} --out old.json`);
  expect([failed.code, failed.unread_dangers, reasonsIn(failed)]).toEqual([
    2,
    ['b/acme-open'],
    expect.arrayContaining(['unread_dangers']),
  ]);
  expect(failed.diagnostics).toMatchObject([
    { code: 'DANGERS_UNCHECKED', severity: 'warning', detail: expect.stringMatching(/acme-open.*PERMISSION_DENIED/) },
  ]);
  expect((await cloud.report(`${ORPHANS} --known old.json`)).code).toBe(0);
  cloud.emulator.clearFaults();
  const read = await cloud.report(`${ORPHANS} --known old.json`);
  expect([read.code, dangersIn(read)]).toEqual([2, ALL]);
});

test('dangers that are read late are news once, and a late read without any is not', async () => {
  const cloud = await shop();
  const { night } = await openNightsOf('github', cloud);
  const told = async () => (await night('orphans')).told;
  cloud.deny('acme-open/iam');
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-quiet' });
  cloud.deny('acme-quiet/iam');
  expect([await told(), await told()]).toEqual([[expect.not.stringContaining('allUsers')], []]);
  cloud.emulator.clearFaults();
  const late = await told();
  expect([late, await told()]).toEqual([[expect.stringMatching(/Public access \(1\).*allUsers/s)], []]);
  expect(late.join()).not.toContain('acme-quiet');
});

test('the dangers of an orphan that a full issue knows are no news, even after a failed read', async () => {
  const cloud = await shop();
  const { forge, night } = await openNightsOf('github', cloud);
  await night('orphans');
  for (const issue of forge.issues) {
    const memory = memoryIn(issue.body) ?? NO_MEMORY;
    const findings = memory.findings.map(({ hash }) => ({ hash }));
    issue.body = withoutMemory(issue.body) + memoryText({ ...memory, findings }).text;
  }
  cloud.deny('acme-open/iam');
  expect((await night('orphans')).told).toEqual([]);
  cloud.emulator.clearFaults();
  expect((await night('orphans')).told).toEqual([]);
  expect(readable(forge.issues[0]?.body)).toContain('allUsers');
});

test('the issue has the dangers each night, and the next steps', async () => {
  const cloud = await shop();
  const { forge, night } = await openNightsOf('github', cloud);
  const loud = /⚠️ Public access \(2\).*0\.0\.0\.0\/0.*allUsers.*import --unmanaged.*--plan-destroy/s;
  expect((await night('orphans')).told).toEqual([expect.stringMatching(loud)]);
  expect((await night('orphans')).told).toEqual([]);
  expect(readable(forge.issues[0]?.body)).toMatch(loud);
  expect(readable(forge.issues[0]?.body)).toMatch(/ingress; made [\d-]+<.*dependents not checked/s);
});

test.each(['', 'data'])("a hand-made machine's boot disk %j is no second orphan", async (diskName) => {
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects } });
  const net = google('net', 'compute.networks.ensure', {
    name: `${SHOP}/global/networks/default`,
    autoCreateSubnetworks: true,
  });
  await applySteps(cloud, [...STEPS.slice(0, 1), net]);
  const initializeParams = {
    sourceImage: 'projects/debian-cloud/global/images/family/debian-12',
    ...(diskName && { diskName }),
  };
  await byHand(cloud, TOKEN, `POST compute compute/v1/${SHOP}/zones/us-east1-b/instances`, {
    name: 'gpu',
    machineType: 'zones/us-east1-b/machineTypes/e2-small',
    disks: [{ boot: true, autoDelete: true, initializeParams }],
    networkInterfaces: [{ network: 'global/networks/default', accessConfigs: [{ type: 'ONE_TO_ONE_NAT' }] }],
  });
  const report = await cloud.report(ORPHANS);
  expect(dangersIn(report)).toEqual(['gpu public-access']);
  expect(report.left_out).toContainEqual({ reason: expect.stringMatching(/disks that .* machine/), count: 1 });
});

test('orphans --grants leaves out the grants that infra.yaml ignores', async () => {
  const cloud = await shop();
  await setPolicy(cloud, { role: 'roles/viewer', members: ['user:eve@acme.example'] });
  expect((await cloud.report('orphans playbook.yaml --grants')).code).toBe(2);
  cloud.writeText('infra.yaml', "ignore: [{ urn: '*eve@acme.example*', reason: hers }]");
  expect(await cloud.report('orphans playbook.yaml --grants')).toMatchObject({ code: 0, grants: [] });
});

test('on Yandex Cloud, an open security group and a public grant are dangers', async () => {
  const cloud = await openConverged([NET]);
  const yc = (line: string) => cloud.yc(...line.split(' '));
  await yc('vpc subnet create --name plain --network-name net --zone ru-central1-a --range 10.9.0.0/24');
  await yc(
    'vpc security-group create --name rdp --network-name net --rule direction=ingress,port=3389,protocol=tcp,v4-cidrs=[0.0.0.0/0]',
  );
  await yc('serverless function create --name hook');
  await yc(
    'serverless function add-access-binding --name hook --role functions.functionInvoker --subject system:allUsers',
  ).catch((error) => expect(String(error)).toContain('done'));
  await yc(
    'compute instance create --name vm --zone ru-central1-a --network-interface subnet-name=plain --create-boot-disk image-id=fd8example0000000000',
  );
  expect(dangersIn(await cloud.json(ORPHANS))).toEqual(['rdp public-access', 'hook public-access', 'vm', 'plain']);
});
