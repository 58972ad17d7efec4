import { expect, it } from 'vitest';
import { ORG, ORG_ID, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { folder, project } from '../../../../support/cloud/playbooks.ts';
import { declared, guardOf, linked, stepOf } from '../../support/steps.ts';

const FOLDER = 'cloudresourcemanager.folders.ensure';

it('refuses a rename to the name of a sibling, and names the sibling', async () => {
  const folders = ['old', 'new'].map((displayName, index) => ({ id: `${index + 1}`, displayName, parent: ORG }));
  const cloud = await openCloudInside({ seed: { folders } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'new', was: { display_name: 'old' } })] });
  expect(stepAt((await cloud.plan()).plan, 'f')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'FOLDER_NAME_TAKEN', detail: expect.stringContaining('folders/2') }],
  });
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

it.each([
  [Number(ORG_ID), ORG],
  [42, 'folders/42'],
])('reads parent: %d under a guard as %s', (parent, name) => {
  const step = stepOf('f', FOLDER, { parent, display_name: 'abc' }, { guard: guardOf({ requireOrg: ORG_ID }) });
  expect(declared(step).desired['parent']).toBe(name);
});

it.each([
  [{ parent: 'organization/1' }, 'Write organizations/1.'],
  [{ parent: 'Organizations/1' }, 'Write organizations/1.'],
  [{ parent: 'folder/2' }, 'Write folders/2.'],
  [{ parent: '//cloudresourcemanager.googleapis.com/folders/2' }, 'Write folders/2.'],
  [{ parent: 'folders/2/' }, 'Write folders/2.'],
  [{ parent: 'media' }, 'folders/by-display-name/media and add "organization'],
  [{ parent: ORG, was: 'old' }, 'was: { display_name: old }'],
])('says what to write for %j', (input, hint) => {
  expect(linked([stepOf('f', FOLDER, { display_name: 'abc', ...input })]).diagnostics).toMatchObject([
    { severity: 'error', hint: expect.stringContaining(hint) },
  ]);
});

it.each([
  ['principalSet', 'acme-ci', 'ci/*', 'project number'],
  ['principalSet', '1', 'ci', 'full form'],
  ['principal', '1', 'ci/attribute.repository/a/b', 'full form'],
  ['principalSet', '1', 'ci/providers/github/*', 'full form'],
])('refuses the pool member %s %s %s', (prefix, id, rest, detail) => {
  const member = `${prefix}://iam.googleapis.com/projects/${id}/locations/global/workloadIdentityPools/${rest}`;
  const step = stepOf('g', 'cloudresourcemanager.organizations.iam.ensure_binding', {
    organization: ORG,
    role: 'roles/browser',
    member,
  });
  expect(linked([step]).diagnostics).toMatchObject([{ severity: 'error', detail: expect.stringContaining(detail) }]);
});

it('warns of a condition on a billing account', () => {
  const step = stepOf('g', 'cloudbilling.billing_accounts.iam.ensure_binding', {
    billing_account: '0A1B2C-3D4E5F-6A7B8C',
    role: 'roles/billing.user',
    member: 'user:a@example.com',
    condition: { title: 't', expression: 'true' },
  });
  expect(linked([step]).diagnostics).toMatchObject([{ code: 'DOUBTFUL_VALUE', severity: 'warning' }]);
});

it('refuses a rename to the name of a sibling that the stack owns too', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: ['old', 'new'].map((name) => folder(name, { parent: ORG, display_name: name })) });
  await cloud.converge();
  cloud.write({ steps: [folder('old', { parent: ORG, display_name: 'new', was: { display_name: 'old' } })] });
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'FOLDER_NAME_TAKEN' }],
  });
});

it('lets another step reuse the old name after a rename', async () => {
  const cloud = await openCloudInside();
  const old = { parent: ORG, display_name: 'old' };
  const renamed = folder('f', { parent: ORG, display_name: 'new', was: { display_name: 'old' } });
  for (const steps of [[folder('f', old)], [renamed], [renamed, folder('g', old)]]) {
    cloud.write({ steps });
    await cloud.converge();
  }
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
});

it('refuses a rename to the name of a sibling in a loop that is keyed by name', async () => {
  const cloud = await openCloudInside();
  const input = { parent: ORG, display_name: '{{ iter.it.name }}', was: { display_name: '{{ iter.it.was }}' } };
  const declareFolders = (...elements: readonly object[]) =>
    cloud.write({ steps: [folder('f', input, {}, { loop: { in: elements, iterator: 'it' } })] });
  const [old, renamed] = [
    { name: 'old', was: 'older' },
    { name: 'new', was: 'old' },
  ];
  declareFolders(old, { name: 'new', was: 'other' });
  await cloud.converge();
  declareFolders(old, renamed);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
  declareFolders(renamed);
  expect((await cloud.plan()).plan.steps).toMatchObject([
    { change: 'blocked', diagnostics: [{ code: 'FOLDER_NAME_TAKEN' }] },
  ]);
});
