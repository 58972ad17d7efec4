// Fields and input forms that several kinds share.

import { compareText } from '../../../core/graph.ts';
import { canonicalJson, type JsonObject, listAt, type Value } from '../../../core/values/value.ts';
import {
  accepted,
  booleanField,
  type InputField,
  type InputPath,
  listField,
  numberField,
  objectField,
  type Reading,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import type { Field, LocalFile, Words } from '../kind-types.ts';
import { idRule, pathRule, versionRule } from './formats.ts';
import { clearedTo, staysOpen, WARNS } from './if-removed.ts';

/** A boolean that `yc` takes as a switch. `off` turns it off again. */
export function switchField(key: string, flag: string, off = `${flag}=false`): Field {
  return {
    input: booleanField(key),
    change: 'in place',
    flag: (isOn) => (isOn === 'true' ? [flag] : []),
    updateFlag: (isOn) => [isOn === 'true' ? flag : off],
    ifRemoved: clearedTo(false),
  };
}

function protection(off?: string): Field {
  return {
    ...switchField('deletion_protection', '--deletion-protection', off),
    ifRemoved: staysOpen('protection', false),
  };
}

export const DELETION_PROTECTION = protection();
/** For the kinds that have a flag of their own to turn it off. */
export const NEGATABLE_PROTECTION = protection('--no-deletion-protection');

export const KUBERNETES_VERSION: Field = {
  input: textField('version', { rule: versionRule }),
  change: 'in place',
  flag: '--version',
  refusal: (desired, actual) =>
    versionRule(String(desired)) === null && String(desired).localeCompare(String(actual), 'en', { numeric: true }) < 0
      ? `can't go back from ${actual}, to which the cloud may have upgraded it: raise it, or leave it out`
      : null,
  ifRemoved: staysOpen('unknown'),
};

export function gibField(
  key: string,
  flag: string,
  change: Field['change'],
  bounds: Parameters<typeof numberField>[1],
): Field {
  return { input: numberField(key, bounds), change, flag: (gib) => [flag, `${gib}G`] };
}

/** The path of a local file. It is an option, so the file can move without a change. */
export function fileField(key: string, file: LocalFile): Field {
  return { input: textField(key, { isStatic: true, rule: pathRule }), change: null, file };
}

/** A command has this placeholder until it is sent, so that no digest depends on a path. */
export function fileFlag({ input, file }: Field): Words {
  return file === undefined ? [] : [file.flag, PLACEHOLDERS.inputFile(input.key)];
}

/** For a command that writes its response to a file. A private one takes the place of the placeholder. */
export const ANSWER_FILE = ['--output', PLACEHOLDERS.answerFile] as const;

/** `revision` beside `input`: a new value sends a secret again, or makes a new one. */
export const REVISION: Field = {
  input: textField('revision', { isStatic: true }),
  change: 'unreadable',
  ifRemoved: WARNS,
};

/** A list whose order means nothing. */
export function setField(item: InputField, bounds: Parameters<typeof listField>[1], noun = 'entry'): InputField {
  return listField(item, bounds, (items, path) => {
    const keys = items.map((one) => canonicalJson(one));
    const twice = keys.findIndex((key, index) => keys.indexOf(key) < index);
    return twice < 0 ? accepted(sorted(items)) : rejected([...path, String(twice)], `This ${noun} stands twice.`);
  });
}

/** Sorting makes equal sets compare equal. */
export function sorted<T extends Value>(items: readonly T[]): readonly T[] {
  const keyed = items.map((item) => ({ item, key: canonicalJson(item) }));
  return keyed.sort((a, b) => compareText(a.key, b.key)).map(({ item }) => item);
}

/** A list's item that names a resource by `<name>_dependency` or `<name>_id`, or else has `alternative`. */
export function itemNaming(
  key: string,
  name: string,
  members: readonly InputField[],
  alternative?: InputField,
): InputField {
  const ways = [
    textField(`${name}_dependency`, { isStatic: true }),
    textField(`${name}_id`, { rule: idRule }),
    ...(alternative === undefined ? [] : [alternative]),
  ];
  return objectField(key, [...members, ...ways], (item, path: InputPath): Reading => {
    const given = ways.filter((way) => way.key in item).length;
    if (given === 1) return accepted(item);
    const detail = `An entry of "${key}" needs exactly one of ${ways.map((way) => `"${way.key}"`).join(', ')}.`;
    return rejected(path, detail, given === 0 ? 'MISSING_KEY' : 'INPUT_CONFLICT');
  });
}

export function objectsAt(values: JsonObject, key: string): readonly JsonObject[] {
  return listAt(values, key).filter((item): item is JsonObject => typeof item === 'object' && item !== null);
}

/** The items of `all` that `others` lacks. */
export function without<T>(all: readonly T[], others: readonly unknown[]): readonly T[] {
  const keys = new Set(others.map((item) => canonicalJson(item)));
  return all.filter((item) => !keys.has(canonicalJson(item)));
}
