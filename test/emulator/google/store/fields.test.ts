import { expect, test } from 'vitest';
import { checkDiskGrows, checkFixed, copyPath, merge } from '../../../../src/emulator/google/store/fields.ts';

test('a merge patch joins objects, replaces lists, and removes a member at null', () => {
  expect(merge({ a: { b: 1, c: 2 }, list: [1, 2] }, { a: { c: null, d: 3 }, list: [3] })).toEqual({
    a: { b: 1, d: 3 },
    list: [3],
  });
});

test("a mask's path may be in snake case, and clears a field that the body lacks", () => {
  const live = { pushConfig: { pushEndpoint: 'a', other: 1 }, labels: { cost_center: 'a' } };
  expect(copyPath(live, {}, ['push_config', 'push_endpoint'])).toEqual({ ...live, pushConfig: { other: 1 } });
  expect(copyPath(live, { labels: { cost_center: 'b' } }, ['labels', 'cost_center'])).toEqual({
    ...live,
    labels: { cost_center: 'b' },
  });
});

test('an immutable field is compared only where both sides have it', () => {
  const live = { a: { b: 1 } };
  expect(() => checkFixed(['a.b'], { a: { b: 2 } }, live)).toThrow('cannot be changed');
  expect(() => checkFixed(['a.b', 'c'], { c: 1 }, live)).not.toThrow();
});

test("a disk's size is compared as a number, and can't decrease", () => {
  expect(() => checkDiskGrows('size', { size: '20' }, { size: '100' })).toThrow('cannot decrease');
  expect(() => checkDiskGrows('size', { size: '100' }, { size: 100 })).not.toThrow();
});
