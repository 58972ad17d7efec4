import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, ORG_ID, openCloudInside, stepAt, TOKEN } from '../../../../support/cloud/google.ts';
import { enable, folder, project } from '../../../../support/cloud/playbooks.ts';

const FOLDERS = [
  { id: '1', displayName: 'one', parent: ORG },
  { id: '2', displayName: 'two', parent: ORG },
];
const WEB = { projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: 'folders/1' };

it.concurrent('a rename that loses its name to a sibling explains that names are unique, and names the sibling', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'three', was: { display_name: 'one' } })] });
  const { plan } = await cloud.plan();
  // Injected faults simulate someone taking the name between the re-plan and the write.
  cloud.emulator.addFault({
    method: 'PATCH',
    path: '^/v3/folders/1',
    action: {
      kind: 'respond',
      status: 400,
      body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Precondition check failed.' } },
    },
  });
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/folders\\?',
    nth: 2,
    times: 100,
    action: {
      kind: 'respond',
      status: 200,
      body: {
        folders: [
          { name: 'folders/1', parent: ORG, displayName: 'one', state: 'ACTIVE' },
          { name: 'folders/3', parent: ORG, displayName: 'three', state: 'ACTIVE' },
        ],
      },
    },
  });
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 6);
  const found = stepAt(applied.report, 'f').diagnostics.find(({ code }) => code === 'FOLDER_NAME_TAKEN');
  expect(found?.detail).toContain('unique');
  expect(found?.detail).toContain('folders/3');
});

it.concurrent("a rename to a sibling's name shows both folders before any write", async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'two', was: { display_name: 'one' } })] });
  expect(stepAt((await cloud.plan()).plan, 'f')).toMatchObject({ change: 'blocked', resource_id: 'folders/1' });
});

it.concurrent('finds an existing folder, and offers one created after the plan for adoption by id', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('one', { parent: ORG, display_name: 'one' })] });
  expect(stepAt((await cloud.plan()).plan, 'one').change).toBe('none');

  cloud.write({ steps: [folder('new', { parent: ORG, display_name: 'new one' })] });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({
    method: 'POST',
    path: '^/v3/folders$',
    action: {
      kind: 'lroError',
      error: { code: 9, message: 'The folder operation violates display name uniqueness within the parent.' },
    },
  });
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/folders\\?',
    nth: 2,
    times: 100,
    action: {
      kind: 'respond',
      status: 200,
      body: { folders: [{ name: 'folders/777', parent: ORG, displayName: 'new one', state: 'ACTIVE' }] },
    },
  });
  const applied = await cloud.apply(plan.digest);
  const step = stepAt(applied.report, 'new');
  expect(step.outcome).toBe('failed');
  const found = step.diagnostics.find(({ code }) => code === 'FOLDER_NAME_TAKEN');
  expect(found?.detail).toContain('folders/777');
  expect(found?.hint).toMatch(/adopt/);
  expect(cloud.writes).toEqual(['POST /v3/folders']);
});

it.concurrent('the next run finds the resources of a crashed run and changes nothing', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('dns', { project_id: 'acme-dns', parent: ORG }),
    ],
  });
  // As if another run, whose log is lost, had done it all.
  await cloud.outOfBand('POST', '/v3/folders', { parent: ORG, displayName: '00-shared' });
  await cloud.outOfBand('POST', '/v3/projects', { projectId: 'acme-dns', parent: ORG, displayName: 'acme-dns' });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ none: 2, create: 0 });
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual([]);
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

it.concurrent('nothing is ever replaced as a side effect: no plan that changes a resource deletes it', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({
    steps: [
      project('web', { project_id: 'acme-web', parent: 'folders/2', display_name: 'New Name', labels: { a: 'b' } }),
      folder('one', { parent: 'folders/2', display_name: 'uno', was: { parent: ORG, display_name: 'one' } }),
    ],
  });
  const { plan } = await cloud.plan();
  for (const step of plan.steps) {
    expect(['update', 'move']).toContain(step.change);
    for (const call of step.would_call) expect('method' in call && call.method).not.toBe('DELETE');
  }
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes.filter((request) => /^DELETE|^POST \/v3\/(projects|folders)$/.test(request))).toEqual([]);
  expect(cloud.projectOf('acme-web').name).toBe('projects/555');
  expect(cloud.folderNamed('uno').name).toBe('folders/1');
});

it.concurrent('a changed project id creates a new project and leaves the old one alone', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: 'folders/1' })] });
  await cloud.converge();
  cloud.write({ steps: [project('web', { project_id: 'acme-web-2', parent: 'folders/1' })] });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ create: 1, delete: 0 });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.projectOf('acme-web').state).toBe('ACTIVE');
});

it.concurrent('a 403 about an unfamiliar project identifies it as the quota project, with a command to run', async () => {
  const cloud = await openCloudInside();
  const text = 'Cloud Resource Manager API has not been used in project 764086051850 before or it is disabled.';
  cloud.emulator.addFault({
    action: {
      kind: 'respond',
      status: 403,
      body: {
        error: {
          code: 403,
          status: 'PERMISSION_DENIED',
          message: text,
          details: [
            {
              '@type': 'type.googleapis.com/google.rpc.ErrorInfo',
              reason: 'SERVICE_DISABLED',
              domain: 'googleapis.com',
              metadata: { consumer: 'projects/764086051850', service: 'cloudresourcemanager.googleapis.com' },
            },
          ],
        },
      },
    },
  });
  cloud.write({ steps: [folder('shared', { parent: ORG, display_name: '00-shared' })] });
  const { plan, code } = await cloud.plan();
  expect(code).toBe(4);
  const found = stepAt(plan, 'shared').diagnostics.find(({ severity }) => severity === 'error');
  expect(['API_DISABLED', 'QUOTA_PROJECT']).toContain(found?.code);
  const said = `${found?.detail} ${found?.hint}`;
  expect(said).toContain('764086051850');
  expect(said).toMatch(/quota project/);
  expect(said).toMatch(/gcloud/);
});

it.concurrent('reads every page of services, folders, projects and billing links', async () => {
  const services = ['dlp', 'iam', 'iap', 'drive', 'gmail', 'docs', 'fcm'].map((name) => `${name}.googleapis.com`);
  const cloud = await openCloudInside({ pageSize: 2, seed: { folders: FOLDERS, projects: [{ ...WEB, services }] } });
  cloud.write({ steps: [enable('apis', { project_id: 'acme-web', services })] });
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 7, create: 0 });
});

it.concurrent('a guard reads the ancestry once per run, however many steps it covers', async () => {
  const cloud = await openCloudInside({
    seed: { folders: [...FOLDERS, { id: '3', displayName: 'deep', parent: 'folders/1' }] },
  });
  cloud.write({
    defaults: { guard: { require_org: ORG_ID, require_org_display_name: 'acme.example' } },
    steps: ['aa', 'bb', 'cc', 'dd'].map((name) => folder(name, { parent: 'folders/3', display_name: `sub ${name}` })),
  });
  const { plan } = await cloud.plan();
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  for (const path of ['/v3/folders/3', '/v3/folders/1', `/v3/${ORG}`])
    expect(cloud.requests.filter((request) => request === `GET ${path}`).length).toBeLessThanOrEqual(1);
});

it.concurrent('a rate limit slows the run down and does not fail it', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  const limited = {
    kind: 'respond' as const,
    status: 429,
    headers: { 'retry-after': '0' },
    body: {
      error: {
        code: 429,
        status: 'RESOURCE_EXHAUSTED',
        message: "Quota exceeded for quota metric 'Read requests' and limit 'Read requests per minute'",
        details: [
          {
            '@type': 'type.googleapis.com/google.rpc.ErrorInfo',
            reason: 'RATE_LIMIT_EXCEEDED',
            domain: 'googleapis.com',
            metadata: { quota_limit_value: '600' },
          },
        ],
      },
    },
  };
  for (const nth of [1, 2]) cloud.emulator.addFault({ method: 'GET', path: '^/v3/projects', nth, action: limited });
  cloud.write({
    steps: ['1', '2'].map((id) => project(`p${id}`, { project_id: `acme-${id}-new`, parent: `folders/${id}` })),
  });
  const { plan, code } = await cloud.plan();
  expect(code).toBe(0);
  expect(plan.summary).toMatchObject({ create: 2 });
  expect(codesOf(plan.diagnostics)).not.toContain('THROTTLED');
});
