// The inputs for what the cloud does around a PostgreSQL cluster: access for its services, backups, maintenance,
// diagnostics and pooling.

import * as z from 'zod/mini';
import { type JsonObject, mapAt, mapMembers, objectOf } from '../../../core/values/value.ts';
import { accepted, booleanField, choiceField, numberField, objectField, rejected } from '../../kit/inputs.ts';
import { added } from '../define-kind.ts';
import type { Field } from '../kind-types.ts';
import { properties } from '../yc/flag-values.ts';
import { bool, int, word } from '../yc/response-schemas.ts';
import { switchField } from './fields.ts';
import { clearedTo, staysOpen } from './if-removed.ts';
import { clockField, clockRow, clockText } from './times.ts';

/** The services that may connect, by their inputs, each with its name in the API. */
const ACCESS = {
  datalens_access: 'data_lens',
  datatransfer_access: 'data_transfer',
  websql_access: 'web_sql',
  yandexquery_access: 'yandex_query',
} as const;

export const ACCESS_KEYS = Object.keys(ACCESS);

/** An empty map allows maintenance at any time. */
const MAINTENANCE_WINDOW = objectField(
  'maintenance_window',
  [
    choiceField('day', ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], { normalize: (day) => day.toLowerCase() }),
    numberField('hour', { min: 1, max: 24 }),
  ],
  (window, path) =>
    Object.keys(window).length === 1
      ? rejected(path, '"day" and "hour" are given together or not at all.', 'MISSING_KEY')
      : accepted(window),
);

const NO_DIAGNOSTICS = { enabled: false };
const INTERVAL = { min: 1, max: 86_400 };
const DIAGNOSTICS = objectField(
  'performance_diagnostics',
  [
    booleanField('enabled'),
    numberField('sessions_sampling_interval', INTERVAL),
    numberField('statements_sampling_interval', INTERVAL),
  ],
  (given) => accepted({ enabled: true, ...given }),
);

const FIELDS: readonly Field[] = [
  ...ACCESS_KEYS.map((key) => switchField(key, `--${key.replace('_', '-')}`)),
  {
    input: clockField('backup_window_start'),
    change: 'in place',
    flag: (time) => ['--backup-window-start', `${time}:00`],
    ifRemoved: clearedTo('22:00'),
  },
  {
    input: MAINTENANCE_WINDOW,
    change: 'in place',
    flag: (_, values) => {
      const { day, hour } = mapAt(values, 'maintenance_window');
      return ['--maintenance-window', properties({ type: day === undefined ? 'anytime' : 'weekly', day, hour })];
    },
    ifRemoved: clearedTo({}),
  },
  {
    input: DIAGNOSTICS,
    change: 'in place',
    comparesDeclaredKeys: true,
    usual: NO_DIAGNOSTICS,
    flag: (_, values) => {
      const given = Object.entries(mapAt(values, 'performance_diagnostics'));
      const named = given.map(([key, value]) => [key.replaceAll('_', '-'), value]);
      return ['--performance-diagnostics', properties(Object.fromEntries(named))];
    },
    ifRemoved: clearedTo({ ...NO_DIAGNOSTICS, sessions_sampling_interval: 60, statements_sampling_interval: 600 }),
  },
  {
    input: choiceField('pooling_mode', ['SESSION', 'TRANSACTION', 'STATEMENT'], {
      normalize: (mode) => mode.toUpperCase(),
    }),
    change: 'in place',
    usual: 'SESSION',
    isSetAfterCreate: true,
    updateFlag: '--connection-pooling-mode',
    ifRemoved: clearedTo('SESSION'),
  },
  {
    input: booleanField('pool_discard'),
    isOnUnlessSet: true,
    change: 'in place',
    isSetAfterCreate: true,
    updateFlag: (isOn) => [`--connection-pool-discard=${isOn}`],
    ifRemoved: staysOpen('unsendable', ''),
  },
];

export const SERVICE_FIELDS = FIELDS.map(added);

export const serviceConfigRow = {
  access: z.optional(
    z.object({ serverless: bool, data_lens: bool, data_transfer: bool, web_sql: bool, yandex_query: bool }),
  ),
  backup_window_start: z.optional(clockRow),
  performance_diagnostics: z.optional(
    z.object({
      enabled: bool,
      sessions_sampling_interval: z.optional(int),
      statements_sampling_interval: z.optional(int),
    }),
  ),
  pooler_config: z.optional(z.object({ pooling_mode: z.optional(word), pool_discard: z.optional(z.boolean()) })),
};

export const maintenanceWindowRow = z.optional(
  z.object({
    weekly_maintenance_window: z.optional(z.object({ day: z._default(word, ''), hour: z._default(int, 0) })),
  }),
);

export function liveService(
  config: z.infer<z.ZodMiniObject<typeof serviceConfigRow>>,
  window: z.infer<typeof maintenanceWindowRow>,
): JsonObject {
  const { access, backup_window_start: start, pooler_config: pooler } = config;
  const weekly = window?.weekly_maintenance_window;
  return {
    ...mapMembers(ACCESS, (name) => access?.[name] ?? false),
    backup_window_start: start === undefined ? '' : clockText(start),
    maintenance_window: weekly === undefined ? {} : { day: weekly.day.toLowerCase(), hour: weekly.hour },
    performance_diagnostics: objectOf(config.performance_diagnostics ?? NO_DIAGNOSTICS),
    pooling_mode: pooler?.pooling_mode ?? 'SESSION',
    // The cloud chooses by the mode if this is not set.
    pool_discard: pooler?.pool_discard ?? '',
  };
}
