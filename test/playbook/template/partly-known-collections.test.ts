import { expect, test } from 'vitest';
import type { Rendered } from '../../../src/core/secrets/secret.ts';
import { unknownOf } from '../../../src/core/values/value.ts';
import { leavesPendingUnread } from '../../../src/playbook/template/partly-known-collections.ts';

const LATE = unknownOf([{ address: 'one', path: 'resource.id' }]);
const ITEMS = [{ name: 'a', id: LATE }];

test.each<[string, boolean, Rendered, Record<string, Rendered>]>([
  ['first', true, [LATE], {}],
  ['length', true, { a: LATE }, {}],
  ['join', false, [LATE], {}],
  ['dict', true, [['a', LATE]], {}],
  ['dict', false, [[LATE, 'a']], {}],
  ['items2dict', true, ITEMS, { key_name: 'name' }],
  ['items2dict', false, ITEMS, { key_name: 'id' }],
  ['map', true, ITEMS, { attribute: 'id' }],
  ['map', false, ITEMS, { attribute: 'id', default: 'x' }],
  ['map', false, ITEMS, { attribute: LATE }],
  ['sort', true, ITEMS, { attribute: 'name' }],
  ['sort', false, ITEMS, { attribute: 'id' }],
])('%s can do without the unknown entries: %s (%#)', (filter, canDo, value, args) => {
  expect(leavesPendingUnread(filter, value, new Map(Object.entries(args)))).toBe(canDo);
});
