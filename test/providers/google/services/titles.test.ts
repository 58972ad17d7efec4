import { expect, it } from 'vitest';
import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';

it.each([
  ['sqladmin.instances', 'Cloud SQL instance'],
  ['run.services', 'Cloud Run service'],
  ['dns.managedZones', 'Cloud DNS zone'],
  ['secretmanager.secrets', 'Secret Manager secret'],
  ['cloudresourcemanager.folders', undefined],
  ['ids.endpoints', 'ids endpoint'],
])('calls %s "%s"', (kind, title) => {
  expect(googleCatalogue.findAction(`google.${kind}.ensure`, null)?.words?.title).toBe(title);
});
