import { expect, test } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import {
  allocatedRange,
  anyCpuPlatform,
  isNoSmaller,
  isUpgrade,
  MAINTENANCE,
  ROTATION,
  sameQuantity,
  synonyms,
  unless,
  withFields,
  withMask,
  withoutIdleBlock,
  withoutPaths,
} from '../../../../../src/providers/google/generic/model/common-rules.ts';

const RULES = {
  allocatedRange,
  anyCpuPlatform,
  isNoSmaller,
  isUpgrade,
  sameQuantity,
  anyCase: synonyms((text) => text.toLowerCase()),
};
const rotated = (declared: string, live: string) => ROTATION.explains?.(declared, live, {});
const maintained = (declared: string, live: string) => MAINTENANCE.explains?.(declared, live, {});
const REQUEST = { service: 'compute.googleapis.com', method: 'PATCH', path: 'a' } as const;

test.each<[keyof typeof RULES, Json, Json | undefined, boolean]>([
  ['allocatedRange', 'auto', '10.0.0.0/29', true],
  ['allocatedRange', '10.1.0.0/29', '10.0.0.0/29', false],
  ['anyCpuPlatform', 'Automatic', undefined, true],
  ['anyCpuPlatform', 'Automatic', 'AMD Milan', false],
  ['anyCase', 'EU', 'eu', true],
  ['anyCase', 'EU', undefined, false],
  ['sameQuantity', 1, '1000m', true],
  ['sameQuantity', '1Gi', '1024Mi', true],
  ['sameQuantity', '1G', '1Gi', false],
  ['sameQuantity', 'much', 'little', false],
  ['isNoSmaller', 10, '10', true],
  ['isNoSmaller', '9', '10', false],
  ['isUpgrade', 'POSTGRES_16', 'POSTGRES_9_6', true],
  ['isUpgrade', 'POSTGRES_16', undefined, true],
  ['isUpgrade', 'POSTGRES_15', 'POSTGRES_16', false],
  ['isUpgrade', 'POSTGRES_16', 'MYSQL_8_0', false],
])('%s of the declared %j and the live %j is %s', (rule, declared, live, holds) => {
  expect(RULES[rule](declared, live, {}, {})).toBe(holds);
});

test('only a time that has passed was moved by a rotation', () => {
  const [past, future, later] = ['2020-01-01T00:00:00Z', '2998-01-01T00:00:00Z', '2999-01-01T00:00:00Z'];
  expect([rotated(past, later), rotated(future, later), rotated(past, past)]).toEqual([true, false, false]);
});

test.each([
  ['POSTGRES_16_4.R20240910.01_02', 'POSTGRES_16_6.R20250112.00_03'],
  ['20240910_01_00', '20240910_02_00'],
  ['MEMORYSTORE_20240910_01_00', 'MEMORYSTORE_20250112_00_00'],
])('maintenance moves %s to %s, and never back', (older, newer) => {
  expect([maintained(older, newer), maintained(newer, older), maintained(older, older)]).toEqual([true, false, false]);
});

test('a field is ruled out only by a sibling that is declared with another value', () => {
  const isRuledOut = unless('mode', 'MANUAL');
  expect([isRuledOut({ mode: 'AUTO' }), isRuledOut({ mode: 'MANUAL' }), isRuledOut({})]).toEqual([true, false, false]);
});

test('a completed request keeps its own fields, and has each path of its mask once', () => {
  expect(withFields(() => ({ a: 0, b: 2 }))({ ...REQUEST, body: { a: 1 } }, {}).body).toEqual({ a: 1, b: 2 });
  const masked = withMask({ ...REQUEST, query: { updateMask: 'a,b', etag: 'x' } }, (paths) => [...paths, 'b', 'c']);
  expect(masked.query).toEqual({ updateMask: 'a,b,c', etag: 'x' });
});

test('an object goes with its last member, but one that was empty stays', () => {
  const fields = { one: { x: 1 }, two: { x: 1, y: 2 }, none: {} };
  expect(withoutPaths(fields, ['one.x', 'two.x', 'none.x'])).toEqual({ two: { y: 2 }, none: {} });
});

test('the settings of a feature go if its switch is left out', () => {
  const on = { cdn: { enabled: true, ttl: 5 } };
  expect([on, { cdn: { ttl: 5 } }].map((fields) => withoutIdleBlock(fields, 'cdn', 'enabled'))).toEqual([on, {}]);
});
