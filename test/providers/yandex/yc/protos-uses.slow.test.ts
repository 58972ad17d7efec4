// Yandex's SDK says which ids a response can have. Each must be reviewed here, or be listed as no use.
import { expect, test } from 'vitest';
import { kindOf, LISTED_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { canUse } from '../../../../src/providers/yandex/define-kind.ts';
import type { KindDefinition } from '../../../../src/providers/yandex/kind-types.ts';
import { usedIdsIn } from '../../../../src/providers/yandex/uses/used-ids.ts';
import { beforeFlags } from '../../../../src/providers/yandex/yc/errors.ts';
import { messageOf } from './support/commands.ts';
import { messageNamed, type ProtoType } from './support/messages.ts';

/** The kind that an id leads to, by the end of its path. Null: no step can declare such a resource. */
const TARGETS: readonly (readonly [RegExp, string | null])[] = [
  [/(^|\.)disk_id$/, 'disk'],
  [/(^|\.)network_ids?$/, 'network'],
  [/(^|\.)subnet_ids?$/, 'subnet'],
  [/(^|\.)security_group_ids?$/, 'security_group'],
  [/^route_table_id$/, 'route_table'],
  [/^static_routes\.gateway_id$/, 'gateway'],
  [/\.dns_zone_id$/, 'dns_zone'],
  [/service_account_id$/, 'service_account'],
  [/(kms_key\.key|kms_provider\.key|kms_key|kms_master_key|disk_encryption_key)_id$/, 'kms_key'],
  [/(^|\.)secrets\.id$/, 'lockbox_secret'],
  [/(^|\.)secrets\.version_id$/, 'lockbox_version'],
  [/(log_options|master_logging|rule\.logging)\.log_group_id$/, 'logging_group'],
  [/^cluster_id$/, 'kubernetes_cluster'],
  [/\.target_group_id$/, 'target_group'],
  [/\.certificate_id$/, 'certificate'],
  [/\.bucket_id$/, 'storage_bucket'],
  [/\.function_id$/, 'serverless_function'],
  [/\.container_id$/, 'serverless_container'],
  [/broadcast\.gateway_id$/, 'serverless_api_gateway'],
  // A folder is deleted only if it is empty, and its default log group is among its contents.
  [/(log_options|master_logging)\.folder_id$/, null],
  // The groups of the former logging service, and a trigger's filter of log entries.
  [/^(rule\.cloud_logs\.)?log_group_id$|^rule\.logging\.resource_id$/, null],
  [/kms_key\.version_id$/, null],
  [/^monitoring_config\.alerts\./, null],
  [/(filesystem|gpu_cluster|placement_group|host_group|host|reserved_instance_pool)_ids?$/, null],
  [/cloudbackup\.(initial_policy_ids|instance_registration_id)$/, null],
  [/^rule\..*\.(queue|workflow|registry|device|broker|billing_account|budget)_id$/, null],
];

function idPaths(type: ProtoType, path = ''): readonly string[] {
  if ('of' in type) return idPaths(type.of, path);
  if (type.is !== 'message') return type.is === 'string' && /(^|[._])ids?$/.test(path) ? [path] : [];
  return [...type.fields()].flatMap(([key, inner]) => idPaths(inner, [path || [], type.nameOf(key)].flat().join('.')));
}

function idPathsOf({ command, details }: KindDefinition): readonly string[] {
  // A gateway's specification is the user's own document.
  // A schedule's details are whole disks, whose own uses are not the schedule's.
  const lists =
    details === undefined || details.isSingle || details.read([], '')?.uses ? [] : [beforeFlags(details.words(''))];
  return [[...command, 'get'], ...lists].flatMap((words) => idPaths(messageNamed(messageOf(words.join(' ')))));
}

function countsAsUse(kind: string, path: string): boolean {
  const row = path.split('.').reduceRight<unknown>((inner, key) => ({ [key]: inner }), 'abc');
  return usedIdsIn(kindOf(kind).uses, row).includes('abc');
}

function isSearched(user: KindDefinition, used: KindDefinition): boolean {
  return canUse(user, used) || user.uses.further?.includes(used.kind) || user.kind in (used.uses.logWriters ?? {});
}

const IDS = LISTED_KINDS.flatMap((kind) => idPathsOf(kind).map((path) => ({ kind, path })));

test('each id that counts as a use leads to a known kind, whose delete searches that user', () => {
  const uses = IDS.filter(({ kind, path }) => countsAsUse(kind.kind, path));
  const faults = uses.flatMap(({ kind, path }) => {
    const [, target] = TARGETS.find(([pattern]) => pattern.test(path)) ?? [];
    if (target === undefined) return `${kind.kind} ${path} is not reviewed`;
    return target === null || isSearched(kind, kindOf(target)) ? [] : `${kind.kind} ${path} is not searched`;
  });
  expect(faults).toEqual([]);
  expect(uses.length).toBeGreaterThan(150);
});

test('only `uses.noUse`, a place or a catalogue makes an id no use', () => {
  const unlisted = IDS.filter(({ kind, path }) => !countsAsUse(kind.kind, path) && !kind.uses.noUse?.[path]);
  const keys = unlisted.map(({ path }) => path.replace(/.*\./, '**.'));
  expect([...new Set(keys)].sort()).toMatchInlineSnapshot(`
    [
      "**.disk_type_id",
      "**.min_resource_preset_id",
      "**.platform_id",
      "**.product_id",
      "**.region_id",
      "**.resource_preset_id",
      "**.storage_type_id",
      "**.zone_id",
      "cloud_id",
      "folder_id",
      "id",
      "location_id",
      "platform_id",
      "product_ids",
      "region_id",
      "resource_preset_id",
      "type_id",
      "zone_id",
    ]
  `);
});

test('each path of `uses.noUse` is an id of the SDK', () => {
  const rows = LISTED_KINDS.flatMap(({ kind, uses: { noUse = {} } }) =>
    Object.keys(noUse).map((path) => `${kind} ${path}`),
  );
  const known = IDS.map(({ kind, path }) => `${kind.kind} ${path}`);
  expect(rows.filter((row) => !known.includes(row))).toEqual([]);
});
