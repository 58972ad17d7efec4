// The policies of Kubernetes clusters and node groups. Each is compared whole: a member that is left out has its default.

import * as z from 'zod/mini';
import { secondsIn } from '../../../core/text/durations.ts';
import { type JsonObject, mapAt, objectOf, textAt, type Value, type ValueObject } from '../../../core/values/value.ts';
import {
  accepted,
  booleanField,
  choiceField,
  type InputPath,
  listField,
  numberField,
  objectField,
  type Reading,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import type { Field, Words } from '../kind-types.ts';
import { properties } from '../yc/flag-values.ts';
import { bool, int, listOf, seconds, word } from '../yc/response-schemas.ts';
import { objectsAt } from './fields.ts';
import { quoted } from './formats.ts';
import { clearedTo } from './if-removed.ts';
import {
  DESTINATIONS,
  destinationRow,
  liveDestination,
  whileOff,
  withOneDestination,
  withOwnFolder,
} from './log-options.ts';
import { clockField, clockRow, clockText } from './times.ts';

const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const DURATION = /^(?=.)(\d{1,2}h)?(\d{1,4}m)?(0s)?$/;

/** NaN for anything but a version. */
export function minorOf(version: Value): number {
  return Number(/^1\.(\d+)$/.exec(String(version))?.[1]);
}

/** The minutes in a duration; NaN for any other string. */
function minutesIn(duration: string): number {
  return DURATION.test(duration) ? secondsIn(duration) / 60 : Number.NaN;
}

function durationText(minutes: number): string {
  return `${Math.floor(minutes / 60)}h${minutes % 60 === 0 ? '' : `${minutes % 60}m`}`;
}

const WINDOW = objectField('maintenance_window', [
  choiceField('day', DAYS, { holdsUpChecks: true, normalize: (day) => day.toLowerCase() }),
  clockField('start_time', { required: true, holdsUpChecks: true }),
  textField('duration', {
    required: true,
    holdsUpChecks: true,
    normalize: (text) => (DURATION.test(text) ? durationText(minutesIn(text)) : text),
    rule: (text) =>
      minutesIn(text) >= 60 && minutesIn(text) <= 24 * 60
        ? null
        : `${quoted(text)} is not a duration from 1h to 24h, such as 4h30m.`,
  }),
]);

const dayOf = (window: Value) => textAt(objectOf(window), 'day');

function byDay<T extends Value>(windows: readonly T[]): readonly T[] {
  return windows.toSorted((a, b) => DAYS.indexOf(dayOf(a)) - DAYS.indexOf(dayOf(b)));
}

function readWindows(windows: readonly Value[], path: InputPath): Reading {
  const days = windows.map(dayOf);
  const wrong = days.findIndex((day, index) => days.indexOf(day) < index || (day === '' && days.length > 1));
  const detail = 'Write one window without "day" for every day, or at most one window for each day.';
  return wrong < 0 ? accepted(byDay(windows)) : rejected([...path, String(wrong)], detail);
}

/** The cloud turns each of `switches` on by default. Without a window, it may act at any time. */
export function maintenancePolicy(...switches: readonly string[]): Field {
  const usual = { ...Object.fromEntries(switches.map((key) => [key, true])), maintenance_window: [] };
  const members = [...switches.map((key) => booleanField(key)), listField(WINDOW, { min: 0, max: 7 }, readWindows)];
  return {
    input: objectField('maintenance_policy', members, (given) => accepted({ ...usual, ...given })),
    change: 'in place',
    onlyIfSet: true,
    usual,
    isOnUnlessSet: true,
    flag: (_, values) => {
      const policy = objectOf(values['maintenance_policy']);
      const flags = switches.map((key) => `--${key.replace('_', '-')}${policy[key] === true ? '' : '=false'}`);
      return [...flags, ...windowFlags(objectsAt(policy, 'maintenance_window'))];
    },
    ifRemoved: clearedTo(usual),
  };
}

function windowFlags(windows: readonly JsonObject[]): Words {
  if (windows.length === 0) return ['--anytime-maintenance-window'];
  return windows.flatMap(({ day, start_time: start, duration }) => [
    day === undefined ? '--daily-maintenance-window' : '--weekly-maintenance-window',
    properties({ days: day, start, duration }),
  ]);
}

const zero = z._default(int, 0);
const span = { start_time: z.optional(clockRow), duration: seconds };

export const masterMaintenanceRow = z.object({
  auto_upgrade: bool,
  maintenance_window: z.optional(
    z.object({
      daily_maintenance_window: z.optional(z.object(span)),
      weekly_maintenance_window: z.optional(
        z.object({ days_of_week: listOf(z.object({ days: listOf(word), ...span })) }),
      ),
    }),
  ),
});
export const nodeMaintenanceRow = z.extend(masterMaintenanceRow, { auto_repair: bool });

/** The cloud may show several days in one window. A step has a window for each. */
export function liveMaintenance(row: z.infer<typeof masterMaintenanceRow> | undefined): JsonObject {
  if (row === undefined) return {};
  const { maintenance_window: window, ...switches } = row;
  const spanOf = ({ start_time: start, duration }: z.infer<z.ZodMiniObject<typeof span>>) => ({
    start_time: clockText(start),
    duration: durationText(duration / 60),
  });
  const daily = window?.daily_maintenance_window;
  const weekly = (window?.weekly_maintenance_window?.days_of_week ?? []).flatMap((one) =>
    one.days.map((day) => ({ day: day.toLowerCase(), ...spanOf(one) })),
  );
  return { maintenance_policy: { ...switches, maintenance_window: daily ? [spanOf(daily)] : byDay(weekly) } };
}

const USUAL_DEPLOY = { max_expansion: 3, max_unavailable: 0 };

export const DEPLOY_POLICY: Field = {
  input: objectField(
    'deploy_policy',
    Object.keys(USUAL_DEPLOY).map((key) => numberField(key, { min: 0, max: 100 })),
    (given, path) => {
      const policy = { ...USUAL_DEPLOY, ...given };
      const detail = 'No node could be replaced: "max_expansion" or "max_unavailable" must be above 0.';
      return Object.values(policy).every((count) => count === 0) ? rejected(path, detail) : accepted(policy);
    },
  ),
  change: 'in place',
  onlyIfSet: true,
  usual: USUAL_DEPLOY,
  // yc takes these two only together.
  flag: (_, values) => {
    const { max_expansion: expansion, max_unavailable: unavailable } = mapAt(values, 'deploy_policy');
    return ['--max-expansion', String(expansion), '--max-unavailable', String(unavailable)];
  },
  ifRemoved: clearedTo(USUAL_DEPLOY),
};

export const deployPolicyRow = z.object({ max_expansion: zero, max_unavailable: zero });

export const CONTAINER_RUNTIME: Field = {
  input: choiceField('container_runtime', ['containerd', 'docker']),
  change: 'in place',
  onlyIfSet: true,
  usual: 'containerd',
  flag: '--container-runtime',
  ifRemoved: clearedTo('containerd'),
};

const LOGS = ['audit_enabled', 'cluster_autoscaler_enabled', 'events_enabled', 'kube_apiserver_enabled'] as const;
const NO_LOGGING = { enabled: false };

function readLogging({ enabled = true, ...given }: ValueObject, path: InputPath): Reading {
  const others = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== false));
  if (enabled === true) return withOneDestination({ enabled, ...others }, path);
  const [other] = Object.keys(others);
  return other === undefined ? accepted(NO_LOGGING) : whileOff(path, other, '"enabled" is false');
}

/** Every property is sent, because it is not known whether an update keeps the others. */
function loggingFlags(values: JsonObject, ownFolderId?: string): Words {
  const logging = objectOf(values['master_logging']);
  const switches = ['enabled', ...LOGS].map((key) => [key.replaceAll('_', '-'), logging[key] === true]);
  const destination =
    'log_group_id' in logging
      ? { 'log-group-id': logging['log_group_id'] }
      : { 'folder-id': logging['folder_id'] ?? ownFolderId };
  return ['--master-logging', properties({ ...Object.fromEntries(switches), ...destination })];
}

export const MASTER_LOGGING: Field = {
  input: objectField(
    'master_logging',
    [booleanField('enabled'), ...DESTINATIONS, ...LOGS.map((key) => booleanField(key))],
    readLogging,
  ),
  change: 'in place',
  onlyIfSet: true,
  usual: NO_LOGGING,
  asDeclared: withOwnFolder,
  flag: (_, desired) => loggingFlags(desired),
  updateFlag: (_, changed, { folderId }) => loggingFlags(changed, folderId),
  ifRemoved: clearedTo(NO_LOGGING, { why: 'protection', isRisky: (live) => objectOf(live)['audit_enabled'] === true }),
};

export const masterLoggingRow = z.object({
  enabled: bool,
  ...destinationRow,
  audit_enabled: bool,
  cluster_autoscaler_enabled: bool,
  events_enabled: bool,
  kube_apiserver_enabled: bool,
});

export function liveMasterLogging(row: z.infer<typeof masterLoggingRow> | undefined, ownFolderId: string): JsonObject {
  if (row?.enabled !== true) return NO_LOGGING;
  const logs = LOGS.filter((key) => row[key]).map((key) => [key, true]);
  return { enabled: true, ...liveDestination(row, ownFolderId), ...Object.fromEntries(logs) };
}
