import { expect, test } from 'vitest';
import { explainType } from '../../../../src/providers/kit/terraform/explain-types.ts';
import { yandexDictionary } from '../../../../src/providers/yandex/terraform/explain.ts';
import { TYPES } from '../../../../src/providers/yandex/terraform/types.ts';

const wordsOf = (subject: string) => explainType(yandexDictionary, subject);

test.each([
  ['yandex_mdb_postgresql_cluster', 'yandex.postgresql.cluster.ensure', {}],
  ['yandex_function_iam_binding', 'yandex.iam.grant.ensure', {}],
  ['yandex_iam_service_account_static_access_key', 'yandex.iam.access_key.ensure', {}],
])('%s is %s', (type, action, input) => {
  const words = wordsOf(type);
  expect([words.actions, words.input]).toEqual([[action], input]);
});

test.each([
  ['yandex_vpc_subnet.v4_cidr_blocks', 'input.ipv4_cidr'],
  ['yandex_vpc_subnet.network_id', 'input.network_dependency input.network_id'],
  ['yandex_vpc_subnet.folder_id', 'settings.folder_id'],
  ['yandex_vpc_subnet.dhcp_options', 'input.dhcp_options'],
  ['yandex_vpc_security_group_rule.from_port', 'input.rules.from_port'],
  ['yandex_compute_instance.resources.memory', 'input.memory_gib'],
  ['yandex_compute_instance.allow_stopping_for_update', 'input.allow_restart'],
  ['yandex_function.package.sha_256', 'input.package_sha256'],
  ['yandex_function_trigger.function.tag', 'input.function_tag'],
  ['yandex_api_gateway.execution_timeout', 'input.execution_timeout_seconds'],
  ['yandex_storage_bucket.website', 'input.website_settings'],
  ['yandex_storage_bucket.cors_rule', 'input.cors'],
  ['yandex_kubernetes_node_group.scale_policy', 'input.auto_scale input.fixed_size'],
  ['yandex_dns_recordset.zone_id', 'input.dns_zone_dependency input.dns_zone_id'],
  ['yandex_mdb_postgresql_database.lc_type', 'input.lc_ctype'],
])('%s leads to "%s"', (subject, keys) => {
  const [own] = wordsOf(subject).arguments;
  expect([own?.name, own?.keys.toSorted().join(' ')]).toEqual([subject.replace(/^\w+\./, ''), keys]);
});

test.each([
  ['yandex_compute_instance', 'The boot disk is a step of its own'],
  ['yandex_function_iam_binding', 'one step for each member'],
  ['yandex_lockbox_secret_version', 'An import leaves it out'],
  ['yandex_lockbox_secret_version', 'resource.version_id'],
])('%s has the note "%s"', (type, note) => {
  expect(wordsOf(type).notes.join()).toContain(note);
});

test.each([
  ['yandex_container_registry', /yandex\.cloudregistry\.registry\.ensure.*cloud-registry\.artifacts\.puller/],
  ['yandex_container_registry_iam_binding', /cloud-registry\.artifacts\.puller/],
  ['yandex_storage_bucket_iam_binding', /bucket's own step, write grants: /],
])('%s has no action, and leads to %s', (type, words) => {
  const diagnostics = [expect.objectContaining({ hint: expect.stringMatching(words) })];
  expect(() => wordsOf(type)).toThrow(expect.objectContaining({ diagnostics }));
});

test('an argument is looked up only in the types that become the action', () => {
  expect(yandexDictionary.typesWith('network_id', 'yandex.vpc.subnet.ensure')).toEqual(['yandex_vpc_subnet']);
});

test('names an action for each type that the importer has a rule for', () => {
  expect([...TYPES.keys()].filter((type) => yandexDictionary.counterpartOf(type) === null)).toEqual([]);
});
