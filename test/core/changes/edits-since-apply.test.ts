import { expect, test } from 'vitest';
import { editsBetween, touches } from '../../../src/core/changes/edits-since-apply.ts';

const APP = { name: 'app', image: 'app:1' };
const PROXY = { name: 'proxy', image: 'proxy:1' };

test('each changed, added or removed member of a map is an edit', () => {
  expect(editsBetween({ labels: { a: '1', b: '2', same: 'x' } }, { labels: { a: '9', c: '3', same: 'x' } })).toEqual([
    { keys: ['labels', 'a'], field: 'labels.a', before: '1', after: '9' },
    { keys: ['labels', 'c'], field: 'labels.c', before: null, after: '3' },
    { keys: ['labels', 'b'], field: 'labels.b', before: '2', after: null },
  ]);
});

test('a reordered list is no edit', () => {
  expect(editsBetween({ named: [APP, PROXY], plain: [1, 2] }, { named: [PROXY, APP], plain: [2, 1] })).toEqual([]);
});

test('an element is compared with its namesake, wherever that stood', () => {
  expect(editsBetween({ containers: [APP, PROXY] }, { containers: [PROXY, { ...APP, image: 'app:2' }] })).toEqual([
    { keys: ['containers', '1', 'image'], field: 'containers.image', before: 'app:1', after: 'app:2' },
  ]);
});

test('a list that gains or loses an element is an edit as a whole', () => {
  expect(editsBetween({ containers: [APP] }, { containers: [APP, PROXY] })).toMatchObject([{ keys: ['containers'] }]);
  expect(editsBetween({ containers: [APP, PROXY] }, { containers: [APP] })).toMatchObject([{ keys: ['containers'] }]);
});

test.each([
  ['template', true],
  ['template.containers[app].env', true],
  ['template.containers[app].env[LEVEL].value', true],
  ['template.containers[app].envFrom', false],
])('an edit of template.containers.env touches %s: %s', (path, isTouched) => {
  expect(touches({ keys: [], field: 'template.containers.env', before: 1, after: 2 }, [{ path }])).toBe(isTouched);
});
