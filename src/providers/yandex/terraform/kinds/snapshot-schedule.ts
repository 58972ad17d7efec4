import { listOf } from '../../../../core/values/value.ts';
import { blockOf, inSeconds, lacks, named, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_compute_snapshot_schedule',
  row: (schedule) => ({
    schedule_policy: blockOf(schedule['schedule_policy']),
    snapshot_spec: blockOf(schedule['snapshot_spec']),
    retention_period: inSeconds(schedule['retention_period']),
  }),
  details: (schedule) => listOf(schedule['disk_ids']).map((id) => ({ id })),
  undeclarable: ['schedule_policy.0.start_at'],
  usual: { 'schedule_policy.0.start_at': '1970-01-01T00:00:00Z' },
  converted: {
    ...named('snapshot_count'),
    disabled: 'status',
    retention_period_hours: 'retention_period',
    snapshot_description: 'snapshot_spec.0.description',
    snapshot_labels: 'snapshot_spec.0.labels',
  },
  unsure: (values) => [lacks(values, 'disk_ids') && 'disks'],
};
