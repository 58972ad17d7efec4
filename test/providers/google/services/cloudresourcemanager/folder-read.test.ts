import { describe, expect, it } from 'vitest';
import { assessDelete, cloudOf, ORG, see, sent } from '../../support/cloud.ts';
import { BLIND, folder, folders, seed } from '../../support/organization.ts';
import { stepOf } from '../../support/steps.ts';

describe('a folder', () => {
  it('is there under its exact name, active, with its id, etag and state', async () => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, folder(ORG, 'shared'))).observation).toMatchObject({
      kind: 'present',
      id: 'folders/10',
      state: 'ACTIVE',
      actual: { parent: ORG, display_name: 'shared' },
    });
    expect((await see(cloud, folder(ORG, 'dev'))).observation).toEqual({ kind: 'absent' });
  });

  it('is found on every page of the list', async () => {
    const many = Array.from({ length: 7 }, (_, index) => ({
      id: String(100 + index),
      displayName: `many-${index}`,
      parent: ORG,
    }));
    const cloud = await cloudOf({ seed: { folders: many }, pageSize: 2 });
    expect((await see(cloud, folder(ORG, 'many-6'))).observation).toMatchObject({ id: 'folders/106' });
    expect(sent(cloud, 'GET', /folders$/)).toHaveLength(4);
  });

  it('is unreadable where the list is refused', async () => {
    const cloud = await cloudOf({ seed, tokens: BLIND }, 'blind');
    expect((await see(cloud, folder(ORG, 'shared'))).observation).toMatchObject({
      kind: 'unreadable',
      why: { code: 'NOT_VISIBLE', address: 'f' },
    });
  });

  it('twice under one name is ambiguous', async () => {
    const cloud = await cloudOf({ seed: { folders: [...folders, { id: '99', displayName: 'shared', parent: ORG }] } });
    const { observation } = await see(cloud, folder(ORG, 'shared'));
    expect(observation).toMatchObject({ kind: 'unreadable', why: { code: 'AMBIGUOUS' } });
    expect(JSON.stringify(observation)).toContain('folders/10, folders/99');
  });

  it.each([
    ['its former name', { was: { display_name: 'shared' } }, ORG, 'folders/10'],
    ['its former parent', { was: { parent: ORG, display_name: 'platform' } }, 'folders/10', 'folders/12'],
    [
      'its former parent by name',
      { was: { parent: 'folders/by-display-name/shared', display_name: 'dev' }, organization: ORG },
      ORG,
      'folders/11',
    ],
  ])('is found under %s', async (_, more, parent, id) => {
    const cloud = await cloudOf({ seed });
    expect((await see(cloud, folder(parent, 'renamed', more))).observation).toMatchObject({ kind: 'present', id });
  });

  it('is found by the id that the log has, and not when that one is deleted', async () => {
    const cloud = await cloudOf({
      seed: {
        folders: [...folders, { id: '13', displayName: 'old', parent: ORG, state: 'DELETE_REQUESTED' as const }],
      },
    });
    expect((await see(cloud, folder(ORG, 'renamed'), { resourceId: 'folders/10' })).observation).toMatchObject({
      kind: 'present',
      actual: { display_name: 'shared' },
    });
    expect((await see(cloud, folder(ORG, 'renamed'), { resourceId: 'folders/13' })).observation).toEqual({
      kind: 'absent',
    });
    expect(
      (await see(cloud, folder(ORG, 'renamed', { undelete: true }), { resourceId: 'folders/13' })).observation,
    ).toMatchObject({ kind: 'present', state: 'DELETE_REQUESTED' });
  });

  it('to be deleted lists its contents by their playbook names', async () => {
    const cloud = await cloudOf({ seed });
    const assessment = await assessDelete(
      cloud,
      stepOf('d', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: 'shared' }),
    );
    expect(assessment).toMatchObject({
      obstacles: [
        { code: 'FOLDER_NOT_EMPTY', urn: `google:cloudresourcemanager:folder:${ORG}/shared/dev` },
        { code: 'FOLDER_NOT_EMPTY', urn: 'google:cloudresourcemanager:project:acme-prod' },
      ],
    });
  });
});
