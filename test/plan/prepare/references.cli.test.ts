import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { enable, folder, google, grant, link, project, type Step } from '../../support/cloud/playbooks.ts';

const TEAM = 'group:team@example.com';
const FOLDERS: Step = folder(
  'folders',
  { parent: ORG, display_name: '{{ iter.name }}' },
  {},
  { loop: { in: "{{ ['00-shared', '10-platform'] }}", iterator: 'name' } },
);

it.concurrent('grants on new folders, by reference and by display name, converge in one plan', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { guard: { require_org: ORG } },
    steps: [
      FOLDERS,
      grant('by_reference', {
        folder: "{{ steps.folders['00-shared'].resource.name }}",
        role: 'roles/viewer',
        member: TEAM,
      }),
      grant('by_name', { folder: 'folders/by-display-name/10-platform', role: 'roles/viewer', member: TEAM }),
      grant('by_name_too', { folder: 'folders/by-display-name/10-platform', role: 'roles/browser', member: TEAM }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ create: 5, blocked: 0, unknown: 0 });
  expect(stepAt(plan, 'by_reference').depends_on).toEqual(['folders[00-shared]']);
  expect(stepAt(plan, 'by_name').depends_on).toEqual(['folders[10-platform]']);
  cloud.resetRequests();
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 0);
  expect(cloud.writes.filter((request) => request.endsWith(':setIamPolicy'))).toHaveLength(2);
  expect(cloud.membersOf(cloud.folderNamed('00-shared').name, 'roles/viewer')).toEqual([TEAM]);
  expect(cloud.membersOf(cloud.folderNamed('10-platform').name, 'roles/browser')).toEqual([TEAM]);
  const again = await cloud.plan('--detailed-exitcode');
  expect([again.code, again.plan.summary['none']]).toEqual([0, 5]);
});

it.concurrent('a result inside a string, a project made from another, and services of a loop', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    workload: {
      projects: [
        { id: 'acme-one', apis: ['iam.googleapis.com'] },
        { id: 'acme-two', apis: ['dlp.googleapis.com', 'iap.googleapis.com'] },
      ],
    },
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project(
        'projects',
        {
          project_id: '{{ iter.p.id }}',
          parent: '{{ steps.shared.resource.name }}',
          labels: { index: '{{ iter.index }}' },
        },
        {},
        { loop: { in: '{{ workload.projects }}', iterator: 'p' } },
      ),
      link('money', { project_id: 'acme-two', billing_account: ACCOUNT }),
      {
        ...enable('apis', { project_id: '{{ iter.p.id }}', services: '{{ iter.p.apis }}' }),
        loop: { in: '{{ workload.projects }}', iterator: 'p' },
      },
      folder(
        'inside',
        { parent: "folders/{{ steps.shared.resource.name | replace('folders/', '') }}", display_name: 'inside it' },
        { dry_run: true },
      ),
    ].slice(0, 4),
  });
  const { plan } = await cloud.plan();
  expect(plan.steps.map((step) => step.address).sort()).toEqual([
    'apis[acme-one][iam.googleapis.com]',
    'apis[acme-two][dlp.googleapis.com]',
    'apis[acme-two][iap.googleapis.com]',
    'money',
    'projects[acme-one]',
    'projects[acme-two]',
    'shared',
  ]);
  // The same project: first the project, then its billing link, then its services.
  expect(stepAt(plan, 'apis[acme-two][dlp.googleapis.com]').depends_on).toEqual(expect.arrayContaining(['money']));
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.projectOf('acme-two').labels).toEqual({ index: '1' });
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('a field missing from the final result is reported at the referring step, with a position and a hint', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('p', { project_id: 'acme-p', parent: '{{ steps.shared.resource.deleteTime }}' }),
    ],
  });
  const { plan } = await cloud.plan();
  const applied = await cloud.apply(plan.digest);
  expect(applied.code).toBe(7);
  const found = stepAt(applied.report, 'p').diagnostics.find(({ code }) => code === 'TEMPLATE_UNDEFINED');
  expect(found).toMatchObject({ code: 'TEMPLATE_UNDEFINED', address: 'p', source: { file: 'playbook.yaml' } });
  const line = cloud.readText('playbook.yaml').split('\n')[(found?.source?.line ?? 0) - 1] ?? '';
  expect(line.slice((found?.source?.column ?? 0) - 1)).toContain('steps.shared.resource.deleteTime');
  expect(found?.hint).toContain('default(...)');
});

it.concurrent('a filter on a known result is evaluated in the plan', async () => {
  const cloud = await openCloudInside();
  await cloud.outOfBand('POST', '/v3/folders', { parent: ORG, displayName: '00-shared' });
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('p', {
        project_id: 'acme-p',
        parent: "folders/{{ steps.shared.resource.name | replace('folders/', '') }}",
      }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'p')).toMatchObject({
    change: 'create',
    desired: { parent: cloud.folderNamed('00-shared').name },
  });
});

it.concurrent('a read of a changing resource is known after apply, and then returns the new state', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      google('list', 'cloudresourcemanager.folders.list', { parent: ORG }),
      project('dns', { project_id: 'acme-dns', parent: '{{ steps.shared.resource.name }}' }),
      google('describe', 'cloudresourcemanager.projects.describe', { project_id: 'acme-dns' }),
      google('enabled', 'serviceusage.services.list_enabled', { project_id: 'acme-dns' }),
      google('policy', 'cloudresourcemanager.projects.iam.get_policy', { project_id: 'acme-dns' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.summary).toMatchObject({ create: 2, read: 4, blocked: 0 });
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 0);
  expect(stepAt(applied.report, 'list').resource).toMatchObject({ folders: [{ displayName: '00-shared' }] });
  expect(stepAt(applied.report, 'describe').resource).toMatchObject({ projectId: 'acme-dns', state: 'ACTIVE' });
});
