import { describe, expect, test } from 'vitest';
import { cloudOf, ORG, see } from '../support/cloud.ts';
import { folder, project } from '../support/organization.ts';

describe("responses that break the API's contract", () => {
  test.each<[string, unknown, string]>([
    ['a page token that comes twice', { folders: [], nextPageToken: 'again' }, 'INVALID_RESPONSE'],
    ['a map instead of a list', { folders: { a: 1 } }, 'INVALID_RESPONSE'],
    ['a folder without a name', { folders: [{ displayName: 'x' }] }, 'INVALID_RESPONSE'],
    [
      'a folder of another parent',
      { folders: [{ name: 'folders/1', parent: 'organizations/9', displayName: 'x' }] },
      'SCOPE_MISMATCH',
    ],
  ])('%s', async (_, body, code) => {
    const cloud = await cloudOf({ faults: [{ path: 'folders', action: { kind: 'respond', status: 200, body } }] });
    expect((await see(cloud, folder(ORG, 'shared'))).observation).toMatchObject({ kind: 'unreadable', why: { code } });
  });

  test('a project of another id', async () => {
    const cloud = await cloudOf({
      faults: [
        {
          path: 'projects/acme-prod$',
          action: { kind: 'respond', status: 200, body: { name: 'projects/1', projectId: 'other' } },
        },
      ],
    });
    expect((await see(cloud, project('acme-prod', ORG))).observation).toMatchObject({
      kind: 'unreadable',
      why: { code: 'SCOPE_MISMATCH' },
    });
  });
});
