import { expect, it } from 'vitest';
import { ORG, ORG_ID } from '../../../../support/cloud/google.ts';
import { declared, guardOf, linked, stepOf } from '../../support/steps.ts';

const FOLDER = 'cloudresourcemanager.folders.ensure';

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
