import { expect, test } from 'vitest';
import { meantPlace, type PlaceSort } from '../../../../src/providers/google/tables/regions.ts';

test.each<[string, PlaceSort, string]>([
  ['europe-west-1', 'region', 'europe-west1'],
  ['eu-west1', 'region', 'europe-west1'],
  ['euorpe-west4', 'location', 'europe-west4'],
  ['us-central', 'region', 'us-central1'],
  ['us-central1-a', 'region', 'us-central1'],
  ['us-central1', 'zone', 'us-central1-b'],
  ['us-central1a', 'location', 'us-central1-a'],
  ['europe-west1-a', 'zone', 'europe-west1-b'],
])('%s as a %s is a slip for %s', (written, sort, meant) => {
  expect(meantPlace(written, sort)).toBe(meant);
});

test.each<[string, PlaceSort]>([
  ['europe-west1', 'region'],
  ['EUROPE-WEST1', 'location'],
  ['europe-west99', 'region'],
  ['nz-north1', 'region'],
  ['EU', 'location'],
  ['global', 'location'],
])('%s as a %s is right, or may be new', (written, sort) => {
  expect(meantPlace(written, sort)).toBeNull();
});
