// The telling fields of each kind, for the line of an unmanaged resource.
import { summaryOf } from '../../kit/summary.ts';
import { API_KEYS } from '../yc/undeclarable-kinds.ts';
import { isDeclarable, type Listed } from '../yc/undeclarable-reads.ts';

const MACHINE = '{cores} cores, {memory_gib} GB, {platform_id}, {preemptible:flag}';

const SUMMARIES: Readonly<Record<string, string>> = {
  address: '{address}',
  disk: '{size_gib} GB {type}',
  dns_zone: '{zone}',
  federated_credential: 'for {external_subject_id}',
  federation: '{issuer}, {disabled:flag}',
  instance: MACHINE,
  kubernetes_cluster: 'version {version}',
  kubernetes_node_group: `size {fixed_size}, ${MACHINE}`,
  postgresql_cluster: 'version {version}, {resource_preset_id}, {disk_size_gib} GB {disk_type_id}',
  snapshot_schedule: '{cron_expression}',
  subnet: '{ipv4_cidr}',
  ydb_database: 'up to {storage_size_gib} GB, {resource_preset_id}',
};

/** For all kinds that no step can declare. */
const SIZES = '{resource_preset_id}, {disk_size:gb} GB {disk_type_id}, {storage_size:gb} GB stored';

export function summaryOfListed(live: Listed): string | null {
  const lastUse = live.lastUsedAt && `last used ${live.lastUsedAt.slice(0, 10)}`;
  return [tellingFields(live), lastUse].filter(Boolean).join(', ') || null;
}

function tellingFields(live: Listed): string | null {
  // A key has no name, and uses only its account.
  if (live.kind === API_KEYS.kind) return `of the service account ${live.uses.join(', ')}`;
  const [template = '', fields] = isDeclarable(live)
    ? [SUMMARIES[live.kind], { ...live.fields, address: live.publicAddresses[0] ?? null }]
    : [SIZES, live.sizes];
  return summaryOf(`${template}, {status:state}`, { ...fields, status: live.status });
}
