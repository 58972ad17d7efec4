// The edits that restart a PostgreSQL cluster, or that can't be undone.
import type { EditEffect } from '../../kit/edit-effects.ts';
import { ACCESS_KEYS } from './postgresql-service.ts';

const consequence = "restarts the cluster's hosts, and ends their connections";
const IN_TURN = 'may restart the hosts in turn, and make another one the master';

/** Yandex's how-to calls these "additional settings", and says that their change restarts the cluster. */
const ADDITIONAL = [
  'serverless_access',
  ...ACCESS_KEYS,
  'backup_window_start',
  'backup_retain_period_days',
  'performance_diagnostics',
  'pooling_mode',
  'pool_discard',
];

/** PostgreSQL reads these settings only when its server starts. */
const READ_AT_START = [
  'autovacuum_max_workers',
  'max_active_replication_origins',
  'max_connections',
  'max_locks_per_transaction',
  'max_logical_replication_workers',
  'max_pred_locks_per_transaction',
  'max_prepared_transactions',
  'max_replication_slots',
  'max_wal_senders',
  'max_worker_processes',
  'old_snapshot_threshold',
  'pg_qualstats_max',
  'shared_buffers',
  'shared_preload_libraries',
  'track_activity_query_size',
  'track_commit_timestamp',
  'wal_level',
];

export const CLUSTER_EFFECTS: readonly EditEffect[] = [
  { sort: 'restart', fields: ['version', 'resource_preset_id', ...ADDITIONAL], consequence },
  {
    sort: 'restart',
    fields: ['postgresql_config'],
    consequence,
    holdsFor: ({ path }) => READ_AT_START.some((name) => path === `postgresql_config.${name}`),
  },
  {
    sort: 'restart',
    fields: ['disk_size_gib'],
    consequence: 'takes the hosts down while their local disks are resized',
    holdsFor: (_, { before }) => before['disk_type_id'] === 'local-ssd',
  },
  {
    sort: 'restart',
    fields: ['disk_size_gib'],
    consequence: IN_TURN,
    holdsFor: (_, { before }) => before['disk_type_id'] !== 'local-ssd',
  },
  // Yandex describes a new type and a new size as one procedure, and names no effect of the type alone.
  { sort: 'restart', fields: ['disk_type_id'], consequence: IN_TURN },
  {
    sort: 'irreversible',
    fields: ['version'],
    hint: 'Try the upgrade on a cluster that you restore from a backup.',
  },
];
