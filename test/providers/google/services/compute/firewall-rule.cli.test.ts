import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const SSH = [{ IPProtocol: 'tcp', ports: ['22'] }];
const rule = (fields: object) =>
  google('ssh', 'compute.firewalls.ensure', { name: `${PROJECT}/global/firewalls/ssh`, allowed: SSH, ...fields });

it.each([
  [{}, true],
  [{ sourceRanges: [], sourceTags: null }, true],
  [{ sourceRanges: [], sourceTags: ['bastion'] }, false],
  [{ sourceRanges: ['0.0.0.0/0'] }, false],
  [{ direction: 'EGRESS' }, false],
  [{ allowed: [], denied: SSH }, false],
])('a rule with %j is called open: %s', async (fields, isOpen) => {
  const cloud = await openProject();
  cloud.write({ steps: [rule(fields)] });
  const { plan } = await cloud.plan();
  expect(plan.diagnostics.some(({ code }) => code === 'OPEN_TO_EVERYBODY')).toBe(isOpen);
  expect(plan.summary.create).toBe(1);
});

it('applies an open rule whose network is known only after apply', async () => {
  const network = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/n` });
  const { writes } = await applySteps(await openProject(), [
    network,
    rule({ network: '{{ steps.net.resource.selfLink }}' }),
  ]);
  expect(writes).toHaveLength(2);
});

it.each([
  [{}, 'none'],
  [{ sourceTags: ['bastion'] }, 'update'],
  [{ sourceRanges: null }, 'update'],
])('prunes a dropped range only if it is not the last source: %j', async (fields, change) => {
  const cloud = await openProject();
  await applySteps(cloud, [rule({ ...fields, sourceRanges: ['10.0.0.0/8'] })]);
  cloud.write({ steps: [rule(fields)], defaults: { stack: 'prod' } });
  expect((await cloud.plan('--prune')).plan.steps[0]?.change).toBe(change);
});

it.each([
  [{}, ['public-access']],
  [{ sourceRanges: [], targetTags: ['web'] }, ['public-access']],
  [{ sourceTags: ['bastion'] }, []],
  [{ direction: 'EGRESS' }, []],
  [{ disabled: true }, []],
])('a new rule with %j has the dangers %j, also offline', async (fields, dangers) => {
  const cloud = await openProject();
  cloud.write({ steps: [rule(fields)] });
  expect((await cloud.plan()).plan.steps[0]?.dangers).toEqual(dangers);
  expect((await cloud.plan('--offline')).plan.steps[0]?.dangers).toEqual(dangers);
});

const RDP = [{ IPProtocol: 'tcp', ports: ['3389'] }];

it.each([
  [{ sourceTags: ['bastion'] }, { sourceTags: [] }, ['public-access']],
  [{ sourceRanges: ['10.0.0.0/8'] }, { sourceRanges: null }, ['public-access']],
  [{}, { allowed: RDP }, ['public-access']],
  [{ sourceRanges: [] }, { sourceRanges: [], allowed: RDP }, ['public-access']],
  [{ disabled: true }, { disabled: false }, ['public-access']],
  [{ sourceRanges: [], targetTags: ['web'] }, { sourceRanges: [], targetTags: [] }, ['public-access']],
  [{}, { priority: 900 }, ['public-access']],
  [{}, { priority: 1100 }, []],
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
