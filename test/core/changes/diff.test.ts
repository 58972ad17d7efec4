import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  computeDrift,
  diffFields,
  driftBetween,
  driftVerdict,
  managedFields,
  withCleared,
  withDiff,
  withDroppedKeys,
} from '../../../src/core/changes/diff.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import type { Observation } from '../../../src/core/steps/action-spec.ts';
import { type JsonObject, unknownOf } from '../../../src/core/values/value.ts';
import { fact } from '../support/facts.ts';

const rules = { id: 'identity', name: 'mutable', parent: 'movable', labels: 'merged', kind: 'fixed' } as const;
const objects = fc
  .dictionary(fc.constantFrom('id', 'name', 'parent', 'labels', 'kind'), fc.jsonValue({ maxDepth: 2 }))
  .map((value) => JSON.parse(JSON.stringify(value)) as JsonObject);

test('equal values have no diff, whatever extra fields are live', async () => {
  await fc.assert(
    fc.property(objects, fc.jsonValue(), (desired, other) => {
      const stranger = JSON.parse(JSON.stringify({ other })) as JsonObject;
      expect(diffFields(desired, { ...desired, ...stranger }, rules)).toEqual({});
    }),
  );
});

test('a diff has only desired fields, and shows both sides', async () => {
  await fc.assert(
    fc.property(objects, objects, (desired, actual) => {
      for (const [field, { desired: wanted }] of Object.entries(diffFields(desired, actual, rules))) {
        expect(field).not.toBe('id');
        expect(wanted).toEqual(desired[field]);
      }
    }),
  );
});

test('of a merged map only the desired keys count; other maps count whole', () => {
  const actual = { labels: { env: 'prod', other: 'x' }, kind: { env: 'prod', other: 'x' } };
  const env = { env: 'prod' };
  expect(Object.keys(diffFields({ labels: env, kind: env }, actual, rules))).toEqual(['kind']);
  expect(diffFields({ labels: { env: 'test' } }, actual, rules)).toEqual({
    labels: { desired: { env: 'test' }, actual: { env: 'prod' } },
  });
  expect(diffFields({ labels: {} }, {}, rules)).toEqual({});
  expect(diffFields({ labels: env }, {}, rules)).toEqual({ labels: { desired: env, actual: null } });
});

test('a value known only after another step differs from anything', () => {
  const parent = unknownOf([{ address: 'folder', path: 'name' }]);
  const shown = '(known after apply: folder.name)';
  expect(diffFields({ parent }, { parent: shown }, rules)).toEqual({ parent: { desired: shown, actual: shown } });
});

test('the managed fields are those that desired names', () => {
  const actual = { name: 'n', labels: { a: '1', b: '2' }, stranger: true };
  expect(managedFields({ name: 'x', labels: { a: '0', c: '3' }, kind: 'k' }, actual, rules)).toEqual({
    name: 'n',
    labels: { a: '1' },
    kind: null,
  });
});

test("an update keeps other people's members, and takes the dropped ones away", () => {
  const live = { labels: { ours: '1', dropped: '2', theirs: '3' }, size: 1, list: [1, 2] };
  const diff = {
    labels: { actual: { ours: '1', dropped: '2' }, desired: { ours: '9' } },
    list: { actual: [1, 2], desired: [3] },
  };
  expect(withDiff(live, diff)).toEqual({ labels: { ours: '9', theirs: '3' }, size: 1, list: [3] });
});

const desired = { project_id: 'a', parent: 'folders/1', labels: { env: 'prod' } };
const model = foldFacts([fact('a', { desired })]);
const recorded = (name: string) => model.owned.get(fact(name).urn)?.lastDesired;
const projectRules = { project_id: 'identity', parent: 'movable', labels: 'merged' } as const;

test("owned and live as desired is in sync; unmanaged fields don't count", () => {
  expect(computeDrift(recorded('a'), { ...desired, display_name: 'whatever' }, projectRules)).toEqual({
    kind: 'in_sync',
  });
  expect(computeDrift(recorded('a'), { ...desired, labels: { env: 'prod', other: 'x' } }, projectRules)).toEqual({
    kind: 'in_sync',
  });
});

test('differences are reported field by field', () => {
  expect(computeDrift(recorded('a'), { ...desired, parent: 'folders/2' }, projectRules)).toEqual({
    kind: 'modified',
    fields: { parent: { desired: 'folders/1', actual: 'folders/2' } },
  });
});

test('owned and gone is missing; live and unowned is untracked; neither is not managed', () => {
  expect(computeDrift(recorded('a'), null)).toEqual({ kind: 'missing' });
  expect(computeDrift(recorded('b'), desired)).toEqual({ kind: 'untracked' });
  expect(computeDrift(recorded('b'), null)).toEqual({ kind: 'not_managed' });
});

test('without rules every desired field counts, maps as a whole', () => {
  expect(Object.keys(driftBetween(desired, { project_id: 'b', labels: { env: 'prod', other: 'x' } }))).toEqual([
    'project_id',
    'parent',
    'labels',
  ]);
  expect(driftBetween(null, desired)).toEqual({});
});

test("a key that left a merged map is removed, even with the whole map, and other people's keys stay", () => {
  const live = { labels: { team: 'a', env: 'b', theirs: 'c' } };
  const diffTo = (desired: JsonObject) =>
    diffFields(desired, live, withDroppedKeys(rules, { labels: { team: 'a', env: 'b' } }, desired));
  expect(withDiff(live, diffTo({ labels: { env: 'b' } }))).toEqual({ labels: { env: 'b', theirs: 'c' } });
  expect(withDiff(live, diffTo({}))).toEqual({ labels: { theirs: 'c' } });
});

test('a field that the update clears is desired as null', () => {
  const diff = { note: { desired: null, actual: 'old' }, name: { desired: 'a', actual: 'b' } };
  expect(withCleared({ name: 'a' }, Object({ diff }))).toEqual({ name: 'a', note: null });
});

test.each([
  [{ kind: 'unreadable' }, 'unchecked'],
  [{ kind: 'not_visible' }, 'unchecked'],
  [{ kind: 'absent' }, 'missing'],
  [{ kind: 'present', softDeleted: true, change: { normalized: { name: 'a' } } }, 'missing'],
  [{ kind: 'present', change: { normalized: { name: 'a' } } }, 'in_sync'],
  [{ kind: 'present', change: { normalized: { name: 'b' } } }, 'modified'],
])('an owned resource that is read as %j is %s', (seen, verdict) => {
  expect(driftVerdict({ name: 'a' }, seen as Observation, rules)).toBe(verdict);
});
