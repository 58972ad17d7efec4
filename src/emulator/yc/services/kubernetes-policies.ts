// The maintenance, deployment and logging of Kubernetes clusters and node groups.
import type { JsonObject } from '../../json.ts';
import { ClientFailure, invalid } from '../cli/failures.ts';
import type { Flags } from '../cli/flags.ts';
import { int64, message } from '../cli/output.ts';
import type { Call } from '../resources/command.ts';
import type { Setting } from './define.ts';
import { each, existing, secondsIn, within } from './flag-values.ts';
import { LOG_GROUP } from './logging.ts';

type Settings = Readonly<Record<string, Setting>>;

const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const HOUR = 3600;

export const ANYTIME = { anytime: {} };

/** `path` leads to the maintenance policy. */
export function maintenance(path: string): Settings {
  const window = `${path}.maintenance_window`;
  return {
    'auto-upgrade': { type: 'bool', path: `${path}.auto_upgrade` },
    'anytime-maintenance-window': { type: 'bool', path: window, value: () => ANYTIME },
    'daily-maintenance-window': {
      type: 'repeat',
      path: window,
      value: (_, call) => ({
        daily_maintenance_window: each(call, 'daily-maintenance-window', ['start', 'duration']).map(spanOf)[0],
      }),
    },
    'weekly-maintenance-window': {
      type: 'repeat',
      path: window,
      value: (_, call) => ({ weekly_maintenance_window: { days_of_week: weekly(call) } }),
    },
  };
}

function spanOf(window: Flags): JsonObject {
  const [, hours, minutes] = /^([01]\d|2[0-3]):([0-5]\d)$/.exec(window.text('start') ?? '') ?? [];
  if (hours === undefined) throw new ClientFailure('start must be formatted as HH:MM');
  return {
    start_time: message({ hours: Number(hours), minutes: Number(minutes) }),
    duration: `${within('duration', secondsIn(window.text('duration') ?? ''), HOUR, 24 * HOUR)}s`,
  };
}

function weekly(call: Call): readonly JsonObject[] {
  return each(call, 'weekly-maintenance-window', ['days', 'start', 'duration']).map((window) => {
    if (!window.texts('days').every((day) => DAYS.includes(day))) throw new ClientFailure('unknown day of the week');
    return { days: window.texts('days').map((day) => day.toUpperCase()), ...spanOf(window) };
  });
}

function deployPolicy({ flags }: Call): JsonObject {
  const [expansion, unavailable] = [flags.number('max-expansion'), flags.number('max-unavailable')];
  if (expansion === undefined || unavailable === undefined)
    throw new ClientFailure('--max-expansion and --max-unavailable must be used together');
  if (expansion + unavailable === 0) throw invalid('One of max_expansion and max_unavailable must be positive');
  return message({
    max_unavailable: int64(within('max_unavailable', unavailable, 0, 100)),
    max_expansion: int64(within('max_expansion', expansion, 0, 100)),
  });
}

const DEPLOY: Setting = { type: 'int', path: 'deploy_policy', value: (_, call) => deployPolicy(call) };
export const DEPLOY_POLICY: Settings = { 'max-expansion': DEPLOY, 'max-unavailable': DEPLOY };

const LOG_SWITCHES = [
  'enabled',
  'audit-enabled',
  'cluster-autoscaler-enabled',
  'events-enabled',
  'kube-apiserver-enabled',
];

export const MASTER_LOGGING: Setting = {
  type: 'string',
  path: 'master.master_logging',
  value(_, call) {
    const [given] = each(call, 'master-logging', [...LOG_SWITCHES, 'log-group-id', 'folder-id']);
    const [groupId, folderId] = [given?.text('log-group-id'), given?.text('folder-id')];
    if (groupId && folderId) throw new ClientFailure('only one of log-group-id and folder-id can be specified');
    return message({
      ...Object.fromEntries(LOG_SWITCHES.map((name) => [name.replaceAll('-', '_'), given?.bool(name)])),
      log_group_id: groupId && existing(LOG_GROUP, groupId, call),
      folder_id: folderId,
    });
  },
};
