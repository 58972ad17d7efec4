import type { JsonObject } from '../../json.ts';
import { ClientFailure, exhausted, invalidField } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import { type Call, type Command, folderOf } from '../resources/command.ts';
import { type Service, type Setting, serviceCommands } from './define.ts';
import { existing, secondsIn } from './flag-values.ts';

const HOUR = 3600;
const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];

export const LOG_GROUP: Service = {
  words: 'logging group',
  noun: 'Log group',
  idPrefix: 'e23',
  statuses: ['ACTIVE'],
  hasGrants: true,
  settings: {
    'retention-period': { type: 'string', path: 'retention_period', value: retention },
    'data-stream': { type: 'string', path: 'data_stream' },
  },
  defaults: { retention_period: `${72 * HOUR}s` },
  created({ world }, { row, folderId }) {
    if (String(row['name']).length === 2) throw invalidField('name', 'Field does not match the pattern');
    row['cloud_id'] = world.state.folders[folderId]?.cloudId;
  },
};

function retention(text: string): string {
  const seconds = secondsIn(text);
  if (seconds < HOUR) throw invalidField('retention_period', 'Value must be at least 1h');
  if (seconds > 31 * 24 * HOUR) throw exhausted('Quota limit logging.retentionDays.count exceeded');
  return `${seconds}s`;
}

export function levelOf(text: string): string {
  if (!LEVELS.includes(text)) throw new ClientFailure(`unknown log level "${text}"`);
  return text.toUpperCase();
}

/** The flags of the log options of a function, a container or an API gateway. */
export const LOG_FLAGS: Readonly<Record<string, Setting>> = {
  'no-logging': { type: 'bool', path: 'log_options.disabled' },
  'log-group-id': {
    type: 'string',
    path: 'log_options.log_group_id',
    value: (id, call) => existing(LOG_GROUP, id, call),
  },
  'log-folder-id': { type: 'string', path: 'log_options.folder_id' },
  'min-log-level': { type: 'string', path: 'log_options.min_level', value: levelOf },
};

/** After those flags have been applied: one destination stays, by default the own folder. */
export function logOptions({ log_group_id, folder_id, ...rest }: JsonObject = {}, call: Call): JsonObject {
  const { flags } = call;
  if (flags.has('log-group-id') && flags.has('log-folder-id'))
    throw new ClientFailure('only one of --log-group-id and --log-folder-id can be specified');
  const isInGroup = log_group_id !== undefined && !flags.has('log-folder-id');
  return message({ ...rest, ...(isInGroup ? { log_group_id } : { folder_id: folder_id ?? folderOf(call) }) });
}

export const loggingCommands: readonly Command[] = serviceCommands(LOG_GROUP);
