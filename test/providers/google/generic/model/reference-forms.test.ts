import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { PROJECT as P } from '../../../../support/cloud/resources.ts';

const REGION = `${P}/locations/europe-west1`;

it.each<[JsonObject, string]>([
  [
    { group: `https://www.googleapis.com/compute/v1/${P}/zones/z/instanceGroups/a` },
    `${P}/zones/z/instanceGroupManagers/a`,
  ],
  [{ group: 'regions/r/instanceGroups/a' }, `${P}/regions/r/instanceGroupManagers/a`],
  [{ subnetwork: 'regions/r/subnetworks/a' }, `${P}/regions/r/subnetworks/a`],
  [{ subnetwork: 'apps' }, `${P}/regions/europe-west1/subnetworks/apps`],
  [{ table: 'acme-logs.shop.orders' }, `${P}/datasets/shop/tables/orders`],
  [{ table: 'acme-logs:shop.orders' }, `${P}/datasets/shop`],
  [{ view: { query: 'SELECT o.id FROM `other.shop.orders` o' } }, 'projects/other/datasets/shop/tables/orders'],
  [{ view: { query: 'SELECT 1 FROM shop.orders' } }, `${P}/datasets/shop/tables/orders`],
  [{ view: { projectId: 'other', datasetId: 'd', tableId: 't' } }, 'projects/other/datasets/d/tables/t'],
  [{ env: [{ value: '/cloudsql/acme-logs:europe-west1:main' }] }, `//sqladmin.googleapis.com/${P}/instances/main`],
  [{ masterInstanceName: 'other:main' }, 'projects/other/instances/main'],
  [{ cloudRun: { service: 'web' } }, `${REGION}/services/web`],
  [{ cloudRun: { service: 'web', region: 'us-east1' } }, `${P}/locations/us-east1/services/web`],
  [{ secretKeyRef: { secret: 'db' } }, `${P}/secrets/db`],
  [{ uri: `${P}/secrets/db/versions/latest` }, `${P}/secrets/db`],
  [{ uri: `https://run.googleapis.com/v2/${REGION}/jobs/nightly:run` }, `//run.googleapis.com/${REGION}/jobs/nightly`],
  [
    { image: 'europe-west1-docker.pkg.dev/acme-logs/apps/web:1' },
    `//artifactregistry.googleapis.com/${REGION}/repositories/apps`,
  ],
  [{ storageSource: { bucket: 'code', object: 'a/b.zip' } }, 'b/code/o/a/b.zip'],
])('%j refers to %s', (fields, name) => {
  expect(RULE_BOOK.spelledNames.in(fields, `${REGION}-b/things`)).toContain(name);
});
