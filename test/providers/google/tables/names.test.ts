import { expect, test } from 'vitest';
import { lastId } from '../../../../src/core/text/last-part.ts';
import {
  encodeName,
  fill,
  idsIn,
  kindsOfPath,
  locationIn,
  ownerOf,
  placeOf,
  regionOf,
  relativeName,
  showPattern,
  singular,
} from '../../../../src/providers/google/tables/names.ts';

test.each([
  ['projects/*/locations/*/keyRings/*/cryptoKeys/*', ['keyRings.cryptoKeys']],
  ['projects/*/global/networks/*', ['networks']],
  ['b/*/o/*', ['buckets.objects']],
  ['b/*/folders/*', ['buckets.folders', 'buckets']],
])('the path %s is of the kinds %j', (path, kinds) => {
  expect(kindsOfPath(path)).toEqual(kinds);
});

test.each([
  ['projects/p/topics/t', 'projects/*/topics/*', ['p', 't']],
  ['projects/p/topics/t/more', 'projects/*/topics/*', null],
  ['folders/1/sinks/s', '*/*/sinks/*', ['folders', '1', 's']],
  ['things/1/sinks/s', '*/*/sinks/*', null],
])('the ids of %s in %s are %j', (name, pattern, ids) => {
  expect(idsIn(name, pattern)).toEqual(ids);
});

test('only the last id may have slashes', () => {
  expect(idsIn('b/logs/o/2026/01.txt', 'b/*/o/*', true)).toEqual(['logs', '2026/01.txt']);
});

test('a pattern is filled in order, and shown with a word for each id', () => {
  expect(fill('projects/*/topics/*', ['p', 't'])).toBe('projects/p/topics/t');
  expect(['*/*/policies/*', 'b/*/o/*'].map(showPattern)).toEqual([
    '{parent}/policies/{policy}',
    'b/{bucket}/o/{object}',
  ]);
  expect(['addresses', 'indexes', 'caches', 'access'].map(singular)).toEqual(['address', 'index', 'cache', 'access']);
});

test.each([
  ['projects/p/topics/t:publish', 'projects/p/topics/t%3Apublish'],
  ['projects/acme.example:p/topics/t', 'projects/acme.example:p/topics/t'],
  ['projects/p/users/a b?#@c', 'projects/p/users/a%20b%3F%23@c'],
  ['tagBindings/%2F%2Fa', 'tagBindings/%2F%2Fa'],
])("%s is %s in a request's path", (name, path) => {
  expect(encodeName(name)).toBe(path);
});

test.each([
  ['https://www.googleapis.com/compute/v1/projects/p/global/networks/n', 'projects/p/global/networks/n'],
  ['https://compute.googleapis.com/compute/beta/projects/p/zones/z', 'projects/p/zones/z'],
  ['//pubsub.googleapis.com/projects/p/topics/t', 'projects/p/topics/t'],
  ['projects/p/global/regions/r', 'projects/p/regions/r'],
  ['https://acme.example/hook', 'https://acme.example/hook'],
])('the relative name of %s is %s', (text, name) => {
  expect(relativeName(text)).toBe(name);
});

test.each([
  ['projects/p/topics/t', 'projects/p', '', '', 't'],
  ['projects/p/global/networks/n', 'projects/p', 'global', '', 'n'],
  ['projects/p/globalThings/t', 'projects/p', '', '', 't'],
  ['projects/landing-zones/regions/us-east1/routers/r', 'projects/landing-zones', 'regions/us-east1', 'us-east1', 'r'],
  ['folders/1/locations/eu', 'folders/1', 'locations/eu', 'eu', 'eu'],
  ['compute/v1/projects/p/zones/us-east1-b/disks/d', '', '', 'us-east1-b', 'd'],
  ['web', '', '', '', 'web'],
])('the owner, place, location and last id of %s', (name, ...parts) => {
  expect([ownerOf(name), placeOf(name), locationIn(name), lastId(name)]).toEqual(parts);
});

test('only a zone differs from its region', () => {
  expect(['us-east1-b', 'us-east1', 'eu'].map(regionOf)).toEqual(['us-east1', 'us-east1', 'eu']);
});
