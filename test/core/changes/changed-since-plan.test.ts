import { expect, test } from 'vitest';
import { departureFrom } from '../../../src/core/changes/changed-since-plan.ts';
import type { Declaration, PresentObservation } from '../../../src/core/steps/action-spec.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { found } from '../../../src/providers/google/read-kit/observations.ts';

const fields = { size: 'mutable', note: 'mutable', hosts: 'mutable', labels: 'merged' };
const declaration = { fields } as unknown as Declaration;
const BEFORE = { size: 1, note: 'same', hosts: ['a', 'b'], labels: { team: 'x', tier: 'x' } };
const desired = { size: 2, note: 'same', hosts: ['b', 'c'], labels: { team: 'y', tier: 'y' } };

function read(edit: JsonObject = {}, more: Partial<PresentObservation> = {}): PresentObservation {
  const actual = { ...BEFORE, ...edit };
  return found({ declaration, desired }, actual, { id: 'one', actual, ...more });
}

const after = (change: 'update' | 'delete', now: PresentObservation | null) =>
  departureFrom({ change, observation: read() }, now)?.words ?? null;

test.each([
  [{}],
  [{ size: 2 }],
  [{ undeclared: 'theirs' }],
  [{ labels: { team: 'y', tier: 'x', by: 'hand' } }],
  [{ hosts: ['a', 'b', 'c'] }],
  [{ hosts: ['b'] }],
])('an update goes on after a read with %j', (edit) => {
  expect(after('update', read(edit))).toBeNull();
});

test.each([
  [{ size: 3 }],
  [{ note: 'theirs' }],
  [{ labels: { team: 'x', tier: 'theirs' } }],
  [{ hosts: ['a', 'b', 'theirs'] }],
  [{ hosts: ['a'] }],
  [{ hosts: ['b', 'a'] }],
  [{ hosts: ['a', 'b', 'b', 'c'] }],
])('an update stops after a read with %j', (edit) => {
  expect(after('update', read(edit))).toBe(`${Object.keys(edit)} changed`);
});

test('an update stops if a derived value would follow, and the plan did not say so', () => {
  const following = read();
  const now = { ...following, change: { ...following.change, followed: [{ path: 'slots', desired: 80 }] } };
  expect(after('update', now)).toBe('slots would change too');
  expect(departureFrom({ change: 'update', observation: now }, now)).toBeNull();
});

test('an update stops if another derived value would follow than those that the plan showed', () => {
  const seen = read();
  const following = (...paths: string[]) => ({
    ...seen,
    change: { ...seen.change, followed: paths.map((path) => ({ path, desired: 80 })) },
  });
  const planned = { change: 'update', observation: following('slots', 'port') } as const;
  expect(departureFrom(planned, following('port'))).toBeNull();
  expect(departureFrom(planned, following('port', 'audience'))).not.toBeNull();
});

test('an update stops if somebody has set a field that the plan showed as unset', () => {
  const planned = { change: 'update', observation: read({ size: null }) } as const;
  expect(departureFrom(planned, read({ size: 3 }))?.fields).toEqual(['size']);
});

test('an update stops if it would overwrite one value that the plan did not show at that path', () => {
  const leaf = (path: string, actual: string) =>
    ({ field: path.replace(/\..*/, ''), path, actual, desired: 'y', changeable: 'yes' }) as const;
  const withLeaves = (seen: PresentObservation, ...leaves: ReturnType<typeof leaf>[]) => ({
    ...seen,
    change: { ...seen.change, leaves },
  });
  const team = leaf('labels.team', 'x');
  const planned = {
    change: 'update',
    observation: withLeaves(read({ labels: { team: 'x', tier: 'y' } }), team),
  } as const;
  expect(departureFrom(planned, withLeaves(read(), team, leaf('labels.tier', 'x')))?.fields).toEqual(['labels']);
  const edited = read({ labels: { team: 'y', tier: 'x' } });
  expect(departureFrom(planned, withLeaves(edited, leaf('labels.tier', 'x')))?.fields).toEqual(['labels']);
  const resized = read({ size: 3, labels: { team: 'x', tier: 'y' } });
  expect(departureFrom(planned, withLeaves(resized, team))?.fields).toEqual(['size']);
});

test('an update stops if the resource is gone, is another one, or would need a restart that was not shown', () => {
  const reads = [
    null,
    read({}, { id: 'two' }),
    read({}, { softDeleted: { purgeTime: null } }),
    read({}, { restart: 'needed' }),
  ];
  expect(reads.map((now) => after('update', now))).toEqual([
    'it is gone',
    'another resource has taken its place',
    'it is being deleted',
    'it would have to be stopped',
  ]);
});

test('a delete stops after any edit, except that a list has lost elements', () => {
  const reads = [null, read(), read({ hosts: ['a'] }), read({ size: 2 }), read({ hosts: ['b', 'c'] })];
  expect(reads.map((now) => after('delete', now))).toEqual([null, null, null, 'size changed', 'hosts changed']);
});

test('a create stops once the resource exists', () => {
  const create = { change: 'create', observation: null } as const;
  expect([departureFrom(create, null), departureFrom(create, read())?.words]).toEqual([null, 'it exists by now']);
});
