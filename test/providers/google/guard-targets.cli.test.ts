// A guard judges each write's own target, and the plan refuses what it can know.
import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, ORG_ID, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project, type Step } from '../../support/cloud/playbooks.ts';

const OTHER = 'organizations/999999999999';
const GUARD = { require_org: ORG };
const WORLD = {
  organizations: [
    { id: ORG_ID, displayName: 'acme.example', directoryCustomerId: 'C0acme' },
    { id: '999999999999', displayName: 'other.example', directoryCustomerId: 'C0other' },
  ],
  folders: [{ id: '700', displayName: 'ours', parent: ORG }],
  projects: [
    { projectId: 'acme-shop', parent: 'folders/700' },
    { projectId: 'their-web', parent: OTHER },
  ],
};

const bucket = (owner: string, tool = {}) =>
  google(
    'files',
    'storage.buckets.ensure',
    { project: owner, name: 'some-files', location: 'EU' },
    { protect: false, ...tool },
  );
const admin = (input = {}, tool = {}) =>
  google(
    'admin',
    'iam.bindings.ensure',
    { resource: 'gs://some-files', role: 'roles/storage.admin', member: 'user:ann@acme.example', ...input },
    tool,
  );
const topic = (owner: string, tool = {}, beside = {}) =>
  google('topic', 'pubsub.topics.ensure', { name: `projects/${owner}/topics/orders` }, tool, beside);
const group = (customer: string, description = 'First') =>
  google(
    'admins',
    'cloudidentity.groups.ensure',
    {
      parent: `customers/${customer}`,
      displayName: 'admins',
      description,
      groupKey: { id: 'admins@acme.example' },
      labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
    },
    { protect: false },
  );
const member = (name: string) =>
  google(name, 'cloudidentity.groups.memberships.ensure', {
    parent: '{{ steps.admins.resource.name }}',
    preferredMemberKey: { id: `${name}@acme.example` },
    roles: [{ name: 'MEMBER' }],
  });

/** A cloud in which the steps were applied without a guard. */
async function openWorld(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openCloudInside({ seed: WORLD });
  cloud.write({ steps });
  if (steps.length > 0) await cloud.applied();
  cloud.resetRequests();
  return cloud;
}

/** Expects that the plan is refused, and returns the addresses that its errors name. */
async function refused(cloud: Cloud, verb = 'plan', ...flags: readonly string[]) {
  const { code, failure } = await cloud.fail([verb, 'playbook.yaml', ...flags]);
  expect([code, new Set(codesOf(failure.diagnostics)), cloud.writes]).toEqual([5, new Set(['GUARD']), []]);
  return failure.diagnostics.map(({ address }) => address);
}

describe.concurrent("another organisation's bucket that an unchanged step declares", () => {
  it.each(['gs://some-files', '{{ steps.files.resource }}'])('gets no grant as %s', async (resource) => {
    const cloud = await openWorld(bucket('their-web'));
    cloud.write({ steps: [bucket('their-web'), admin({ resource })], defaults: { guard: GUARD } });
    expect(await refused(cloud)).toEqual(['admin']);
  });

  it('loses no grant by a prune or a destroy', async () => {
    const cloud = await openWorld(bucket('their-web'), admin());
    cloud.write({ steps: [bucket('their-web'), admin()], defaults: { guard: GUARD } });
    expect(await refused(cloud, 'destroy', '--target', 'admin')).toEqual(['admin']);
    cloud.write({ steps: [bucket('their-web')], defaults: { guard: GUARD } });
    expect(await refused(cloud, 'plan', '--prune')).toEqual([expect.stringContaining('user:ann@')]);
  });

  it('loses no grant to an authoritative step', async () => {
    const cloud = await openWorld(bucket('their-web'), admin(), {
      ...admin({ member: 'user:bob@acme.example' }),
      step: 'bob',
    });
    cloud.write({ steps: [bucket('their-web'), admin({ authoritative: 'roles' })], defaults: { guard: GUARD } });
    const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
    expect([code, cloud.writes]).toEqual([5, []]);
    expect(failure.diagnostics).toMatchObject([
      { code: 'GUARD', detail: expect.stringMatching(/This affects admin, .*user:bob@/) },
    ]);
  });
});

it.concurrent("the caller's guard holds for a prune after the last step has left", async () => {
  const cloud = await openWorld(topic('their-web'));
  cloud.write({ steps: [google('look', 'cloudresourcemanager.projects.describe', { project_id: 'acme-shop' })] });
  expect(await refused(cloud, 'plan', '--prune', '--guard-org', ORG_ID)).toHaveLength(1);
});

it.concurrent('a bucket is judged by the project that has it, whatever project its step names', async () => {
  const cloud = await openWorld(bucket('their-web'));
  const input = { project: 'acme-shop', name: 'some-files' };
  cloud.write({ steps: [google('files', 'storage.buckets.delete', input)], defaults: { guard: GUARD } });
  expect(stepAt((await cloud.plan()).plan, 'files').change).toBe('blocked');
});

it.concurrent('a grant on a bucket that the run creates relies on the check of that create', async () => {
  const cloud = await openWorld();
  cloud.write({ steps: [bucket('acme-shop'), admin()], defaults: { guard: GUARD } });
  await cloud.applied();
});

it.concurrent('a grant is refused on a bucket that an unguarded step creates elsewhere', async () => {
  const cloud = await openWorld();
  cloud.write({ steps: [bucket('their-web'), admin({}, { guard: GUARD })] });
  expect(await refused(cloud)).toEqual(['admin']);
  cloud.write({ steps: [bucket('acme-shop'), admin({}, { guard: GUARD })] });
  await cloud.applied();
});

describe('beside an unguarded step that moves something out of the organisation', () => {
  const movedFolder = folder('moved', { display_name: 'ours', parent: OTHER, was: { parent: ORG } });

  it.each([
    ['project', project('moved', { project_id: 'acme-shop', parent: OTHER })],
    ['folder', movedFolder],
  ])('the plan refuses a write in that %s', async (_, moved) => {
    const cloud = await openWorld();
    cloud.write({ steps: [moved, topic('acme-shop', { guard: GUARD })] });
    expect(await refused(cloud)).toEqual(['topic']);
  });

  it('a write elsewhere goes on', async () => {
    const cloud = await openWorld();
    cloud.write({ steps: [movedFolder, folder('team', { display_name: 'team', parent: ORG }, { guard: GUARD })] });
    await cloud.applied();
  });
});

it.concurrent('a create whose name and input show no container is refused', async () => {
  const cloud = await openWorld();
  const job = google('job', 'storagetransfer.transferJobs.ensure', {
    name: 'transferJobs/copy',
    projectId: 'their-web',
  });
  cloud.write({ steps: [job], defaults: { guard: GUARD } });
  expect(await refused(cloud)).toEqual(['job']);
});

describe.concurrent.each([GUARD, { require_org_display_name: 'acme.example' }])('under %o', (guard) => {
  it("a group of the organisation's customer is made, edited, joined and destroyed", async () => {
    const cloud = await openWorld();
    for (const steps of [
      [group('C0acme'), member('ada')],
      [group('C0acme', 'Second'), member('ada'), member('bob')],
    ]) {
      cloud.write({ steps, defaults: { guard } });
      await cloud.applied();
    }
    const { digest } = await cloud.json('destroy', 'playbook.yaml');
    expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  });

  it('a group of another customer is neither made nor joined', async () => {
    const [empty, made] = [await openWorld(), await openWorld(group('C0other'))];
    empty.write({ steps: [group('C0other')], defaults: { guard } });
    expect(await refused(empty)).toEqual(['admins']);
    made.write({ steps: [group('C0other'), member('ada')], defaults: { guard } });
    expect(await refused(made)).toEqual(['ada']);
  });
});

it.concurrent('a deny policy is judged by the container in its name', async () => {
  const cloud = await openWorld();
  const denying = (owner: string) => ({
    steps: [
      google('deny', 'iam.policies.denypolicies.ensure', {
        name: `policies/cloudresourcemanager.googleapis.com%2Fprojects%2F${owner}/denypolicies/keys`,
        displayName: 'keys',
      }),
    ],
    defaults: { guard: GUARD },
  });
  cloud.write(denying('their-web'));
  expect(await refused(cloud)).toEqual(['deny']);
  cloud.write(denying('acme-shop'));
  await cloud.applied();
});

it.concurrent('a workforce pool is made and edited under the guard of its organisation', async () => {
  const cloud = await openWorld();
  for (const description of ['First', 'Second']) {
    const input = { name: 'locations/global/workforcePools/acme-staff', parent: ORG, description };
    cloud.write({ steps: [google('pool', 'iam.workforcePools.ensure', input)], defaults: { guard: GUARD } });
    await cloud.applied();
  }
});

it.concurrent('a plan that may not read the ancestry warns, and an apply that may not is refused', async () => {
  const cloud = await openWorld();
  cloud.write({ steps: [topic('acme-shop')], defaults: { guard: GUARD } });
  cloud.deny('^/v3/folders/700$');
  const { code, plan } = await cloud.plan();
  expect([code, stepAt(plan, 'topic').change]).toEqual([0, 'create']);
  expect(plan.diagnostics).toMatchObject([{ code: 'GUARD', severity: 'warning', address: 'topic' }]);
  expect(await refused(cloud, 'apply', '--confirm', plan.digest ?? '')).toEqual(['topic']);
});

it.concurrent('an apply is refused whole if a project has left the organisation since the plan', async () => {
  const cloud = await openWorld();
  cloud.write({ steps: [topic('acme-shop')], defaults: { guard: GUARD } });
  const { plan } = await cloud.plan();
  await cloud.outOfBand('POST', '/v3/projects/acme-shop:move', { destinationParent: OTHER });
  cloud.resetRequests();
  expect(await refused(cloud, 'apply', '--confirm', plan.digest ?? '')).toEqual(['topic']);
});

it.concurrent('a refused plan streams no digest', async () => {
  const cloud = await openWorld();
  cloud.write({ steps: [topic('their-web')], defaults: { guard: GUARD } });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'ndjson']);
  expect([code, stdout.includes('"step_planned"'), stdout.includes('"plan_summary"')]).toEqual([5, true, false]);
});
