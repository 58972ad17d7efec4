// Where containers, functions, API gateways and Kubernetes masters send their logs.
import * as z from 'zod/mini';
import { type JsonObject, mapAt, objectOf, omit, textAt, type ValueObject } from '../../../core/values/value.ts';
import { type DangerRules, turnsOff } from '../../kit/dangers.ts';
import {
  accepted,
  booleanField,
  choiceField,
  type InputField,
  type InputPath,
  objectField,
  type Reading,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import type { Field, Words } from '../kind-types.ts';
import { bool, word } from '../yc/response-schemas.ts';
import { idRule } from './formats.ts';

const LEVELS = ['TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL'];

export function levelField(key: string): InputField {
  return choiceField(key, LEVELS, { normalize: (level) => level.toUpperCase() });
}

/**
 * A log group, or the default group of a folder. With neither, the logs go to the default group of the resource's own
 * folder.
 */
export const DESTINATIONS = ['log_group_id', 'folder_id'].map((key) => textField(key, { rule: idRule }));

export const destinationRow = { log_group_id: z._default(word, ''), folder_id: z._default(word, '') };

export function withOneDestination(settings: ValueObject, path: InputPath): Reading {
  const detail = '"log_group_id" and "folder_id" are both given.';
  const hasBoth = DESTINATIONS.every(({ key }) => key in settings);
  return hasBoth ? rejected([...path, 'folder_id'], detail, 'INPUT_CONFLICT', 'Keep one of them.') : accepted(settings);
}

/** The cloud fills in the resource's own folder if no destination was given. */
export function liveDestination(row: { log_group_id: string; folder_id: string }, ownFolderId: string): JsonObject {
  if (row.log_group_id !== '') return { log_group_id: row.log_group_id };
  return row.folder_id === '' || row.folder_id === ownFolderId ? {} : { folder_id: row.folder_id };
}

/** A step may name its own folder, which `liveDestination` leaves out. */
export const withOwnFolder: NonNullable<Field['asDeclared']> = (live, declared, folderId) => {
  const settings = objectOf(live);
  const isOff = settings['disabled'] === true || settings['enabled'] === false;
  const isInOwnFolder = !isOff && !DESTINATIONS.some(({ key }) => key in settings);
  return isInOwnFolder && objectOf(declared)['folder_id'] === folderId ? { ...settings, folder_id: folderId } : live;
};

function readOptions(options: ValueObject, path: InputPath): Reading {
  const others = omit(options, ['disabled']);
  if (options['disabled'] !== true) return withOneDestination(others, path);
  const [other] = Object.keys(others);
  return other === undefined ? accepted(options) : whileOff(path, other, '"disabled" is true');
}

/** Refuses a setting of logs that are turned off. */
export function whileOff(path: InputPath, key: string, why: string): Reading {
  return rejected([...path, key], `"${key}" has no effect while ${why}.`, 'INPUT_CONFLICT', 'Remove one.');
}

/** It is compared whole: a member that is left out has its default. */
export const LOG_OPTIONS = {
  input: objectField('log_options', [booleanField('disabled'), ...DESTINATIONS, levelField('min_level')], readOptions),
  onlyIfSet: true,
  usual: {},
  isResetIfDropped: true,
  isSentWhole: true,
  asDeclared: withOwnFolder,
} as const satisfies Partial<Field>;

export const LOG_DANGERS: DangerRules = { 'log_options.disabled': turnsOff };

export const logOptionsRow = z.optional(
  z.object({ disabled: bool, ...destinationRow, min_level: z._default(word, '') }),
);

export function liveLogOptions(row: z.infer<typeof logOptionsRow>, ownFolderId: string): JsonObject {
  if (row === undefined) return {};
  if (row.disabled) return { disabled: true };
  return { ...liveDestination(row, ownFolderId), ...(LEVELS.includes(row.min_level) && { min_level: row.min_level }) };
}

/** The flags for the `log_options` among these values. */
export function logFlags(values: JsonObject): Words {
  const options = mapAt(values, 'log_options');
  if (options['disabled'] === true) return ['--no-logging'];
  const given: readonly (readonly [string, string])[] = [
    ['--log-group-id', textAt(options, 'log_group_id')],
    ['--log-folder-id', textAt(options, 'folder_id')],
    ['--min-log-level', textAt(options, 'min_level').toLowerCase()],
  ];
  return given.filter(([, value]) => value !== '').flat();
}
