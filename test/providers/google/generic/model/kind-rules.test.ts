import { expect, test } from 'vitest';
import { ignoreCase, trimmed, usualPermissions } from '../../../../../src/providers/google/generic/model/kind-rules.ts';

test('a string may match in any case, but not a missing one', () => {
  expect(['eu', 'us', undefined].map((live) => ignoreCase('EU', live, {}, {}))).toEqual([true, false, false]);
});

test('a string may match without the white space around it, and a blank one matches a missing one', () => {
  expect([' a b', 'ab'].map((live) => trimmed('a b\n', live, {}, {}))).toEqual([true, false]);
  expect(trimmed('\n', undefined, {}, {})).toBe(true);
});

test("the usual permissions are named after the API's methods", () => {
  expect(usualPermissions('a.b')).toEqual({
    create: ['a.b.create'],
    update: ['a.b.update'],
    delete: ['a.b.delete'],
    read: ['a.b.get'],
  });
});
