import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';
import { blockedBy } from '../../support/edits.ts';

const SSH = [{ IPProtocol: 'tcp', ports: ['22'] }];
const rule = (fields: object) =>
  google('ssh', 'compute.firewalls.ensure', { name: `${PROJECT}/global/firewalls/ssh`, allowed: SSH, ...fields });

const EVERYBODY = { sourceRanges: ['0.0.0.0/0'] };
const OFFICE = { sourceRanges: ['203.0.113.0/24'] };
const RDP = [{ IPProtocol: 'tcp', ports: ['3389'] }];
const REFUSED = blockedBy('For everybody, write sourceRanges: [0.0.0.0/0]');

it.each([
  [{}, REFUSED],
  [{ sourceRanges: [], sourceTags: null }, REFUSED],
  [{ direction: 'INGRESS', disabled: true }, REFUSED],
  [{ sourceRanges: [], sourceTags: ['bastion'] }, { change: 'create' }],
  [EVERYBODY, { change: 'create' }],
  [{ direction: 'EGRESS' }, { change: 'create' }],
  [{ allowed: [], denied: SSH }, { change: 'create' }],
])('a new rule that allows ingress needs a source: %j', async (fields, planned) => {
  const cloud = await openProject();
  cloud.declare([rule(fields)]);
  expect((await cloud.plan()).plan.steps).toMatchObject([planned]);
});

it.each([
  [OFFICE, { sourceRanges: [] }],
  [OFFICE, { sourceRanges: null }],
  [OFFICE, { sourceRanges: [], allowed: undefined }],
  [{ sourceTags: ['bastion'] }, { sourceTags: [] }],
])('refuses the update from %j to %j, which leaves no source', async (before, after) => {
  const cloud = await openProjectWith([rule(before)]);
  cloud.declare([rule(after)]);
  expect((await cloud.plan()).plan.steps).toMatchObject([REFUSED]);
  await cloud.converge();
  expect(cloud.writes).toEqual([]);
  expect((await applySteps(cloud, [rule({ ...after, ...EVERYBODY })])).writes).toHaveLength(1);
});

it('leaves a rule without a source alone until its step would write it', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', `/compute/v1/${PROJECT}/global/firewalls`, { name: 'ssh', allowed: SSH });
  expect((await applySteps(cloud, [rule({ allowed: undefined, description: 'a' })])).writes).toHaveLength(1);
  expect((await applySteps(cloud, [rule({ description: 'a' })])).writes).toEqual([]);
  cloud.declare([rule({ description: 'a', allowed: RDP })]);
  expect((await cloud.plan()).plan.steps).toMatchObject([REFUSED]);
});

it('refuses the write of a rule whose sources turn out to be none', async () => {
  const cloud = await openProject();
  const network = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/n` });
  cloud.declare([network, rule({ sourceRanges: "{{ [] if steps.net.resource.id else ['10.0.0.0/8'] }}" })]);
  expect((await cloud.plan()).plan.summary.create).toBe(2);
  expect((await cloud.converge()).stdout).toContain('has no source');
  expect(cloud.writes).toEqual([expect.stringContaining('/networks')]);
});

it('applies an open rule whose network is known only after apply', async () => {
  const network = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/n` });
  const { writes } = await applySteps(await openProject(), [
    network,
    rule({ ...EVERYBODY, network: '{{ steps.net.resource.selfLink }}' }),
  ]);
  expect(writes).toHaveLength(2);
});

it.each([
  [{}, 'none'],
  [{ sourceTags: ['bastion'] }, 'update'],
  [{ sourceRanges: null }, 'blocked'],
])('prunes a dropped range only if it is not the last source: %j', async (fields, change) => {
  const cloud = await openProject();
  await applySteps(cloud, [rule({ ...fields, sourceRanges: ['10.0.0.0/8'] })]);
  cloud.write({ steps: [rule(fields)], defaults: { stack: 'prod' } });
  expect((await cloud.plan('--prune')).plan.steps[0]?.change).toBe(change);
});

it.each([
  [EVERYBODY, ['public-access']],
  [{ ...EVERYBODY, targetTags: ['web'] }, ['public-access']],
  [{ sourceTags: ['bastion'] }, []],
  [{ direction: 'EGRESS' }, []],
  [{ ...EVERYBODY, disabled: true }, []],
])('a new rule with %j has the dangers %j, also offline', async (fields, dangers) => {
  const cloud = await openProject();
  cloud.write({ steps: [rule(fields)] });
  expect((await cloud.plan()).plan.steps[0]?.dangers).toEqual(dangers);
  expect((await cloud.plan('--offline')).plan.steps[0]?.dangers).toEqual(dangers);
});

it('an offline plan flags a rule without a source', async () => {
  const cloud = await openProject();
  cloud.declare([rule({})]);
  expect((await cloud.plan('--offline')).plan.steps[0]?.dangers).toEqual(['public-access']);
});

it.each([
  [{ sourceTags: ['bastion'] }, { ...EVERYBODY, sourceTags: [] }, ['public-access']],
  [OFFICE, EVERYBODY, ['public-access']],
  [EVERYBODY, { ...EVERYBODY, allowed: RDP }, ['public-access']],
  [{ ...EVERYBODY, disabled: true }, { ...EVERYBODY, disabled: false }, ['public-access']],
  [{ ...EVERYBODY, targetTags: ['web'] }, { ...EVERYBODY, targetTags: [] }, ['public-access']],
  [EVERYBODY, { ...EVERYBODY, priority: 900 }, ['public-access']],
  [EVERYBODY, { ...EVERYBODY, priority: 1100 }, []],
  // The live range stays.
  [{ sourceRanges: ['10.0.0.0/8'] }, { allowed: RDP }, ['dropped-field']],
])('the update from %j to %j has the dangers %j', async (before, after, dangers) => {
  const cloud = await openProject();
  await applySteps(cloud, [rule(before)]);
  cloud.write({ steps: [rule(after)], defaults: { stack: 'prod' } });
  expect((await cloud.plan()).plan.steps[0]).toMatchObject({ change: 'update', dangers });
});

it('shows the wider access of a private rule whose targets are cleared by their removal', async () => {
  const cloud = await openProject();
  const office = { sourceRanges: ['10.0.0.0/8'] };
  await applySteps(cloud, [rule({ ...office, targetTags: ['bastion'] })]);
  cloud.write({ steps: [rule(office)], defaults: { stack: 'prod' } });
  expect((await cloud.plan('--prune')).plan.steps[0]?.dangers).toEqual(['role-gained', 'dropped-field']);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(
    /Wider access \(1\): .*it loses its targets, and now applies to every machine/,
  );
  expect(stdout).not.toContain('Roles gained');
});

const POLICY = `${PROJECT}/global/firewallPolicies/base`;
const OPEN = { priority: 10, action: 'allow', match: { layer4Configs: [{ ipProtocol: 'tcp' }] } };

it.each([
  ['a rule', rule({ sourceRanges: [] }), 'has no source'],
  ['a policy', google('it', 'compute.firewallPolicies.ensure', { name: POLICY, rules: [OPEN] }), 'has no source'],
  [
    "a policy's rule",
    google('it', 'compute.firewallPolicies.rules.ensure', { policy: POLICY, ...OPEN }),
    'has no source',
  ],
  [
    'a bucket',
    google('it', 'storage.buckets.ensure', { project: 'acme-shop', name: 'acme-files' }),
    'needs "location"',
  ],
])('a run without the cloud warns that %s would be refused, and a live plan only refuses', async (_, step, words) => {
  const cloud = await openProject();
  cloud.declare([step]);
  const warningsOf = async (line: string) =>
    (await cloud.json(line, 'playbook.yaml')).diagnostics.filter(
      ({ code }: { code: string }) => code === 'UNSAFE_DEFAULT',
    );
  const warned = [{ severity: 'warning', detail: expect.stringMatching(`${words}.* is refused`) }];
  expect(await warningsOf('validate')).toMatchObject(warned);
  expect(await warningsOf('plan --offline')).toMatchObject(warned);
  expect(await warningsOf('plan')).toEqual([]);
});
