import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import {
  pathsIn,
  strayPaths,
  withFolders,
  withPathsAsReferences,
} from '../../../../src/providers/google/definition/folder-paths.ts';

const WEB = 'folders/by-display-name/prod/web';
const IDS = new Map([[WEB, 'folders/7']]);
const patterns = () => ['folders/*/policies/*'];

test.each([
  ['target', '', ''],
  ['value_of', 'under:', ''],
  ['parent', '//cloudresourcemanager.googleapis.com/', ''],
  ['name', '', '/policies/compute.requireOsLogin'],
  ['parent', '', '/locations/global'],
])('a path in "%s", between "%s" and "%s", stands for its folder', (key, before, after) => {
  const [written, resolved] = [{ [key]: before + WEB + after }, { [key]: `${before}folders/7${after}` }];
  expect(withPathsAsReferences(written, patterns, IDS)).toEqual(resolved);
  const waiting = withPathsAsReferences(written, patterns, undefined);
  expect(pathsIn(waiting)).toEqual([WEB]);
  expect(withFolders(waiting, IDS)).toEqual(resolved);
});

test.each<ValueObject>([{ description: WEB }, { labels: { home: WEB } }, { containers: [{ args: [WEB] }] }])(
  "a path in the user's own text is neither resolved nor refused: %j",
  (values) => {
    expect([withPathsAsReferences(values, patterns, IDS), strayPaths(values)]).toEqual([values, []]);
  },
);

test.each<[ValueObject, string[]]>([
  [{ filter: `source(${WEB})` }, ['filter']],
  [{ folderId: WEB }, ['folderId']],
  [{ '@options': { scope: encodeURIComponent(WEB) } }, ['..', 'options', 'scope']],
])("a path that can't be resolved is refused: %j", (values, path) => {
  expect(strayPaths(withPathsAsReferences(values, patterns, IDS))).toMatchObject([{ code: 'INVALID_VALUE', path }]);
});

test("a path in the step's place is left to the lookup", () => {
  expect(strayPaths({ parent: WEB }, 'parent')).toEqual([]);
});
