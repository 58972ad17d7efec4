import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import {
  elementCalls,
  type FieldEdit,
  listCalls,
  namingCleared,
  ONE_AT_A_TIME,
} from '../../../../../src/providers/google/generic/model/calls.ts';

type Change = readonly [path: string, before: Json, after: Json];

const METHODS = { add: 'add', patch: 'patch', remove: 'remove', key: 'priority' };
const BATCHED = { add: 'add', remove: 'remove' };

function editOf(list: Json[], changes: readonly Change[], before: JsonObject = {}): FieldEdit {
  const changed = changes.map(([path, from, to]) => ({ node: { keys: path.split('.') }, before: from, after: to }));
  return { paths: [['list']], changes: changed, before, after: () => ({ list }) };
}

/** `table` has the members of a collection that calls are made from. */
function callsOf(edit: FieldEdit, table: object) {
  const collection = { rules: { update: {} }, ...table } as Parameters<typeof listCalls>[1];
  return (
    listCalls(edit, collection)?.map(({ method, content }) => ({ method, ...content(edit.after({}), {}) })) ?? null
  );
}

test('a rule that moves to another priority is added before the old one is removed', () => {
  const edit = editOf(
    [{ priority: 2 }],
    [
      ['list.1', { priority: 1 }, null],
      ['list.0', null, { priority: 2 }],
    ],
  );
  expect(callsOf(edit, { lists: { list: METHODS } })).toEqual([
    { method: 'add', body: { priority: 2 } },
    { method: 'remove', slots: [['?priority', 1]] },
  ]);
});

test("a cleared member is named in the element's body, or in its mask if the method has one", () => {
  const edit = editOf([{ priority: 1 }], [['list.0.note', 'old', null]]);
  const [lists, key] = [{ list: METHODS }, ['?priority', 1]];
  expect(callsOf(edit, { lists })).toEqual([{ method: 'patch', body: { priority: 1, note: null }, slots: [key] }]);
  expect(callsOf(edit, { lists, own: { '/patch': { mask: '?updateMask' } } })).toEqual([
    { method: 'patch', body: { priority: 1 }, slots: [key, ['?updateMask', 'note']] },
  ]);
  expect(callsOf(edit, { lists: { list: { ...BATCHED, key: 'priority' } } })).toBeNull();
});

test('a cleared list is sent empty and a switch as false, but no element of a list is named', () => {
  const edit = editOf(
    [],
    [
      ['tags', ['a'], null],
      ['preview', true, null],
      ['ports.0', 80, null],
    ],
  );
  expect(namingCleared({}, edit)).toEqual({ tags: [], preview: false });
});

test('an edit without changes, as of a rotated secret, patches every element', () => {
  const calls = callsOf(editOf([{ priority: 1 }, { priority: 2 }], []), { lists: { list: METHODS } });
  expect(calls).toMatchObject([
    { method: 'patch', body: { priority: 1 } },
    { method: 'patch', body: { priority: 2 } },
  ]);
});

test('members are added first, unless the old ones are in their way, and a link to the same member is no change', () => {
  const before = ['https://www.googleapis.com/compute/v1/projects/p/zones/z/instances/kept', 'old'];
  const after = ['zones/z/instances/kept', 'new'];
  const edit = editOf(after, [['list', before, after]]);
  const lists = { list: { ...BATCHED, member: 'instance' } };
  const calls = [
    { method: 'add', body: { list: [{ instance: 'new' }] } },
    { method: 'remove', body: { list: [{ instance: 'old' }] } },
  ];
  expect(callsOf(edit, { lists })).toEqual(calls);
  expect(callsOf(edit, { lists, rules: { update: { clashingMembers: { list: ONE_AT_A_TIME } } } })).toEqual(
    calls.toReversed(),
  );
});

test("a new group's members are added 500 at a time", () => {
  const members = Array.from({ length: 501 }, (_, port) => ({ port }));
  const table = { lists: { list: BATCHED }, members: { list: {} } };
  expect(callsOf(editOf(members, []), table)?.map(({ body }) => body)).toEqual([
    { list: members.slice(0, 500) },
    { list: members.slice(500) },
  ]);
  expect(callsOf(editOf(members, [], { list: [] }), table)).toEqual([]);
});

test('an element with its own step is written by the same methods, if they take single elements', () => {
  const [calls, body, query] = [elementCalls(METHODS), { note: 'a' }, { priority: '1' }];
  expect([calls?.create(body, '1'), calls?.update(body, '1'), calls?.delete(body, '1')]).toEqual([
    { suffix: '/add', body },
    { suffix: '/patch', query, body },
    { suffix: '/remove', query },
  ]);
  expect(elementCalls(BATCHED)).toBeUndefined();
});
