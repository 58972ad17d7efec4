import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt, TOKEN } from '../../../../support/cloud/google.ts';
import { enable, google, project } from '../../../../support/cloud/playbooks.ts';
import { FOLDERS, WEB } from './support/seed.ts';

it.concurrent('a project elsewhere is moved, by one request, to a folder named by its display name', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({
    defaults: { guard: { require_org: ORG } },
    steps: [project('web', { project_id: 'acme-web', parent: 'folders/by-display-name/two' })],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'web')).toMatchObject({
    change: 'move',
    diff: { parent: { desired: 'folders/2', actual: 'folders/1' } },
  });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual(['POST /v3/projects/acme-web:move']);
  expect(cloud.projectOf('acme-web').parent).toBe('folders/2');
});

it.concurrent("an update's mask has only the fields that differ", async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [{ ...WEB, labels: { env: 'x' } }] } });
  cloud.write({
    steps: [
      project('web', { project_id: 'acme-web', parent: 'folders/1', display_name: 'New Web', labels: { env: 'x' } }),
    ],
  });
  await cloud.converge();
  const patch = cloud.emulator.requests.find((item) => item.method === 'PATCH');
  expect(patch?.query).toEqual({ updateMask: ['displayName'] });
  expect(patch?.body).toMatchObject({ displayName: 'New Web' });
  expect(patch?.body).not.toHaveProperty('labels');
});

it.concurrent('a half-applied step needs a new plan if someone else has changed the resource since', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: 'folders/2', display_name: 'New Web' })] });
  const { plan } = await cloud.plan();
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } };
  cloud.emulator.addFault({ path: ':move$', nth: 1, action: { kind: 'respond', status: 403, body } });
  expectExit(await cloud.apply(plan.digest), 7);
  await fetch(`${cloud.emulator.url}/v3/projects/acme-web?updateMask=displayName`, {
    method: 'PATCH',
    headers: { authorization: 'Bearer x', 'content-type': 'application/json' },
    body: JSON.stringify({ displayName: 'Third Party' }),
  });
  const stale = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expect(stale.code).toBe(5);
  expect(stale.stderr).toContain('Third Party');
});

it.concurrent("labels merge: others' labels stay; labels_authoritative replaces", async () => {
  const cloud = await openCloudInside({
    seed: { folders: FOLDERS, projects: [{ ...WEB, labels: { theirs: 'x', team: 'old' } }] },
  });
  const input = { project_id: 'acme-web', parent: 'folders/1', labels: { team: 'web' } };
  cloud.write({ steps: [project('web', input)] });
  await cloud.applied();
  expect(cloud.projectOf('acme-web').labels).toEqual({ theirs: 'x', team: 'web' });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
  cloud.write({ steps: [project('web', { ...input, labels_authoritative: true })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'web')).toMatchObject({ change: 'update', diff: { labels: expect.anything() } });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.projectOf('acme-web').labels).toEqual({ team: 'web' });
});

it.concurrent('an omitted input is never patched and never drift', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [{ ...WEB, labels: { theirs: 'x' } }] } });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: 'folders/1' })] });
  expect(stepAt((await cloud.plan()).plan, 'web')).toMatchObject({ change: 'none', diff: {} });
});

it.concurrent('a project in DELETE_REQUESTED shows its purge date, and is undeleted only on request', async () => {
  const cloud = await openCloudInside({
    seed: { folders: FOLDERS, projects: [{ ...WEB, state: 'DELETE_REQUESTED' }] },
  });
  const input = { project_id: 'acme-web', parent: 'folders/1' };
  cloud.write({ steps: [project('web', input)] });
  const { plan } = await cloud.plan();
  const step = stepAt(plan, 'web');
  expect(step.change).toBe('blocked');
  const found = step.diagnostics.find(({ code }) => code === 'PENDING_DELETION');
  expect(found?.detail).toMatch(/\d{4}-\d{2}-\d{2}/);
  expect(found?.hint).toContain('undelete: true');

  cloud.write({ steps: [project('web', { ...input, undelete: true })] });
  const back = await cloud.plan();
  expect(stepAt(back.plan, 'web').change).toBe('undelete');
  expectExit(await cloud.apply(back.plan.digest), 0);
  expect(cloud.projectOf('acme-web').state).toBe('ACTIVE');
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent("someone else's project id is planned as a create, which fails with PROJECT_ID_TAKEN", async () => {
  const cloud = await openCloudInside({
    seed: { folders: FOLDERS, projects: [{ projectId: 'taken-by-them', parent: 'organizations/999999999999' }] },
    tokens: {
      'token-of-the-test-and-of-nothing-else': {
        name: 'user:me@example.com',
        permissions: '*',
        hidden: ['projects/taken-by-them'],
      },
    },
  });
  cloud.write({ steps: [project('p', { project_id: 'taken-by-them', parent: 'folders/1' })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'p')).toMatchObject({ change: 'create', present: 'unknown' });
  expect(codesOf(stepAt(plan, 'p').diagnostics)).toContain('NOT_VISIBLE');
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 6);
  const step = stepAt(applied.report, 'p');
  expect(step.outcome).toBe('failed');
  expect(codesOf(step.diagnostics)).toContain('PROJECT_ID_TAKEN');
  expect(cloud.writes).toEqual(['POST /v3/projects']);
});

it.concurrent('projects.delete reports billing, liens and already deleted projects; a lien blocks it', async () => {
  const cloud = await openCloudInside({
    seed: {
      folders: FOLDERS,
      projects: [
        { ...WEB, billingAccountName: 'billingAccounts/0A1B2C-3D4E5F-6A7B8C' },
        { projectId: 'acme-gone', parent: ORG, state: 'DELETE_REQUESTED' },
      ],
    },
  });
  await cloud.outOfBand('POST', '/v3/liens', {
    parent: 'projects/555',
    reason: 'holds the DNS',
    origin: 'dns team',
    restrictions: ['resourcemanager.projects.delete'],
  });
  cloud.write({
    steps: [
      google('web', 'cloudresourcemanager.projects.delete', { project_id: 'acme-web' }),
      google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-gone' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'web').change).toBe('blocked');
  expect(codesOf(stepAt(plan, 'web').diagnostics)).toEqual(expect.arrayContaining(['LIEN', 'BILLING_LINKED']));
  expect(stepAt(plan, 'gone')).toMatchObject({ change: 'none', present: false });
});

it.concurrent('projects.delete of something that is not visible is refused as unresolvable', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [google('p', 'cloudresourcemanager.projects.delete', { project_id: 'nobody-knows' })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'p')).toMatchObject({ change: 'blocked', present: 'unknown' });
  expectExit(await cloud.apply(plan.digest), 5);
  expect(cloud.writes).toEqual([]);
});

it.concurrent("when a step's second request is refused, the first is reported as done and a new plan shows the rest", async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({
    steps: [project('web', { project_id: 'acme-web', parent: 'folders/2', display_name: 'New Web' })],
  });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({
    method: 'POST',
    path: ':move$',
    nth: 1,
    action: {
      kind: 'respond',
      status: 400,
      body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } },
    },
  });
  const applied = await cloud.apply(plan.digest);
  const step = stepAt(applied.report, 'web');
  expect(step.outcome).toBe('failed');
  expect(step.diagnostics.find(({ code }) => code === 'PARTLY_DONE')?.detail).toContain('PATCH projects/acme-web');
  expectExit(applied, 7);
  const rest = await cloud.plan();
  expect(stepAt(rest.plan, 'web').diff).toEqual({ parent: { desired: 'folders/2', actual: 'folders/1' } });
  expectExit(await cloud.apply(rest.plan.digest), 0);
});

it.concurrent('a project removed by hand is "no permission, or it does not exist"; the other steps are still planned', async () => {
  const cloud = await openCloudInside({
    seed: { folders: FOLDERS, projects: [WEB, { projectId: 'acme-hidden', parent: 'folders/1' }] },
    tokens: { [TOKEN]: { name: 'user:me@example.com', permissions: '*', hidden: ['projects/acme-hidden'] } },
  });
  cloud.write({
    steps: [
      project('hidden', { project_id: 'acme-hidden', parent: 'folders/1' }),
      enable('hidden_api', { project_id: 'acme-hidden', service: 'iam.googleapis.com' }),
      project('web', { project_id: 'acme-web', parent: 'folders/2' }),
      enable('web_api', { project_id: 'acme-web', service: 'iam.googleapis.com' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'hidden')).toMatchObject({ change: 'create', present: 'unknown' });
  expect(stepAt(plan, 'hidden').diagnostics[0]?.detail).toMatch(/does not exist, or/);
  expect(stepAt(plan, 'web').change).toBe('move');
  expect(stepAt(plan, 'web_api').change).toBe('create');
  expect(plan.digest).not.toBeNull();
});

it.concurrent('a changed project id creates a new project and leaves the old one alone', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: 'folders/1' })] });
  await cloud.converge();
  cloud.write({ steps: [project('web', { project_id: 'acme-web-2', parent: 'folders/1' })] });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ create: 1, delete: 0, held: 1 });
  expectExit(await cloud.apply(plan.digest), 2);
  expect(cloud.projectOf('acme-web-2').state).toBe('ACTIVE');
  expect(cloud.projectOf('acme-web').state).toBe('ACTIVE');
});

it.each(['acme-null', 'undefined-app', 'example.com:app', '1st-project'])(
  'declares an existing %s but creates none',
  async (id) => {
    const cloud = await openCloudInside({ seed: { projects: [{ projectId: id, number: '5', parent: ORG }] } });
    cloud.write({
      steps: [project('old', { project_id: id, parent: ORG }), project('new', { project_id: `${id}2`, parent: ORG })],
    });
    const { plan } = await cloud.plan();
    expect([stepAt(plan, 'old').change, stepAt(plan, 'new').change]).toEqual(['none', 'blocked']);
  },
);

it('applies labels with international letters', async () => {
  const labels = { équipe: 'größe', チーム: 'данные' };
  const cloud = await openCloudInside();
  cloud.write({ steps: [project('p', { project_id: 'acme-web', parent: ORG, labels })] });
  expect((await cloud.plan()).plan.diagnostics).toEqual([]);
  await cloud.converge();
  expect(cloud.projectOf('acme-web').labels).toEqual(labels);
});
