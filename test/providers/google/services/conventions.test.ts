import { expect, test } from 'vitest';
import { displayObject } from '../../../../src/core/values/value.ts';
import { kindOf } from '../../../../src/providers/google/actions.ts';
import { fullNames } from '../../../../src/providers/google/link/full-names.ts';
import { hostOf } from '../../../../src/providers/google/tables/conventions.ts';
import { declared, stepOf } from '../support/steps.ts';

const SHOP = 'projects/acme-shop';
const REPOSITORY = { name: `${SHOP}/locations/europe-west1/repositories/images`, format: 'DOCKER' };
const BUCKET = { name: 'acme-files', project: 'acme-shop', location: 'EU' };

// A resource stays while another one mentions it by one of these names.
test.each([
  ['artifactregistry.repositories', REPOSITORY, 'europe-west1-docker.pkg.dev/acme-shop/images'],
  ['artifactregistry.repositories', REPOSITORY, 'europe-west1-npm.pkg.dev/acme-shop/images'],
  ['bigquery.datasets', { name: `${SHOP}/datasets/sales` }, 'acme-shop.sales'],
  ['bigquery.datasets.tables', { name: `${SHOP}/datasets/sales/tables/daily` }, 'acme-shop:sales.daily'],
  ['storage.buckets', BUCKET, 'storage.googleapis.com/acme-files'],
  ['storage.buckets', BUCKET, 'acme-files.storage.googleapis.com'],
])('%s with %j is also known as %s', (kind, input, otherName) => {
  const declaration = declared(stepOf('it', `${kind}.ensure`, input));
  const known = {
    resource: kindOf(declaration),
    urn: declaration.urn ?? '',
    desired: displayObject(declaration.desired),
  };
  expect(fullNames(known, () => null)).toContain(otherName);
});

test.each([
  ['aiplatform', 'europe-west1', 'europe-west1-aiplatform.googleapis.com'],
  ['discoveryengine', 'eu', 'eu-discoveryengine.googleapis.com'],
  ['discoveryengine', 'global', 'discoveryengine.googleapis.com'],
  ['secretmanager', 'europe-west1', 'secretmanager.europe-west1.rep.googleapis.com'],
  ['run', 'europe-west1', 'run.googleapis.com'],
])('%s serves the location %s at %s', (service, location, host) => {
  expect(hostOf(service, `${service}.googleapis.com`, `${SHOP}/locations/${location}/things/one`)).toBe(host);
});
