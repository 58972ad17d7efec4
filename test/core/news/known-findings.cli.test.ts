import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import {
  DRIFT,
  editFirewall,
  firewall,
  KEY,
  openStoredShop,
  sensitive,
  setPolicy,
} from '../../support/scenes/terraform-shop.ts';
import { beside, stateOf } from '../../support/scenes/terraform-states.ts';
import { byHand, FIREWALL, machine, openShop, SHOP, sent, setMetadata } from '../../support/scenes/watching.ts';

const shop = rewinding(openStoredShop);
const KNOWN = ['--known', 'old.json'];
const SAVE = ['--out', 'old.json'];
const OPEN = { sourceRanges: ['0.0.0.0/0'] };

test('known findings are counted, marked in JSON and in the library, and cost no search', async () => {
  const cloud = await shop();
  await editFirewall(cloud, OPEN);
  await setPolicy(cloud, { role: 'roles/viewer', members: ['user:eve@acme.example'] });
  await cloud.drift('--grants', ...SAVE);
  const { code, stdout } = await cloud.drift('--grants', ...KNOWN, ...SAVE);
  expect(code).toBe(0);
  expect(stdout).toMatch(/Nothing new: \d known findings, \d in sync/);
  expect(stdout).not.toMatch(/No drift|0\.0\.0\.0|eve@|To undo/);
  writeFileSync(join(cloud.folder, 'old.json'), `\ufeff${cloud.readText('old.json')}`, 'utf16le');
  const report = await cloud.report('drift playbook.yaml --grants --who', ...KNOWN);
  const marked = expect.objectContaining({ drift: 'modified', known: true });
  expect(report.resources).toContainEqual(marked);
  expect([report.code, report.grants[0].known, sent(cloud, 'entries:list')]).toEqual([0, true, 0]);
  const infra = await openInstance(fakeHost({ cwd: cloud.folder, env: cloud.env() }), {});
  expect((await infra.drift({ playbooks: ['playbook.yaml'], known: 'old.json' })).resources).toContainEqual(marked);
});

test('a harmless change is no news, another field is, and so is a further change', async () => {
  const cloud = await shop();
  await editFirewall(cloud, OPEN);
  await cloud.drift(...SAVE);
  await editFirewall(cloud, { description: 'mine' });
  expect((await cloud.drift(...KNOWN)).code).toBe(0);
  expect((await cloud.drift(...KNOWN, '--strict')).code).toBe(2);
  await editFirewall(cloud, { priority: 7 });
  const { code, stdout } = await cloud.drift(...KNOWN, ...SAVE);
  expect([code, stdout]).toEqual([2, expect.stringMatching(/priority.*earlier check: sourceRanges.*New drift/s)]);
  await editFirewall(cloud, { priority: 8 });
  expect((await cloud.drift(...KNOWN)).code).toBe(2);
});

test('a field that goes back is news, since it may arm another change', async () => {
  const cloud = await shop();
  await editFirewall(cloud, { ...OPEN, disabled: true });
  await cloud.drift(...SAVE);
  await editFirewall(cloud, { disabled: false });
  const { code, stdout } = await cloud.drift(...KNOWN);
  expect([code, stdout]).toEqual([2, expect.stringMatching(/No longer a finding: disabled.*Public access/s)]);
  const { resources } = await cloud.report('drift playbook.yaml', ...KNOWN, ...SAVE);
  const rule = resources.find(({ drift }: { drift: string }) => drift === 'modified');
  expect([rule.known, rule.leaves]).toMatchObject([undefined, [{ path: 'sourceRanges', known: true }]]);
  expect((await cloud.drift(...KNOWN)).code).toBe(0);
});

test.each([
  ['a field', (cloud: Cloud) => editFirewall(cloud, OPEN)],
  ['a delete', (cloud: Cloud) => byHand(cloud, 'ann', `DELETE compute compute/v1/${FIREWALL}`)],
])('%s that an apply has undone, and that is back, is new once', async (_, change) => {
  const cloud = await shop();
  await change(cloud);
  await cloud.drift(...SAVE);
  await cloud.applied();
  await change(cloud);
  expect([(await cloud.drift(...KNOWN, ...SAVE)).code, (await cloud.drift(...KNOWN)).code]).toEqual([2, 0]);
});

test('an apply of another field makes no news', async () => {
  const rule = (description: string) =>
    google('ssh', 'compute.firewalls.ensure', {
      name: FIREWALL,
      sourceRanges: ['10.0.0.0/8'],
      allowed: [{ IPProtocol: 'tcp' }],
      description,
    });
  const cloud = await openShop([rule('first')]);
  await editFirewall(cloud, { priority: 7 });
  expect((await cloud.drift(...SAVE)).code).toBe(2);
  await applySteps(cloud, [rule('second')]);
  expect((await cloud.drift(...KNOWN)).code).toBe(0);
});

test('a known finding keeps its authors', async () => {
  const cloud = await shop();
  await editFirewall(cloud, OPEN);
  await byHand(cloud, 'bob', `PATCH compute compute/v1/${FIREWALL}`, { description: 'mine' });
  await cloud.drift('--who', ...SAVE);
  const { resources } = await cloud.report('drift playbook.yaml --who', ...KNOWN);
  const changed_by = [{ who: 'bob@acme.example' }, { who: 'ann@acme.example' }];
  expect(resources.filter(({ known }: { known?: true }) => known)).toMatchObject([{ changed_by }]);
  expect(sent(cloud, 'entries:list')).toBe(0);
});

test('a further port of a rule that is known to be open is a new danger', async () => {
  const cloud = await shop();
  const allowing = (...ports: string[]) => ({ ...OPEN, allowed: [{ IPProtocol: 'tcp', ports }] });
  await editFirewall(cloud, allowing('443'));
  await cloud.drift(...SAVE);
  await editFirewall(cloud, allowing('443', '22'));
  expect((await cloud.drift(...KNOWN)).stdout).toMatch(/Modified dangerously.*"22".*Public access/s);
});

const OWNERS = { role: 'OWNER', specialGroup: 'projectOwners' };
const ANN = { role: 'WRITER', userByEmail: 'ann@acme.example' };
const EVERYBODY = { role: 'READER', specialGroup: 'allAuthenticatedUsers' };

/** The news of a dataset whose access list has changed on two days. */
async function newsOfAccess(declared: object[], yesterday: object[], today: object[]) {
  const name = `${SHOP}/datasets/sales`;
  const cloud = await openShop([
    google('sales', 'bigquery.datasets.ensure', { name, location: 'EU', access: declared }),
  ]);
  await byHand(cloud, 'bob', `PATCH bigquery bigquery/v2/${name}`, { access: yesterday });
  await cloud.drift(...SAVE);
  await byHand(cloud, 'bob', `PATCH bigquery bigquery/v2/${name}`, { access: today });
  return cloud.drift(...KNOWN);
}

test('an added element stays known when it moves in its list, and its resource is news', async () => {
  const { code, stdout } = await newsOfAccess([OWNERS], [OWNERS, ANN, EVERYBODY], [OWNERS, EVERYBODY]);
  expect([code, stdout]).toEqual([2, expect.stringContaining('Known since an earlier check: access[1]')]);
});

test('an element that takes the position of a known removal is shown', async () => {
  const bob = { ...ANN, userByEmail: 'bob@acme.example' };
  const { code, stdout } = await newsOfAccess([OWNERS, ANN, bob], [OWNERS], [OWNERS, EVERYBODY]);
  expect([code, stdout]).toEqual([2, expect.stringMatching(/allAuthenticatedUsers.*Public access/s)]);
});

test('a failed read never becomes known', async () => {
  const cloud = await shop();
  cloud.deny('firewalls');
  await cloud.drift(...SAVE);
  expect(await cloud.drift(...KNOWN)).toMatchObject({ code: 2, stdout: expect.stringContaining('1 not read') });
});

test('a failed run leaves the known report as it is', async () => {
  const cloud = await shop();
  await cloud.drift(...SAVE);
  const report = cloud.readText('old.json');
  const { code } = await cloud.run(['drift', 'missing.yaml', ...KNOWN, '--out', './old.json', '--out', 'new.json']);
  expect([code, cloud.readText('old.json'), JSON.parse(cloud.readText('new.json')).error]).toEqual([3, report, true]);
});

test('an added SSH key that is exchanged for another is new', async () => {
  const cloud = await openShop([machine()]);
  const github = 'AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl';
  await setMetadata(cloud, { 'ssh-keys': `${KEY}\neve:ssh-ed25519 ${github} eve` });
  await cloud.drift(...SAVE);
  expect(cloud.readText('old.json')).toContain('SHA256:+DiY3wvvV6TuJJhbpZisF/zLDA0zPMSvHdkr4UvCOqU');
  expect((await cloud.drift(...KNOWN)).code).toBe(0);
  await setMetadata(cloud, { 'ssh-keys': `${KEY}\neve:ssh-ed25519 BBBB eve` });
  expect((await cloud.drift(...KNOWN)).code).toBe(2);
});

test("a further change of a hidden value can't be seen, and the report says so", async () => {
  const cloud = await openShop([machine()]);
  await setMetadata(cloud, { 'startup-script': 'echo first' });
  expect((await cloud.drift(...SAVE)).code).toBe(2);
  await setMetadata(cloud, { 'startup-script': 'echo second' });
  const { code, stdout } = await cloud.drift(...KNOWN);
  expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([0, expect.stringContaining('hidden values of 1 known finding')]);
});

test("a finding with a state's secret is compared as the JSON shows it", async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([firewall({}, sensitive('source_ranges'))]));
  await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8', '192.168.0.0/16'] });
  expect((await beside(cloud, `${DRIFT} --out old.json`)).code).toBe(2);
  expect(cloud.readText('old.json')).not.toContain('10.0.0.0');
  expect((await beside(cloud, `${DRIFT} --known old.json`)).code).toBe(0);
});

test('orphans lists only the new resources', async () => {
  const cloud = await shop();
  const orphans = (...flags: string[]) => cloud.run(['orphans', 'playbook.yaml', '--unmanaged', '--who', ...flags]);
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/first`);
  await orphans(...SAVE);
  expect(await orphans(...KNOWN)).toMatchObject({ code: 0, stdout: expect.stringContaining('Nothing new') });
  await byHand(cloud, 'bob', `PUT pubsub v1/${SHOP}/topics/second`);
  const { code, stdout } = await orphans(...KNOWN);
  expect([code, stdout]).toEqual([2, expect.stringMatching(/second.*by bob.*1 new finding/s)]);
  expect(stdout).not.toContain('topics/first');
});

test.each([
  ['notificationChannels', `monitoring v3/${SHOP}`, { type: 'email', displayName: 'Ops' }],
  ['managedZones', `dns dns/v1/${SHOP}`, { name: 'shop', dnsName: 'shop.example.', description: 'Shop' }],
])('a failed read of %s makes no news', async (collection, parent, body) => {
  const cloud = await shop();
  const orphans = (...flags: string[]) => cloud.run(['orphans', 'playbook.yaml', '--unmanaged', ...flags]);
  await byHand(cloud, 'ann', `POST ${parent}/${collection}`, body);
  await orphans(...SAVE);
  cloud.deny(collection);
  expect(await orphans(...KNOWN)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/PARTIAL_SEARCH.*Incomplete: 1 known finding\./s),
  });
});

test.each([
  [null, 'does not exist'],
  ['', 'is empty'],
  ['{"command": "drift", "resour', 'is no JSON report of drift'],
  ['{"command": "orphans", "orphans": []}', 'is no JSON report of drift'],
  ['{"command": "drift", "resources": [null]}', 'is no JSON report of drift'],
  [`{"command": "drift", "resources": ${'['.repeat(3000)}${']'.repeat(3000)}}`, 'is nested more than 200 levels deep'],
  [`{"command": "drift", "resources": [${'{},'.repeat(2_500_000)}{}]}`, 'has more than 5 million values'],
  [`{"command": "drift", "resources": [${'{},'.repeat(1_000_000)}{}]}`, 'is no JSON report of drift'],
  ['{"command": "drift", "error": true}', 'has only the error of a failed run'],
])('the wrong file %# is one error, before any request', async (text, problem) => {
  const cloud = await shop();
  if (text !== null) cloud.writeText('old.json', text);
  const report = await cloud.report('drift playbook.yaml', ...KNOWN);
  expect(report).toMatchObject({ code: 3, diagnostics: [{ detail: `--known old.json ${problem}.` }] });
  expect(cloud.requests).toEqual([]);
});
