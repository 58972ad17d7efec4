import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, ORG_ID, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { enable, folder, google, project } from '../../../../support/cloud/playbooks.ts';
import { FOLDERS, WEB } from './support/seed.ts';

it.concurrent('misses nothing with a page size of one', async () => {
  const cloud = await openCloudInside({
    pageSize: 1,
    seed: {
      folders: [...FOLDERS, { id: '3', displayName: 'three', parent: ORG }],
      projects: [
        WEB,
        { projectId: 'acme-a', parent: 'folders/1' },
        { projectId: 'acme-z', parent: 'folders/1', services: ['iam.googleapis.com', 'dns.googleapis.com'] },
      ],
    },
  });
  cloud.write({
    steps: [
      ...['one', 'two', 'three'].map((display_name) => folder(display_name, { parent: ORG, display_name })),
      ...['acme-a', 'acme-web', 'acme-z'].map((project_id, index) =>
        project(`p${index}`, { project_id, parent: 'folders/1' }),
      ),
      google('apis', 'serviceusage.services.enable', {
        project_id: 'acme-z',
        services: ['iam.googleapis.com', 'dns.googleapis.com'],
      }),
    ],
  });
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 8, create: 0 });
  expect(cloud.requests.filter((request) => request === 'GET /v3/folders')).toHaveLength(3);
});

it.concurrent('explicit deletes are planned with a digest, run dependants first, and are refused if the resource changed', async () => {
  const cloud = await openCloudInside({
    seed: {
      folders: [{ id: '9', displayName: 'old', parent: ORG }],
      projects: [{ projectId: 'acme-old', number: '900', parent: 'folders/9' }],
    },
  });
  cloud.write({
    steps: [
      google('folder', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: 'old' }),
      google('project', 'cloudresourcemanager.projects.delete', { project_id: 'acme-old' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ delete: 2, blocked: 0 });
  for (const step of plan.steps) expect(step.plan_digest).toMatch(/^[0-9a-f]{64}$/);
  await cloud.outOfBand('PATCH', '/v3/projects/acme-old?updateMask=labels', { labels: { still: 'used' } });
  const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expect(refused.code).toBe(5);
  expect(cloud.writes).toEqual([]);
  const again = await cloud.plan();
  cloud.resetRequests();
  const applied = await cloud.apply(again.plan.digest);
  expectExit(applied, 0);
  expect(cloud.writes).toEqual(['DELETE /v3/projects/acme-old', 'DELETE /v3/folders/9']);
  expect(applied.report.summary).toMatchObject({ deleted: 2 });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('an input may be given under several spellings only if the values agree', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  const A = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  const member = 'group:team@example.com';
  const actions: readonly (readonly [string, readonly Readonly<Record<string, unknown>>[]])[] = [
    [
      'cloudresourcemanager.folders.ensure',
      [
        { parent: ORG, display_name: 'xx-y' },
        { parent: ORG, displayName: 'xx-y' },
      ],
    ],
    [
      'cloudresourcemanager.projects.ensure',
      [
        { project_id: 'acme-new', parent: 'folders/1', display_name: 'Acme New' },
        { projectId: 'acme-new', parent: 'folders/1', displayName: 'Acme New' },
        { projectId: 'acme-new', project_id: 'acme-new', parent: 'folders/1', displayName: 'Acme New' },
      ],
    ],
    [
      'cloudbilling.projects.link',
      [
        { project_id: 'acme-new', billing_account: A },
        { projectId: 'acme-new', billingAccount: A },
        { project_id: 'acme-new', billingAccountName: A },
        { project_id: 'acme-new', billing_account_name: '0A1B2C-3D4E5F-6A7B8C' },
      ],
    ],
    [
      'serviceusage.services.enable',
      [
        { project_id: 'acme-new', service_name: 'iam.googleapis.com' },
        { projectId: 'acme-new', service: 'iam.googleapis.com' },
      ],
    ],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      [
        { organization: ORG, role: 'roles/browser', member },
        { org_id: ORG_ID, role: 'roles/browser', member },
        { organization_id: ORG, role: 'roles/browser', member },
      ],
    ],
  ];
  const steps = actions.map(([action, inputs]) => inputs.map((input, index) => google(`s${index}`, action, input)));
  const widest = Math.max(...steps.map((of) => of.length));
  const seen: string[][] = [];
  for (let variant = 0; variant < widest; variant += 1) {
    cloud.write({
      steps: steps.map((of, index) => ({ ...(of[variant] ?? of[0] ?? { step: '' }), step: `s${index}` })),
    });
    const { plan } = await cloud.plan('--no-save');
    seen.push(
      [...plan.steps]
        .sort((a, b) => a.address.localeCompare(b.address))
        .map((step) => JSON.stringify([step.urn, step.desired, step.would_call])),
    );
  }
  for (const one of seen) expect(one).toEqual(seen[0]);
  cloud.write({ steps: [project('p', { project_id: 'acme-new', projectId: 'acme-old', parent: ORG })] });
  const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, codesOf(failure.diagnostics)]).toEqual([3, ['INPUT_CONFLICT']]);
});

it.concurrent('accepts short actions with service:, and treats runtime rust-sdk as rest', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      {
        step: 'f',
        tool: {
          kind: 'provider',
          provider: 'google',
          runtime: 'rust-sdk',
          service: 'cloudresourcemanager.googleapis.com',
          action: 'folders.ensure',
          input: { parent: ORG, display_name: '00-shared' },
        },
      },
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.steps[0]).toMatchObject({ action: 'google.cloudresourcemanager.folders.ensure', backend: 'rest' });
  cloud.write({
    steps: [
      google('f', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'aa' }, { runtime: 'grpc' }),
    ],
  });
  expect((await cloud.run(['plan', 'playbook.yaml'])).code).toBe(3);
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
    expect(step.change).toBe('move');
    for (const call of step.would_call) expect('method' in call && call.method).not.toBe('DELETE');
  }
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes.filter((request) => /^DELETE|^POST \/v3\/(projects|folders)$/.test(request))).toEqual([]);
  expect(cloud.projectOf('acme-web').name).toBe('projects/555');
  expect(cloud.folderNamed('uno').name).toBe('folders/1');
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
  expect(found?.code).toBe('QUOTA_PROJECT');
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
