import * as z from 'zod/mini';
import { ofField } from '../../../core/changes/field-dangers.ts';
import { advice, onRealCloud } from '../../../core/command-hints.ts';
import type { Readiness } from '../../../core/steps/readiness.ts';
import {
  isJsonObject,
  type JsonObject,
  listAt,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type DangerRule, expiresAfter, protectsEach, turnsOff } from '../../kit/dangers.ts';
import { mapField, numberField, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, peerIds } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { isSameSchedule, scheduleCronRule } from '../inputs/cron.ts';
import { itemNaming, setField, sorted, without } from '../inputs/fields.ts';
import { descriptionRule } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import { labelsReader } from '../inputs/labels.ts';
import { computeName } from '../inputs/names.ts';
import type { KindDefinition, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { listArgument, pairsArgument, repeated } from '../yc/flag-values.ts';
import { base, freeText, id, int, seconds, statusOf, word } from '../yc/response-schemas.ts';
import { disk } from './disk.ts';

const COMMAND = ['compute', 'snapshot-schedule'];
const HOUR = 3600;

/** A first or lower limit. After a switch between count and period, the new one is a first limit. */
const deletesSnapshots: DangerRule = {
  kind: 'data-loss',
  needsBothSides: true,
  find: (path, before, after, sides) =>
    expiresAfter
      .find(path, before, after, sides)
      .map(() => ofField(path, `becomes ${after[0]?.value}, which deletes the older snapshots`)),
};

const diskRows = z.array(z.object({ id }));

export const snapshotSchedule: KindDefinition = defineKind({
  kind: 'snapshot_schedule',
  service: 'compute',
  noun: 'snapshot schedule',
  plural: 'snapshot schedules',
  // Its snapshots outlive it.
  data: 'none',
  roles: { read: 'auditor', prefixes: ['compute'] },
  dangers: {
    snapshot_count: deletesSnapshots,
    retention_period_hours: deletesSnapshots,
    'disks.disk_id': protectsEach,
    disabled: turnsOff,
  },
  fields: [
    DESCRIPTION,
    {
      input: textField('cron_expression', { required: true, rule: scheduleCronRule }),
      change: 'in place',
      flag: '--expression',
      isResent: true,
      asDeclared: (live, declared) => (isSameSchedule(String(live), String(declared)) ? declared : live),
    },
    // No document says what a retention of 0 does to the snapshots, so none is ever sent.
    {
      input: numberField('snapshot_count', { min: 1, max: 100_000 }),
      change: 'in place',
      flag: '--snapshot-count',
      ifRemoved: staysOpen('unsendable', ''),
    },
    {
      input: numberField('retention_period_hours', { min: 1, max: 876_000 }),
      change: 'in place',
      flag: (hours) => ['--retention-period', `${hours}h`],
      ifRemoved: staysOpen('unsendable', ''),
    },
    {
      input: setField(itemNaming('disks', 'disk', []), { min: 0, max: 1000 }),
      change: 'in place',
      isSetAfterCreate: true,
    },
    {
      input: textField('snapshot_description', { rule: descriptionRule() }),
      change: 'in place',
      flag: '--snapshot-description',
      ifRemoved: clearedTo(''),
    },
    {
      input: mapField('snapshot_labels', labelsReader({ hasWideLabels: true })),
      change: 'in place',
      flag: (_, desired) => (labelsIn(desired) === '' ? [] : ['--snapshot-labels', labelsIn(desired)]),
      updateFlag: (_, changed, { actual }) =>
        setsLabel(changed, actual) ? ['--snapshot-labels', labelsIn(changed)] : [],
      ifRemoved: clearedTo({}),
    },
  ],
  peers: { list: 'disks', input: 'disk_dependency', field: 'disk_id', kind: disk },
  effects: [{ sort: 'default', fields: ['snapshot_description', 'snapshot_labels'] }],
  naming: { rule: computeName },
  input: {
    hasWideLabels: true,
    atMostOneOf: [['snapshot_count', 'retention_period_hours']],
    defaults: () => ({ disks: [] }),
  },
  uses: { further: ['disk'], only: ['disk'] },
  health: { readiness: whyIdle },
  update: {
    commands: (update) => [...labelRemoval(update), ...updateWithDisks(update)],
    resentFlags: requiredExpression,
  },
  deletion: { holdsNothing: true },
  watching: {
    madeKinds: ['snapshot'],
    summary: '{cron_expression}',
    settings: { disabled: (row) => row['status'] === 'INACTIVE' },
  },
  makes: { list: 'compute snapshot-schedule list-snapshots', flag: '--id', idPaths: ['id'] },
  details: {
    words: (scheduleId) => [...COMMAND, 'list-disks', '--id', scheduleId],
    read: (rows) => {
      const uses = diskRows.safeParse(rows).data?.map((one) => one.id);
      return uses === undefined ? null : { uses, fields: { disks: sorted(uses.map((disk_id) => ({ disk_id }))) } };
    },
  },
  row: z.object({
    ...base,
    status: z.optional(word),
    schedule_policy: z.optional(z.object({ expression: freeText })),
    snapshot_count: z._default(int, 0),
    retention_period: z._default(seconds, 0),
    snapshot_spec: z.optional(z.object({ description: freeText, labels: base.labels })),
  }),
  live: ({ description, status, schedule_policy, snapshot_count, retention_period, snapshot_spec }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'INACTIVE', 'DELETING', 'UPDATING']),
    fields: {
      description,
      cron_expression: schedule_policy?.expression ?? '',
      snapshot_count: snapshot_count || '',
      retention_period_hours: retention_period / HOUR || '',
      snapshot_description: snapshot_spec?.description ?? '',
      snapshot_labels: snapshot_spec?.labels ?? {},
    },
  }),
});

function whyIdle({ id: scheduleId, status, fields }: Live, desired: ValueObject): Readiness | undefined {
  if (status === 'INACTIVE') {
    const enable = onRealCloud(`yc ${COMMAND.join(' ')} enable --id ${scheduleId}`);
    const hint = advice`This resumes its snapshots, and the deletion of old ones: ${enable}`;
    return { kind: 'halted', reason: 'Its status is INACTIVE, so it makes no snapshots.', hint };
  }
  // Each step has `disks`. Only the fact of a create that ended before its second write lacks them.
  if ('disks' in desired || listAt(fields, 'disks').length > 0) return undefined;
  const reason = 'An interrupted apply has created it without its disks, so it makes no snapshots.';
  return { kind: 'ailing', reason, hint: 'Apply again.' };
}

function labelsIn(values: JsonObject): string {
  return pairsArgument(Object.entries(objectOf(values['snapshot_labels'])).sort());
}

function setsLabel(changed: JsonObject, actual: JsonObject): boolean {
  const live = objectOf(actual['snapshot_labels']);
  return Object.entries(objectOf(changed['snapshot_labels'])).some(([key, value]) => live[key] !== value);
}

/** No document says that `--snapshot-labels` removes the labels that it lacks. */
function labelRemoval({ id: scheduleId, changed, actual }: Update): readonly Words[] {
  const wanted = changed['snapshot_labels'];
  if (!isJsonObject(wanted)) return [];
  const keys = without(Object.keys(objectOf(actual['snapshot_labels'])).sort(), Object.keys(wanted));
  return keys.length === 0
    ? []
    : [[...COMMAND, 'remove-snapshot-labels', '--id', scheduleId, '--labels', listArgument(keys)]];
}

/** Yandex's manual calls the flag required in each update. */
function requiredExpression(values: JsonObject, given: Words): Words {
  return given.includes('--expression') ? [] : ['--expression', textAt(values, 'cron_expression')];
}

/** Adds before it removes, so that an interrupted update saves a disk too many, and none too few. */
function updateWithDisks({ id: scheduleId, desired, actual, update }: Update): readonly Words[] {
  const [wanted, live] = [peerIds(snapshotSchedule, desired), peerIds(snapshotSchedule, actual)];
  const send = (verb: string, ids: readonly string[]) =>
    ids.length === 0 ? [] : [[...COMMAND, verb, '--id', scheduleId, ...repeated('--disk-id', ids, String)]];
  return [...update, ...send('add-disks', without(wanted, live)), ...send('remove-disks', without(live, wanted))];
}
