// The input `postgresql_config`. scripts/tables/yandex-rules.mjs derives the table of its settings from Yandex's protos.
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import { isUnknown, type Value, type ValueObject } from '../../../core/values/value.ts';
import { accepted, type InputPath, type Reading, rejected, scalar } from '../../kit/inputs.ts';
import { quoted } from './formats.ts';
import TABLE from './postgresql-settings.json' with { type: 'json' };

interface Setting {
  readonly type: string;
  readonly min?: number;
  readonly max?: number;
  readonly choices?: readonly string[];
}

const SETTINGS: Readonly<Record<string, Setting>> = TABLE.settings;
const NUMERAL = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;

/** Values are kept as strings, because `yc` prints some numbers as strings and others not. */
export function readSettings(given: ValueObject, path: InputPath): Reading {
  const readings = Object.entries(given).map(([name, value]) => ({ name, ...readSetting(name, value, path) }));
  return {
    value: Object.fromEntries(readings.map(({ name, value }) => [name, value])),
    problems: readings.flatMap(({ problems }) => problems),
  };
}

function readSetting(name: string, value: Value, path: InputPath): Reading {
  const refuse = (why: string, hint?: string) =>
    rejected([...path, name], `The setting ${quoted(name)} ${why}.`, 'INVALID_VALUE', hint);
  if (!/^[a-z][a-z0-9_]{0,99}$/.test(name)) return refuse('must be named as the API does, such as max_connections');
  if (isUnknown(value)) return accepted(value);
  const written = scalar(value) ?? '';
  if (!/^[^\p{Cc}\p{Cs}]{1,1024}$/u.test(written))
    return refuse('must be a number, a boolean, or a string of one line');
  if (/^\d+ ?([kMGT]?B|ms|s|min|h|d)$/.test(written)) return refuse('takes no unit: write bytes or milliseconds');
  const setting = Object.hasOwn(SETTINGS, name) ? SETTINGS[name] : undefined;
  const text = setting?.type === 'string' ? written : normalised(written);
  const expected = setting === undefined ? expectedOfNewer(text) : expectedBy(setting, text);
  if (expected === null) return accepted(text);
  return refuse(`must be ${expected}`, didYouMean(text, setting?.choices ?? []) ?? undefined);
}

export function isChoice(name: string): boolean {
  return SETTINGS[name]?.choices !== undefined;
}

/** The cloud keeps a number or a boolean, so it returns `4.0` as `4`. */
export function normalised(text: string): string {
  if (/^(true|false)$/i.test(text)) return text.toLowerCase();
  // A longer integer would lose digits.
  return NUMERAL.test(text) && !/^-?[1-9]\d*$/.test(text) ? String(Number(text)) : text;
}

/** The cloud may have settings that are newer than the table. */
function expectedOfNewer(text: string): string | null {
  return /^(on|off)$/.test(text) ? 'true or false, or a choice as the API writes it' : null;
}

/** Null if the value fits. */
function expectedBy({ type, min, max, choices = [] }: Setting, text: string): string | null {
  if (type === 'string') return null;
  if (type === 'boolean') return text === 'true' || text === 'false' ? null : 'true or false';
  if (type === 'choice') return choices.includes(text) ? null : `one of ${choices.join(', ')}`;
  // The cloud often adds a library, so only the prefix of each is checked.
  if (type === 'choices')
    return /^SHARED_PRELOAD_LIBRARIES_\w+(,SHARED_PRELOAD_LIBRARIES_\w+)*$/.test(text)
      ? null
      : `names such as ${choices[0]}, with commas between them`;
  const isOfType = type === 'integer' ? /^-?\d{1,19}$/.test(text) : NUMERAL.test(text);
  if (isOfType && Number(text) >= (min ?? -Infinity) && Number(text) <= (max ?? Infinity)) return null;
  const bounds = [min === undefined ? '' : ` from ${min}`, max === undefined ? '' : ` up to ${max}`];
  return `a ${type === 'integer' ? 'whole number' : 'number'}${bounds.join('')}`;
}
