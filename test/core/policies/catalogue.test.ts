import { expect, test } from 'vitest';
import { kindOfAction, shapeOf } from '../../../src/core/policies/catalogue.ts';

const BUCKET = shapeOf({ name: 'text', labels: 'map', rules: [{ age: 'integer' }] });

test('an object has only its own members', () => {
  expect(BUCKET).toMatchObject({ type: 'object', keys: ['name', 'labels', 'rules'] });
  expect(['name', 'nmae', 'constructor'].filter(BUCKET.has)).toEqual(['name']);
});

test('a map has every key, and its values are strings', () => {
  expect(BUCKET.at('labels').has('team')).toBe(true);
  expect(BUCKET.at('labels').at('team')).toMatchObject({ type: 'text', path: 'labels.team' });
});

test("a field of a list's element has a path without a position", () => {
  expect(BUCKET.at('rules').type).toBe('list');
  expect(BUCKET.at('rules').item.at('age')).toMatchObject({ type: 'integer', path: 'rules.age' });
});

test("an action's kind is its name without the verb", () => {
  expect(kindOfAction('google.storage.buckets.ensure')).toBe('google.storage.buckets');
});
