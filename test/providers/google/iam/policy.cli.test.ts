import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../support/cloud/google.ts';
import { google, grant } from '../../../support/cloud/playbooks.ts';
import { CONDITION, SEED, sentPolicy, THEIRS } from '../support/shared-policy.ts';

const TEAM = 'group:team@example.com';

it.concurrent('a grant is its role, member and condition: the same role without the condition is another grant', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const input = { organization: ORG, role: 'roles/browser', member: 'user:night@example.com' };
  cloud.write({
    steps: [
      grant('conditional', { ...input, condition: CONDITION }),
      grant('plain', { ...input, member: 'user:day@example.com' }),
      grant('other', { ...input, member: TEAM, condition: { ...CONDITION, title: 'another title' } }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.steps.map((step) => [step.address, step.change]).sort()).toEqual([
    ['conditional', 'none'],
    ['other', 'create'],
    ['plain', 'none'],
  ]);
  expect(stepAt(plan, 'conditional').urn).toMatch(/\/condition:[0-9a-f]{32}$/);
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.policyOf(ORG)?.bindings).toContainEqual({
    role: 'roles/browser',
    members: [TEAM],
    condition: { ...CONDITION, title: 'another title' },
  });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('a live condition with a location matches the same condition declared without one', async () => {
  const located = { ...CONDITION, location: 'console' };
  const mine = { role: 'roles/browser', members: ['user:Me@example.com'], condition: located };
  const theirs = { ...mine, role: 'roles/compute.viewer', members: ['user:Day@example.com', 'user:me@example.com'] };
  const seed = { policies: [{ resource: ORG, policy: { bindings: [mine, theirs] } }] };
  const cloud = await openCloudInside({ seed });
  const input = { organization: ORG, member: 'user:me@example.com', condition: CONDITION };
  cloud.write({
    steps: [
      grant('mine', { ...input, role: 'roles/browser' }),
      google('gone', 'cloudresourcemanager.organizations.iam.remove_binding', {
        ...input,
        role: 'roles/compute.viewer',
      }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'mine')).toMatchObject({ change: 'none', present: true });
  expect(stepAt(plan, 'gone')).toMatchObject({ change: 'delete', present: true });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(sentPolicy(cloud.emulator.requests).policy.bindings).toEqual([
    mine,
    { ...theirs, members: ['user:Day@example.com'] },
  ]);
});

it.concurrent('members are compared without case, and a foreign one is written back as read', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    steps: [
      grant('founder', { organization: ORG, role: 'roles/owner', member: 'user:founder@example.com' }),
      grant('team', { organization: ORG, role: 'roles/owner', member: TEAM }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'founder').change).toBe('none');
  expectExit(await cloud.apply(plan.digest), 0);
  expect(sentPolicy(cloud.emulator.requests).policy.bindings[0]).toEqual({
    role: 'roles/owner',
    members: [...(THEIRS.bindings[0]?.members ?? []), TEAM],
  });
});
