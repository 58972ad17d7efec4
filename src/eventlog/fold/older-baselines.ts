// A baseline leaves out empty values, so it can't show whether a field was empty or was never read. For the fields
// below, only the version in its row tells.

import { isAtOrBelow } from '../../core/changes/baseline.ts';
import { type Baseline, type FieldMemory, type ProviderFact, UNRECORDED } from '../../core/log/facts.ts';
import { listOf } from '../../core/values/value.ts';
import LATE_FIELDS from './late-fields.json' with { type: 'json' };

type FieldsByKind = ReadonlyMap<string, readonly string[]>;

const OF_DEPLOYMENTS = ['log_options', 'mounts', 'metadata_options', 'async_invocation_config'];

const MISSING_IN_0_4: FieldsByKind = new Map([
  ['kubernetes_cluster', ['maintenance_policy', 'master_logging']],
  ['kubernetes_node_group', ['container_runtime', 'deploy_policy', 'maintenance_policy']],
  ['network_balancer', ['health_checks']],
  ['route_table', ['labels_of_routes']],
  ['serverless_container', [...OF_DEPLOYMENTS, 'task_mode', 'scaling_policy', 'revision_description', 'working_dir']],
  ['serverless_function', [...OF_DEPLOYMENTS, 'named_service_accounts', 'tmpfs_size', 'version_description']],
  ['storage_bucket', ['public_config_read']],
]);

const MISSING_IN_0_5: FieldsByKind = new Map([['serverless_api_gateway', ['domains']]]);

/** Yandex's fields that a release did not record, and the next one did. Release 0.4.0 wrote its version as 0.3.0. */
const MISSING_BY_VERSION: ReadonlyMap<string, FieldsByKind> = new Map([
  ['0.3.0', MISSING_IN_0_4],
  ['0.5.0', MISSING_IN_0_5],
]);

/** By Google's kind, the fields that each release began to watch. scripts/tables/late-fields.mjs generates them. */
const LATE_IN_GOOGLE: ReadonlyMap<string, Readonly<Record<string, readonly string[]>>> = new Map(
  Object.entries(LATE_FIELDS),
);

const URN_STARTS = ['yandex:', ...[...LATE_IN_GOOGLE.keys()].map((kind) => `google:${kind.replace('.', ':')}:`)];

/** Whether some release left a field of this resource's kind out of its baselines. */
export function mayLackFields(urn: string): boolean {
  return URN_STARTS.some((start) => urn.startsWith(start));
}

function missingIn(version: string, { provider, resource_type: kind }: ProviderFact): readonly string[] {
  if (provider === 'yandex') return MISSING_BY_VERSION.get(version)?.get(kind) ?? [];
  const late = LATE_IN_GOOGLE.get(kind);
  const isRelease = /^[\d.]+$/.test(version);
  if (late === undefined || !isRelease) return [];
  const isLater = (release: string) => release.localeCompare(version, 'en', { numeric: true }) > 0;
  return Object.entries(late).flatMap(([release, fields]) => (isLater(release) ? fields : []));
}

/**
 * Notes in the fact's baseline which fields were never recorded: by the `version` that wrote the fact, or by the
 * `earlier` baseline that the fact carries on.
 */
export function withUnrecordedFields(fact: ProviderFact, version = '', earlier: Baseline = {}): ProviderFact {
  const { memory } = fact;
  if (memory?.baseline === undefined) return fact;
  const [unwatched, carried] = [missingIn(version, fact), takenForChanges(earlier, memory)];
  if (unwatched.length + carried.length === 0) return fact;
  const missing = [...new Set([...listOf(memory.baseline[UNRECORDED]), ...unwatched, ...carried])];
  return { ...fact, memory: { ...memory, baseline: { ...memory.baseline, [UNRECORDED]: missing } } };
}

/** Releases up to 0.9.0 took the value of an unrecorded field for somebody's change, and so did not record it either. */
function takenForChanges(earlier: Baseline, { open_changes: changes = [] }: FieldMemory): readonly string[] {
  const undeclared = changes.filter(({ mark }) => mark !== null);
  return listOf(earlier[UNRECORDED])
    .map(String)
    .filter((field) => undeclared.some(({ path }) => isAtOrBelow(path, field)));
}
