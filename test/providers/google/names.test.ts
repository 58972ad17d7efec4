import { expect, test } from 'vitest';
import { nameSegments, projectIdOf, projectUrn, segment } from '../../../src/providers/google/names.ts';

test.each([
  ['a/b?c#d', 'a%2Fb%3Fc%23d'],
  ['acme.example:web', 'acme.example:web'],
  ['<resolved id>', '<resolved id>'],
])('the segment %s is %s in a path', (text, encoded) => {
  expect(segment(text)).toBe(encoded);
});

test('a name keeps its slashes', () => {
  expect(nameSegments('projects/web/metrics/slow requests')).toBe('projects/web/metrics/slow%20requests');
});

test.each([
  [['77', 'acme-web'], 'acme-web'],
  [[], '77'],
  [['acme-web', 'acme-shop'], '77'],
])('if the log gives the number 77 to the projects %j, it stands for %s', (ids, id) => {
  expect(projectIdOf('77', (name) => (name === 'projects/77' ? ids.map(projectUrn) : []))).toBe(id);
});
