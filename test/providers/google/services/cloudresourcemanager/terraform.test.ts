import { expect, test } from 'vitest';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/cloudresourcemanager/terraform.ts';
import { refreshed, reshaped, stepsOf } from '../support/terraform-types.ts';

const project_id = 'shop';

test.each([
  [{}, {}],
  [{ org_id: '1' }, { parent: 'organizations/1' }],
  [{ org_id: '1', folder_id: '7' }, { parent: 'folders/7' }],
  [
    { folder_id: 'folders/7', name: 'Shop' },
    { parent: 'folders/7', display_name: 'Shop' },
  ],
  [{ labels: { team: 'web', flag: '', 'goog-terraform-provisioned': 'true' } }, { labels: { team: 'web', flag: '' } }],
])('a project with %j becomes a step with %j', (values, input) => {
  expect(stepsOf(terraform, 'project', { project_id, ...values })).toEqual([
    { action: 'cloudresourcemanager.projects.ensure', input: { project_id, ...input } },
  ]);
});

test("a project's billing account gets a step of its own", () => {
  const input = { project_id, billing_account: 'A-B-C' };
  expect(stepsOf(terraform, 'project', input)?.[1]).toEqual({
    suffix: 'billing',
    action: 'cloudbilling.projects.link',
    input,
  });
});

test('a live import follows a project that has moved out of its folder, and adds no billing link', async () => {
  const live = {
    name: 'projects/42',
    projectId: 'shop',
    parent: 'organizations/1',
    displayName: 'Shop',
    state: 'ACTIVE',
  };
  expect(await refreshed(terraform, 'project', { project_id, folder_id: '7' }, live)).toMatchObject({
    number: '42',
    name: 'Shop',
    folder_id: null,
    org_id: 'organizations/1',
    billing_account: null,
  });
});

test.each(['project', 'folder'])('a %s that waits for its deletion is gone', async (type) => {
  await expect(
    refreshed(terraform, type, { id: '7' }, { name: `${type}s/7`, projectId: 'shop', state: 'DELETE_REQUESTED' }),
  ).rejects.toMatchObject({
    why: WHY.gone,
  });
});

test.each([
  ['tagValues/7', 'tag_value'],
  ['1/environment/prod', 'tag_value_namespaced_name'],
])('a binding of %s has it as %s', (value, field) => {
  expect(reshaped(terraform, 'tags_tag_binding', { tag_value: value })).toEqual({ [field]: value });
});
