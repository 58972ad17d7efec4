import { expect, test } from 'vitest';
import { storeLocation } from '../../../src/eventlog/stores/location.ts';

test.each([
  ['gs://logs', { store: 'gs', url: 'gs://logs', bucket: 'logs', prefix: '' }],
  ['S3://logs//a/b/', { store: 's3', url: 's3://logs/a/b', bucket: 'logs', prefix: 'a/b/' }],
  ['postgres://me@db.test/log', { store: 'postgres', url: 'postgres://me@db.test/log', password: null }],
  ['postgres://me:a%2Fb@db.test/log', { store: 'postgres', url: 'postgres://me@db.test/log', password: 'a/b' }],
  [
    'postgresql://db.test/log?password=a&schema=b',
    { store: 'postgres', url: 'postgresql://db.test/log?schema=b', password: 'a' },
  ],
  ['logs/gs:a.jsonl', null],
])('%s is %j', (url, location) => {
  expect(storeLocation(url)).toEqual(location);
});

test.each([
  'gs://logs/canary ',
  'gs://logs/../canary',
  'gs://logs/./canary',
  'gs://logs/a?token=canary',
  's3://key:canary@logs',
  'postgres://me:canary@db.test',
  'postgres:///canary',
  'postgres://db.test/log#canary',
  'postgres://db.test/log?options=canary',
  'postgres://db.test/log?sslmode=canary',
  'postgres://db.test/log?schema=a&schema=canary',
  'postgres://db.test/canary?schema=',
])('<%s> is refused, and not quoted', (url) => {
  expect(() => storeLocation(url)).toThrow(/^USAGE: (?!.*canary)/);
});
