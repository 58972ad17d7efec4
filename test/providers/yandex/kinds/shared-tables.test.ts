// A new kind fails here until it is in the table that a test names, or in the test's own list.
import { expect, test } from 'vitest';
import { ALL_KINDS, actionName, actionNamed, LISTED_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { liveOf } from '../../../../src/providers/yandex/define-kind.ts';
import { UNDECLARABLE_USERS } from '../../../../src/providers/yandex/deletion/undeclarable-users.ts';
import { usageAmong } from '../../../../src/providers/yandex/uses/unmanaged-usage.ts';
import { OTHER_KINDS } from '../../../../src/providers/yandex/yc/undeclarable-kinds.ts';

const names = (text: string) => text.trim().split(/\s+/).sort();
const LISTED = LISTED_KINDS.map(({ kind }) => kind).sort();

test('UNDECLARABLE_USERS has each kind whose delete must search for users that no step can declare', () => {
  expect(LISTED.filter((kind) => !(kind in UNDECLARABLE_USERS))).toEqual(
    names(`
      address disk federation gateway instance kubernetes_cluster kubernetes_node_group lockbox_secret network
      network_balancer postgresql_cluster registry resourcemanager_folder route_table security_group
      serverless_api_gateway serverless_container serverless_function serverless_trigger snapshot_schedule subnet
      target_group ydb_database`),
  );
});

test('a user that has become a kind leaves UNDECLARABLE_USERS', () => {
  const users = Object.values(UNDECLARABLE_USERS).flat();
  expect(users.filter((user) => !OTHER_KINDS.some(({ kind }) => kind === user))).toEqual([]);
});

test('orphans calls only these kinds unused: one that people or programs use belongs in ENTRY_POINTS', () => {
  const row = { id: 'one', folder_id: 'folder', name: 'one', labels: {} };
  expect(LISTED.filter((kind) => usageAmong([])(liveOf(kind, row, {})).canBeUsed)).toEqual(
    names(`
      address certificate disk dns_zone federation gateway kms_key lockbox_secret logging_group network registry
      resourcemanager_folder route_table security_group service_account storage_bucket subnet target_group`),
  );
});

test("PRODUCTS has each service, unless the service's nouns name their product", () => {
  const titled = ALL_KINDS.filter((kind) => actionNamed(actionName(kind, 'ensure')).spec.words?.title !== undefined);
  const services = new Set(ALL_KINDS.map(({ service }) => service));
  expect([...services].filter((service) => !titled.some((kind) => kind.service === service)).sort()).toEqual(
    names('cloudregistry dns kms kubernetes loadbalancer resourcemanager ydb'),
  );
});
