import { expect, test } from 'vitest';
import type { UnmanagedEntry } from '../../../../../src/core/documents/authors-and-unmanaged.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { SEARCHED_KINDS } from '../../../../../src/providers/google/services/cloudasset/cloudasset.ts';
import { ARGUMENTS } from '../../../../../src/providers/google/terraform/argument-table.ts';
import { importTargetOf } from '../../../../../src/providers/google/terraform/drift/import-block-ids.ts';

const P = 'projects/p';
type Variant = UnmanagedEntry['variant'];
const targetOf = (kind: string, name: string, variant?: Variant) =>
  importTargetOf({ urn: `google:${name}`, kind, name, home: P, variant });

test.each<[string, string, string, Variant?]>([
  ['compute_address', 'compute.addresses', `${P}/regions/r/addresses/a`],
  ['compute_global_address', 'compute.addresses', `${P}/global/addresses/a`],
  ['compute_instance', 'compute.instances', `${P}/zones/z/instances/a`],
  ['cloud_run_v2_service', 'run.services', `${P}/locations/r/services/a`],
  ['logging_folder_sink', 'logging.sinks', 'folders/1/sinks/a'],
  ['compute_ssl_certificate', 'compute.sslCertificates', `${P}/global/sslCertificates/a`, { type: 'SELF_MANAGED' }],
  ['compute_managed_ssl_certificate', 'compute.sslCertificates', `${P}/global/sslCertificates/a`, { type: 'MANAGED' }],
  ['cloudfunctions_function', 'cloudfunctions.functions', `${P}/locations/r/functions/a`, { environment: 'GEN_1' }],
  ['cloudfunctions2_function', 'cloudfunctions.functions', `${P}/locations/r/functions/a`, { environment: 'GEN_2' }],
])('%s is imported by its name', (type, kind, name, variant = undefined) => {
  expect(targetOf(kind, name, variant)).toEqual({ type: `google_${type}`, id: name });
});

test.each<[string, string, string, Variant]>([
  ['storage.buckets', 'b/files', 'p/files', {}],
  ['sqladmin.instances.users', `${P}/instances/db/users/app`, 'p/db/app', { name: 'app', host: '' }],
  ['sqladmin.instances.users', `${P}/instances/db/users/app@%`, 'p/db/%/app', { name: 'app', host: '%' }],
  [
    'compute.firewallPolicies.rules',
    `${P}/regions/r/firewallPolicies/f/rules/7`,
    `${P}/regions/r/firewallPolicies/f/7`,
    {},
  ],
])('%s has an id of its own for %s', (kind, name, id, variant) => {
  expect(targetOf(kind, name, variant)?.id).toBe(id);
});

test.each([
  ['has no importer', 'iam.serviceAccounts.keys', `${P}/serviceAccounts/a/keys/1`],
  ['fits two types', 'appengine.apps.services.versions', 'apps/p/services/s/versions/1'],
  ['was not read, and has its type in a field', 'compute.sslCertificates', `${P}/global/sslCertificates/a`],
])('a resource that %s has no target', (_, kind, name) => {
  expect(targetOf(kind, name)).toBeNull();
});

test("Yandex's folder is not taken for Google's", () => {
  expect(importTargetOf({ urn: 'yandex:resource-manager:folder:a', kind: 'folder', name: 'a' })).toBeNull();
});

test("nearly all searched kinds have one of the provider's types", () => {
  const lacksType = (kind: string) =>
    GENERIC_KINDS.named(kind)
      ?.api.collections()
      .every(({ pattern }) => {
        const target = targetOf(kind, pattern.replace('locations/*', 'locations/global').replaceAll('*', 'a'), {
          name: 'a',
        });
        return target === null || !ARGUMENTS.has(target.type.replace('google_', ''));
      });
  expect(SEARCHED_KINDS.filter(lacksType)).toEqual(['secretmanager.secrets.versions']);
});
