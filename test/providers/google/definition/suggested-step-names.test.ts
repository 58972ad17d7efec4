import { expect, test } from 'vitest';
import { ScopeNames } from '../../../../src/providers/google/definition/suggested-step-names.ts';

const names = new ScopeNames('folders/1', [
  { name: 'folders/2', parent: 'folders/1', displayName: 'prod' },
  { name: 'folders/3', parent: 'folders/2', displayName: 'café' },
  { name: 'folders/4', parent: 'folders/1', displayName: 'склад' },
  { name: 'folders/5', parent: 'folders/4', displayName: 'web' },
]);
const GRANT = {
  resource: 'projects/shop',
  role: 'roles/storage.objectViewer',
  member: 'group:ops@acme.example',
  condition: null,
};

test.each([
  ['folders/3', ['folder café', 'folder prod café', 'folder 3 café']],
  ['folders/4', ['folder 4 склад']],
  ['folders/5', ['folder web', 'folder 5 web']],
])('%s is named by its title, its path or its number: %j', (folder, suggested) => {
  expect(names.folder(folder)).toEqual(suggested);
});

test("a grant's longer name has the whole role and member, and the condition's title", () => {
  expect(names.grant({ ...GRANT, condition: { title: 'nights' } })).toEqual([
    'grant shop object Viewer ops',
    'grant shop storage.object Viewer group:ops@acme.example nights',
  ]);
});

test.each([
  [{ resource: 'organizations/9' }, 'grant organization object Viewer ops'],
  [{ resource: 'folders/1' }, 'grant folder 1 object Viewer ops'],
  [{ resource: 'folders/2' }, 'grant folder prod object Viewer ops'],
  [{ resource: '//storage.googleapis.com/b/logs' }, 'grant logs object Viewer ops'],
  [{ member: 'serviceAccount:shop.svc.id.goog[web/app]' }, 'grant shop object Viewer web/app'],
  [{ member: 'principalSet://iam.googleapis.com/pools/ci/group/devs' }, 'grant shop object Viewer devs'],
])('the shortest name of a grant with %j is "%s"', (more, name) => {
  expect(names.grant({ ...GRANT, ...more })[0]).toBe(name);
});
