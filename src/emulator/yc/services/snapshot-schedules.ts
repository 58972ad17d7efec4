import { isObject, type JsonObject, nonEmpty, objectAt } from '../../json.ts';
import { invalidField, notFound, RpcFailure } from '../cli/failures.ts';
import { Flags } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import { diskCommands } from '../resources/disk.ts';
import { partOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import { edit, limited, type Service, serviceCommands, targetIn } from './define.ts';
import { duration, existing } from './flag-values.ts';

const SHORTHANDS: Readonly<Record<string, string>> = {
  '@hourly': '0 * ? * *',
  '@daily': '0 0 ? * *',
  '@midnight': '0 0 ? * *',
  '@weekly': '0 0 * * SUN',
  '@monthly': '0 0 1 * *',
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
};

const SCHEDULE: Service = {
  words: 'compute snapshot-schedule',
  noun: 'Snapshot schedule',
  idPrefix: 'fd8',
  statuses: ['ACTIVE', 'CREATING', 'UPDATING'],
  hasAddLabels: true,
  settings: {
    expression: { type: 'string', path: 'schedule_policy.expression', value: expression },
    'start-at': { type: 'string', path: 'schedule_policy.start_at' },
    'snapshot-count': { type: 'int', path: 'snapshot_count' },
    'retention-period': duration('retention_period'),
    'snapshot-description': { type: 'string', path: 'snapshot_spec.description' },
    'snapshot-labels': {
      type: 'map',
      path: 'snapshot_spec.labels',
      value: (_, { flags }) => nonEmpty(flags.map('snapshot-labels') ?? {}),
    },
  },
  defaults: { snapshot_spec: {} },
  check(row, before, call) {
    if (!objectAt(row, 'schedule_policy')?.['expression']) throw invalidField('schedule_policy', 'Field is required');
    keepOneRetention(row, before, call);
    if (call.world.knobs.services?.mergesLabels)
      setSnapshotLabels(row, { ...snapshotLabels(before), ...snapshotLabels(row) });
  },
};

function expression(text: string, { world }: Call): string {
  const long = SHORTHANDS[text] ?? text;
  if (long.split(' ').length !== 5) throw invalidField('schedule_policy.expression', 'Invalid cron expression');
  return world.knobs.services?.rewritesCron ? long.replaceAll('?', '*').toUpperCase() : text;
}

function keepOneRetention(row: Row, before: Row, { flags, world }: Call): void {
  const [byCount, byPeriod] = [flags.has('snapshot-count'), flags.has('retention-period')];
  if (byCount && byPeriod) throw invalidField('retention_policy', 'Only one field can be specified');
  if (byCount) delete row['retention_period'];
  if (byPeriod) delete row['snapshot_count'];
  if (row['snapshot_count'] !== '0' && row['retention_period'] !== '0s') return;
  const { snapshot_count, retention_period }: Row = world.knobs.services?.keepsRetention ? before : {};
  Object.assign(row, { snapshot_count, retention_period });
}

function snapshotLabels(row: Row): JsonObject {
  return objectAt(objectAt(row, 'snapshot_spec') ?? {}, 'labels') ?? {};
}

function setSnapshotLabels(row: Row, labels: JsonObject): void {
  row['snapshot_spec'] = message({ ...objectAt(row, 'snapshot_spec'), labels: nonEmpty(labels) });
}

function addSnapshotLabels({ flags }: Call, { row }: Stored): void {
  setSnapshotLabels(row, { ...snapshotLabels(row), ...flags.map('labels') });
}

function removeSnapshotLabels({ flags }: Call, { row }: Stored): void {
  const kept = Object.entries(snapshotLabels(row)).filter(([key]) => !flags.list('labels').includes(key));
  setSnapshotLabels(row, Object.fromEntries(kept));
}

function addDisks(call: Call, schedule: Stored): void {
  const disks = partOf(schedule, 'disks');
  const ids = call.flags.list('disk-id').map((id) => existing('disk', id, call));
  const twice = disks.find((disk) => ids.includes(String(disk['id'])));
  if (twice !== undefined) throw new RpcFailure('AlreadyExists', `Disk ${twice['id']} is in the schedule`);
  disks.push(...ids.map((id) => ({ id })));
}

function removeDisks({ flags }: Call, schedule: Stored): void {
  const [disks, ids] = [partOf(schedule, 'disks'), flags.list('disk-id')];
  const absent = ids.find((id) => !disks.some((disk) => disk['id'] === id));
  if (absent !== undefined) throw notFound(`Disk ${absent} not found`);
  schedule.parts['disks'] = disks.filter((disk) => !ids.includes(String(disk['id'])));
}

function wholeDisk({ id }: Row, call: Call): Row {
  const get = diskCommands.find(({ words }) => words.endsWith(' get'));
  const { output } = get?.run({ ...call, flags: new Flags(), operands: [String(id)] }) ?? {};
  return isObject(output) ? output : { id };
}

function listCommand(part: string, view: (row: Row, call: Call) => Row = (row) => row): Command {
  return {
    words: `${SCHEDULE.words} list-${part}`,
    flags: { ...TARGET, limit: 'int' },
    columns: ['id', 'name'],
    run: (call) => ({
      output: limited(call, targetIn(SCHEDULE, call).parts[part] ?? []).map((row) => view(row, call)),
    }),
  };
}

/** No time passes in the fake, so a schedule has only the snapshots that a test has put into the state. */
export const snapshotScheduleCommands: readonly Command[] = [
  ...serviceCommands(SCHEDULE).map((one) =>
    one.words.endsWith(' update') ? { ...one, required: ['expression'] } : one,
  ),
  edit(SCHEDULE, 'add-snapshot-labels', { labels: 'map' }, addSnapshotLabels),
  edit(SCHEDULE, 'remove-snapshot-labels', { labels: 'list' }, removeSnapshotLabels),
  edit(SCHEDULE, 'add-disks', { 'disk-id': 'list' }, addDisks),
  edit(SCHEDULE, 'remove-disks', { 'disk-id': 'list' }, removeDisks),
  edit(SCHEDULE, 'disable', {}, (_, { row }) => {
    row['status'] = 'INACTIVE';
  }),
  edit(SCHEDULE, 'enable', {}, (_, { row }) => {
    delete row['status'];
  }),
  listCommand('disks', wholeDisk),
  listCommand('snapshots'),
];
