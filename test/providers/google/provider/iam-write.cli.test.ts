import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../support/cloud/google.ts';
import { google, grant } from '../../../support/cloud/playbooks.ts';
import { CONDITION, SEED, sentPolicy, THEIRS } from '../support/shared-policy.ts';

const TEAM = 'group:team@example.com';

it.concurrent('conditional bindings are read and written with version 3, and kept byte for byte; auditConfigs and deleted: members stay', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const before = cloud.policyOf(ORG);
  cloud.write({ steps: [grant('team', { organization: ORG, role: 'roles/viewer', member: TEAM })] });
  await cloud.applied();
  for (const read of cloud.emulator.requests.filter(({ path }) => path.endsWith(':getIamPolicy')))
    expect(read.body).toEqual({ options: { requestedPolicyVersion: 3 } });
  const { policy, updateMask } = sentPolicy(cloud.emulator.requests);
  expect(policy.version).toBe(3);
  expect(policy.etag).toMatch(/.+/);
  expect(policy.bindings).toEqual([...THEIRS.bindings, { role: 'roles/viewer', members: [TEAM] }]);
  expect(updateMask ?? 'bindings,etag').not.toContain('auditConfigs');
  const after = cloud.policyOf(ORG);
  expect(after?.auditConfigs).toEqual(before?.auditConfigs);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('removing a grant removes exactly that one, with the etag of its read; unrelated grants in between are fine', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const input = { organization: ORG, role: 'roles/browser', member: 'user:night@example.com' };
  cloud.write({ steps: [google('gone', 'cloudresourcemanager.organizations.iam.remove_binding', input)] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'gone')).toMatchObject({
    change: 'delete',
    plan_digest: expect.stringMatching(/^[0-9a-f]{64}$/),
  });
  await cloud.outOfBand('POST', `/v3/${ORG}:setIamPolicy`, {
    policy: { version: 3, bindings: [...THEIRS.bindings, { role: 'roles/editor', members: ['user:new@example.com'] }] },
  });
  expectExit(await cloud.apply(plan.digest), 0);
  // Google itself writes addresses in lower case, and sorts.
  expect(sentPolicy(cloud.emulator.requests).policy.bindings).toEqual(
    expect.arrayContaining([
      { role: 'roles/browser', members: ['user:day@example.com'] },
      { role: 'roles/browser', members: ['user:night@example.com'], condition: CONDITION },
      { role: 'roles/editor', members: ['user:new@example.com'] },
      { role: 'roles/owner', members: expect.arrayContaining(['deleted:user:gone@example.com?uid=123456789']) },
    ]),
  );
});

it.concurrent('the same digest-gated removal under exec', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  const input = { organization: ORG, role: 'roles/browser', member: 'user:night@example.com', condition: CONDITION };
  const action = 'cloudresourcemanager.organizations.iam.remove_binding';
  cloud.write({
    steps: [
      google('plan_it', action, input, { dry_run: true }),
      google('do_it', action, input, { dry_run: false, confirm: '{{ steps.plan_it.plan_digest }}' }),
    ],
  });
  const ended = await cloud.exec();
  expectExit(ended, 0);
  expect(ended.lines[1]?.data).toMatchObject({ changed: true });
  expect(sentPolicy(cloud.emulator.requests).policy.bindings).toEqual([THEIRS.bindings[0], THEIRS.bindings[2]]);
});

it.concurrent('a concurrent edit (409 or 412) retries the whole read-modify-write', async () => {
  for (const [status, canonical] of [
    [409, 'ABORTED'],
    [412, 'FAILED_PRECONDITION'],
  ] as const) {
    const cloud = await openCloudInside({ seed: SEED });
    cloud.write({ steps: [grant('team', { organization: ORG, role: 'roles/viewer', member: TEAM })] });
    const { plan } = await cloud.plan();
    cloud.resetRequests();
    cloud.emulator.addFault({
      path: ':setIamPolicy',
      nth: 1,
      action: {
        kind: 'respond',
        status,
        body: { error: { code: status, status: canonical, message: 'There were concurrent policy changes.' } },
      },
    });
    expectExit(await cloud.apply(plan.digest), 0);
    const policyCalls = cloud.requests.map((request) => request.split(':').at(-1));
    expect(policyCalls.slice(-3)).toEqual(['setIamPolicy', 'getIamPolicy', 'setIamPolicy']);
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual([TEAM]);
  }
});

it.concurrent('grants from several steps cost one read and one write per policy, on every kind of resource', async () => {
  const cloud = await openCloudInside({
    seed: {
      ...SEED,
      folders: [{ id: '1', displayName: 'one', parent: ORG }],
      projects: [{ projectId: 'acme-web', number: '555', parent: 'folders/1' }],
    },
  });
  const roles = ['roles/viewer', 'roles/browser'];
  const on = (name: string, input: object) =>
    roles.map((role, index) => grant(`${name}${index}`, { ...input, role, member: TEAM }));
  cloud.write({
    steps: [
      ...on('org', { organization: ORG }),
      ...on('folder', { folder: 'folders/1' }),
      ...on('project', { project_id: 'acme-web' }),
      ...roles.map((_, index) =>
        google(`billing${index}`, 'cloudbilling.billing_accounts.iam.ensure_binding', {
          billing_account: '0A1B2C-3D4E5F-6A7B8C',
          role: ['roles/billing.user', 'roles/billing.viewer'][index],
          member: TEAM,
        }),
      ),
    ],
  });
  const { plan } = await cloud.plan();
  expect(cloud.requests.filter((request) => request.endsWith(':getIamPolicy'))).toHaveLength(4);
  expect(cloud.requests).toContain('GET /v1/billingAccounts/0A1B2C-3D4E5F-6A7B8C:getIamPolicy');
  expect(plan.batches).toHaveLength(4);
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toHaveLength(4);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('stops when a policy was read without its conditions', async () => {
  const cloud = await openCloudInside({
    seed: {
      policies: [
        {
          resource: ORG,
          policy: { bindings: [{ role: 'roles/browser_withcond_0123456789abcdef0123', members: [TEAM] }] },
        },
      ],
    },
  });
  cloud.write({ steps: [grant('team', { organization: ORG, role: 'roles/viewer', member: TEAM })] });
  const { plan } = await cloud.plan();
  const step = stepAt(plan, 'team');
  expect([step.change, codesOf(step.diagnostics)]).toEqual(['blocked', ['POLICY_DOWNGRADED']]);
  expectExit(await cloud.apply(plan.digest), 5);
  expect(cloud.writes).toEqual([]);
});

it.concurrent('a member that does not exist is dropped from the write and named, the rest goes through', async () => {
  const cloud = await openCloudInside({
    knobs: { missingMembers: ['serviceAccount:gone@acme.iam.gserviceaccount.com'] },
  });
  cloud.write({
    steps: [
      grant('gone', {
        organization: ORG,
        role: 'roles/viewer',
        member: 'serviceAccount:gone@acme.iam.gserviceaccount.com',
      }),
      grant('team', { organization: ORG, role: 'roles/viewer', member: TEAM }),
    ],
  });
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(stepAt(applied.report, 'team').outcome).toBe('changed');
  expect(codesOf(stepAt(applied.report, 'gone').diagnostics)).toContain('MEMBER_NOT_FOUND');
  expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual([TEAM]);
});
