import { expect, test } from 'vitest';
import { type Cloud, codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { patchFirewall } from '../../support/scenes/undeclared-fields.ts';
import {
  byHand,
  FIREWALL,
  openShop,
  revert,
  rewriteMemory,
  SHOP,
  unmanagedPaths,
} from '../../support/scenes/watching.ts';

const ssh = (input: object = {}, more: Record<string, unknown> = {}) =>
  google(
    'ssh',
    'compute.firewalls.ensure',
    { name: FIREWALL, allowed: [{ IPProtocol: 'tcp' }], sourceTags: ['bastion'], ...input },
    more,
  );
const bucket = google('store', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', location: 'US' });
const shop = rewinding(() => openShop([ssh(), bucket]));

const patchBucket = (cloud: Cloud, body: object) => byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', body);
const OPEN = { sourceRanges: ['0.0.0.0/0'] };
const planOf = (cloud: Cloud, flags = '--revert') => cloud.report(`plan playbook.yaml ${flags}`.trim());

test('a plan warns of a dangerous change, drift offers the undo alone, and a revert closes the firewall', async () => {
  const cloud = await shop();
  const clean = await planOf(cloud, '');
  expect((await planOf(cloud)).digest).toBe(clean.digest);
  await patchFirewall(cloud, { ...OPEN, priority: 900 });
  const warned = await planOf(cloud, '');
  expect(warned).toMatchObject({ code: 0, digest: clean.digest });
  expect(warned.steps[0].diagnostics).toMatchObject([
    { code: 'DANGEROUS_DRIFT', detail: expect.stringContaining('overrides more rules at priority 900') },
    { code: 'DANGEROUS_DRIFT', hint: expect.stringContaining('infra plan playbook.yaml --revert --target ssh') },
  ]);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toMatch(/infra plan playbook.yaml --revert\n$/);

  const [step] = (await revert(cloud)).steps;
  expect(step).toMatchObject({ change: 'update', diagnostics: [], dangers: ['outside-change'] });
  expect(step.diff).toEqual({
    sourceRanges: { actual: ['0.0.0.0/0'], desired: null },
    priority: { actual: 900, desired: 1000 },
  });
  expect(step.reverted.toSorted()).toEqual(['priority', 'sourceRanges']);
  expect(await unmanagedPaths(cloud)).toEqual([]);
  // The fields are still undeclared, and still watched.
  expect(await planOf(cloud, '')).toMatchObject({ digest: clean.digest, steps: [{ dropped: [] }, {}] });
  await patchFirewall(cloud, { priority: 800 });
  expect(await unmanagedPaths(cloud)).toEqual(['priority']);
});

test('the digest covers the reverted values, and a stored plan keeps the flag', async () => {
  const cloud = await shop();
  await patchFirewall(cloud, { priority: 900 });
  const first = await planOf(cloud);
  const without = await cloud.report(`apply playbook.yaml --confirm ${first.digest}`);
  expect([without.code, JSON.stringify(without)]).toEqual([5, expect.stringContaining('planned with --revert')]);
  await patchFirewall(cloud, { priority: 800 });
  expect((await cloud.report(`apply --confirm ${first.digest}`)).code).toBe(5);
  expect((await cloud.report(`apply --confirm ${(await planOf(cloud)).digest}`)).code).toBe(0);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test('--target, ignore and a held step each keep a field out', async () => {
  const cloud = await shop();
  await patchFirewall(cloud, { ...OPEN, priority: 900 });
  await patchBucket(cloud, { labels: { mine: 'yes' }, retentionPolicy: { retentionPeriod: '60' } });
  await revert(cloud, '--target store');
  expect(await unmanagedPaths(cloud)).toEqual(['priority', 'sourceRanges']);

  const [held] = (await planOf(cloud, '--revert --reconcile report')).steps;
  expect([held.change, codesOf(held.diagnostics)]).toEqual([
    'none',
    ['NOT_REVERTED', 'DANGEROUS_DRIFT', 'DANGEROUS_DRIFT'],
  ]);

  cloud.writeText('infra.yaml', 'ignore: [{ urn: "*firewalls*", field: sourceRanges, reason: a test }]');
  expect((await revert(cloud)).steps[0]).toMatchObject({ reverted: ['priority'], diagnostics: [] });
  expect(await unmanagedPaths(cloud)).toEqual(['sourceRanges']);
});

test("another stack's resource stays, and so does its field of a shared resource", async () => {
  const cloud = await shop();
  cloud.letStacksShare();
  await applySteps(cloud, [ssh({ priority: 1000 })], { stack: 'other' });
  await patchFirewall(cloud, { disabled: true, priority: 900 });
  cloud.write({ steps: [ssh()], defaults: { stack: 'third' } });
  const [ofThird] = (await planOf(cloud)).steps;
  expect([ofThird.change, codesOf(ofThird.diagnostics)]).toEqual(['none', ['OTHER_STACK', 'NOT_REVERTED']]);
  cloud.write({ steps: [ssh(), bucket], defaults: { stack: 'prod' } });
  expect((await revert(cloud)).steps[0].reverted).toEqual(['disabled']);
});

test('the plan says what to declare where the baseline has only a fingerprint', async () => {
  const cloud = await openShop([ssh({ description: 'ours', sourceRanges: ['10.0.0.0/8'] }, { replace: true })]);
  await applySteps(cloud, [ssh({}, { replace: true })], { dropped_fields: 'keep' });
  await patchFirewall(cloud, { description: 'mine', sourceRanges: ['10.0.0.0/8', '0.0.0.0/0'], priority: 900 });
  const [step] = (await revert(cloud)).steps;
  expect(step.reverted).toEqual(['priority']);
  const hints = step.diagnostics.map(({ hint }: { hint: string }) => hint).join('\n');
  expect(hints).toContain('Declare description with its former value');
  expect(hints).toContain('Declare sourceRanges: ["10.0.0.0/8"]');
});

test('a field that has left the playbook can be reverted, and can still be pruned', async () => {
  const cloud = await openShop([ssh({ priority: 700 })]);
  await applySteps(cloud, [ssh()], { dropped_fields: 'keep' });
  await patchFirewall(cloud, { priority: 900 });
  await revert(cloud);
  expect((await planOf(cloud, '')).steps[0].dropped).toEqual([{ path: 'priority', actual: 700 }]);
});

test('a revert has its own dangers, and policies judge it', async () => {
  const cloud = await shop();
  await patchBucket(cloud, { versioning: { enabled: true } });
  expect((await planOf(cloud)).steps[1]).toMatchObject({
    change: 'update',
    dangers: ['protection-off', 'outside-change'],
  });
  cloud.writeText('policy.yaml', POLICY);
  expect(await planOf(cloud, '--revert --policy policy.yaml')).toMatchObject({ code: 5 });
  expect((await planOf(cloud, '--policy policy.yaml')).code).toBe(0);
});

const POLICY = `name: versions
resourceTypes: [google.storage.buckets]
methodTypes: [UPDATE]
condition: has(resource.versioning) && resource.versioning.enabled
actionType: ALLOW
`;

test('--all reverts each stack', async () => {
  const cloud = await shop();
  cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [playbook.yaml] } }');
  await patchFirewall(cloud, OPEN);
  expect((await cloud.run(['drift', '--all'])).stdout).toContain('infra plan --all --revert');
  const { digest } = await cloud.report('plan --all --revert');
  expect((await cloud.report(`apply --confirm ${digest}`)).code).toBe(0);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test('a step is reverted beside a value that is unknown until apply', async () => {
  const late = (team: string) => [
    google('first', 'storage.buckets.ensure', {
      name: 'acme-files',
      project: 'acme-shop',
      location: 'US',
      labels: { team },
    }),
    ssh({ description: '{{ steps.first.resource.metageneration }}' }),
  ];
  const cloud = await openShop(late('web'));
  await patchFirewall(cloud, OPEN);
  cloud.write({ steps: late('ops'), defaults: { stack: 'prod' } });
  expect((await revert(cloud)).steps[1]).toMatchObject({ unknown: ['description'], reverted: ['sourceRanges'] });
  expect(await unmanagedPaths(cloud)).toEqual([]);
  expect((await planOf(cloud, '')).steps[1]).toMatchObject({ change: 'none', record: null });
});

test('an immutable field stays, also under replace: true, and the other fields go back', async () => {
  const name = `${SHOP}/global/networks/main`;
  const cloud = await openShop([google('net', 'compute.networks.ensure', { name }, { replace: true })]);
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${name}`, { description: 'mine', mtu: 1500 });
  const [step] = (await revert(cloud)).steps;
  expect(step).toMatchObject({
    change: 'update',
    reverted: ['mtu'],
    diagnostics: [{ code: 'NOT_IN_EFFECT' }, { code: 'NOT_REVERTED' }],
  });
  expect(await unmanagedPaths(cloud)).toEqual(['description']);
});

test('without a baseline nothing is reverted, and the plan names the dangerous value', async () => {
  const cloud = await shop();
  rewriteMemory(cloud, ({ baseline: _baseline, ...memory }) => memory);
  await patchFirewall(cloud, OPEN);
  expect((await planOf(cloud)).steps[0]).toMatchObject({ change: 'none', diagnostics: [{ code: 'NOT_REVERTED' }] });
});

test('an apply that is refused keeps the baseline, and its digest resumes', async () => {
  const cloud = await shop();
  await patchFirewall(cloud, OPEN);
  await patchBucket(cloud, { labels: { mine: 'yes' } });
  const { digest } = await planOf(cloud);
  cloud.emulator.addFault({ method: 'PATCH', path: 'firewalls', action: { kind: 'respond', status: 400, body: {} } });
  expect((await cloud.report(`apply --confirm ${digest}`)).code).toBe(7);
  expect(await unmanagedPaths(cloud)).toEqual(['sourceRanges']);
  cloud.emulator.clearFaults();
  expect((await cloud.report(`apply --confirm ${digest}`)).code).toBe(0);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test("a revert that does not take effect leaves others' labels and variables to them", async () => {
  const service = `${SHOP}/locations/us-east1/services/app`;
  const fields = (labels: object, ...env: object[]) => ({
    labels: { team: 'shop', ...labels },
    template: { containers: [{ image: 'app:1', ...(env.length > 0 && { env }) }] },
  });
  const cloud = await openShop([google('app', 'run.services.ensure', { name: service, ...fields({}) })]);
  await byHand(cloud, 'ann', `PATCH run v2/${service}`, fields({ mine: 'yes' }, { name: 'DEBUG', value: '1' }));
  const added = await unmanagedPaths(cloud);
  expect(added).toHaveLength(2);
  const { digest } = await planOf(cloud);
  const body = { name: `${SHOP}/locations/us-east1/operations/1`, done: true, response: { name: service } };
  cloud.emulator.addFault({
    method: 'PATCH',
    path: 'services',
    times: 9,
    action: { kind: 'respond', status: 200, body },
  });
  expect((await cloud.report(`apply --confirm ${digest}`)).code).toBe(7);
  expect((await planOf(cloud, '--prune --detailed-exitcode')).code).toBe(0);
  expect(await unmanagedPaths(cloud)).toEqual(added);
});
