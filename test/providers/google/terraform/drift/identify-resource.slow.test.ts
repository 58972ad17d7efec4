import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { IAM_TYPE } from '../../../../../src/providers/google/services/iam/terraform-grants.ts';
import { ARGUMENTS, argumentsOf } from '../../../../../src/providers/google/terraform/argument-table.ts';
import { readTerraformState } from '../../../../../src/providers/google/terraform/convert/translate-state.ts';
import { googleClaims } from '../../../../../src/providers/google/terraform/drift/owned-by-state.ts';
import { googleRecords } from '../../../../../src/providers/google/terraform/drift/state-records.ts';
import { collectionsOf } from '../../../../../src/providers/google/terraform/explain/api-counterparts.ts';
import { claimsOf } from '../../../../../src/verbs/drift/terraform/claims.ts';
import { TerraformClaims } from '../../../../../src/verbs/drift/terraform.ts';
import { sensitive } from '../../../../support/scenes/terraform-shop.ts';
import { stateOf, stored } from '../../../../support/scenes/terraform-states.ts';

const PERIMETER = 'accessPolicies/1/servicePerimeters/data';
/** The arguments that take no plain name. */
const TEXTS: Readonly<Record<string, string>> = {
  project: 'acme-shop',
  host_project: 'acme-host',
  location: 'europe-west1',
  region: 'europe-west1',
  zone: 'europe-west1-b',
  org_id: '1',
  folder: 'folders/2',
  parent: 'organizations/1',
  billing_account: '012345-6789AB-CDEF01',
  role: 'roles/viewer',
  member: 'user:ann@acme.example',
  user_by_email: 'ann@acme.example',
  resource: 'projects/3',
  service: 'servicenetworking.googleapis.com',
  processor: 'projects/acme-shop/locations/eu/processors/p',
  perimeter: PERIMETER,
  perimeter_name: PERIMETER,
  egress_policy_name: PERIMETER,
  ingress_policy_name: PERIMETER,
  deletion_policy: 'DELETE',
};
const MORE: Readonly<Record<string, JsonObject>> = {
  compute_project_metadata: { metadata: { team: 'shop' } },
  secret_manager_regional_secret_version: { secret: 'projects/acme-shop/locations/europe-west1/secrets/key' },
  service_networking_connection: { project: 'acme-shop', reserved_peering_ranges: ['range'] },
};

function sampleOf(type: string): JsonObject {
  const texts = argumentsOf(type).flatMap(({ name, type }) =>
    type === 'text' ? [[name, TEXTS[name] ?? 'sample']] : [],
  );
  const id = collectionsOf(type)[0]
    ?.collection.pattern.replace('projects/*', 'projects/acme-shop')
    .replace(/\*+/g, 'sample');
  return { ...Object.fromEntries(texts), id: id ?? 'sample', ...MORE[type] };
}

function outcomeOf(type: string, values: JsonObject, marked: readonly string[] = []) {
  const { document } = readTerraformState(stateOf([stored(`${type}.x`, values, sensitive(...marked))]), 'state');
  const state = claimsOf({ name: 'state', isLocked: false, document }, googleRecords(document), googleCatalogue);
  const { compared } = new TerraformClaims([state], new Map([['google', googleCatalogue]]));
  const isRead = compared.some(({ owned }) =>
    googleCatalogue.declarationOf(owned.resourceType, owned.urn, owned.lastDesired),
  );
  return { ...googleClaims(document), isRead };
}

test('each identified type is read: with any values, with sensitive ones, and by its id alone', {
  timeout: 300_000,
}, () => {
  const unread: string[] = [];
  let identified = 0;
  for (const type of ARGUMENTS.keys()) {
    const values = sampleOf(type);
    const plain = outcomeOf(type, values);
    // A grant is identified by the resource that it is on.
    if (IAM_TYPE.test(type) ? !plain.isRead : plain.unidentified.length > 0) continue;
    identified += 1;
    const byId = outcomeOf(type, { id: values['id'] ?? null });
    if (!plain.isRead) unread.push(type);
    else if (!outcomeOf(type, values, Object.keys(values)).isRead) unread.push(`${type}, sensitive`);
    else if (byId.owned.length > 0 && !byId.isRead) unread.push(`${type}, by id`);
  }
  expect(unread).toEqual([]);
  expect(identified).toBeGreaterThan(850);
});
