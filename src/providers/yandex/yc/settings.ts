import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { textAt, type ValueObject } from '../../../core/values/value.ts';
import { type InputField, missingKey, numberField, readInput, textField } from '../../kit/inputs.ts';
import { idRule } from '../inputs/formats.ts';

/** A step's `settings`. Timeouts are in seconds. */
export interface YandexSettings {
  readonly folderId: string;
  readonly commandTimeout: number;
  /** A create often takes minutes. */
  readonly mutationTimeout: number;
  readonly inventoryLimit: number;
}

/** Stands for the folder of a state's resource if no state names one. A read by id then tells the true folder. */
export const NO_FOLDER = 'nofolder';

export const COMMAND_TIMEOUT = 45;
const MUTATION_TIMEOUT = 300;
const INVENTORY_LIMIT = 10_000;
/** The API refuses a larger list. */
export const API_LIMIT = 1000;
const MILLISECOND = 0.001;

export const SETTINGS: readonly InputField[] = [
  textField('folder_id', { required: true, isStatic: true, rule: idRule }),
  numberField('command_timeout', { min: MILLISECOND, max: 300, step: MILLISECOND }),
  numberField('mutation_timeout', { min: MILLISECOND, max: 3600, step: MILLISECOND }),
  numberField('inventory_limit', { min: 1, max: 100_000 }),
];

/** The settings are usable only if there are no problems. */
export function readSettings(given: ValueObject | null): {
  settings: YandexSettings;
  problems: readonly InputProblem[];
} {
  const { values, problems } = readInput(SETTINGS, given ?? {}, 'setting');
  const settings = {
    folderId: textAt(values, 'folder_id'),
    commandTimeout: Number(values['command_timeout'] ?? COMMAND_TIMEOUT),
    mutationTimeout: Number(values['mutation_timeout'] ?? MUTATION_TIMEOUT),
    inventoryLimit: Number(values['inventory_limit'] ?? INVENTORY_LIMIT),
  };
  if (given !== null) return { settings, problems };
  const detail = 'settings.folder_id is missing: infra never uses the folder of a profile.';
  return {
    settings,
    problems: [missingKey(['settings', 'folder_id', 'folder'], detail, 'settings: { folder_id: <folder id> }')],
  };
}

export function listLimit({ inventoryLimit }: YandexSettings): number {
  return Math.min(inventoryLimit, API_LIMIT);
}
