// The values of flags, in the form that responses have.
import { ClientFailure, invalidField } from '../cli/failures.ts';
import { type Flags, parseProperties } from '../cli/flags.ts';
import type { Call } from '../resources/command.ts';
import { parseBytes } from '../resources/disk.ts';
import { byId } from '../resources/lookup.ts';
import type { KindName, Row } from '../world/state.ts';
import { type Service, type Setting, stored } from './define.ts';

export const PROTECTION: Readonly<Record<string, Setting>> = {
  'deletion-protection': { type: 'bool', path: 'deletion_protection' },
};

export const NEGATABLE_PROTECTION: Readonly<Record<string, Setting>> = {
  ...PROTECTION,
  'no-deletion-protection': { type: 'bool', path: 'deletion_protection', value: () => false, only: 'update' },
};

/** For the kinds whose names have at least three characters. */
export function checkLongName({ name }: Row): void {
  if (/^.{1,2}$/.test(String(name))) throw invalidField('name', 'Value must match the pattern');
}

export function existing(kind: KindName | Service, id: string | undefined, call: Call): string {
  return typeof kind === 'string' ? byId(call, kind, id).id : stored(kind, call.world, id ?? '').id;
}

export function idOf(kind: KindName | Service, path: string, only?: 'create'): Setting {
  return { type: 'string', path, value: (id, call) => existing(kind, id, call), ...(only && { only }) };
}

export function idsOf(kind: KindName, path: string): Setting {
  return { type: 'list', path, value: (text, call) => text.split(',').map((id) => existing(kind, id, call)) };
}

export function bytes(path: string): Setting {
  return { type: 'string', path, value: (text) => String(parseBytes(text)) };
}

export function secondsIn(text: string): number {
  const match = /^(?=.)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text);
  if (match === null) throw new ClientFailure(`invalid duration "${text}"`);
  const [, hours = 0, minutes = 0, seconds = 0] = match;
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
}

export function duration(path: string): Setting {
  return { type: 'string', path, value: (text) => `${secondsIn(text)}s` };
}

export function within(field: string, value: number, min: number, max: number): number {
  if (value < min || value > max) throw invalidField(field, `Value must be in the range ${min}-${max}`);
  return value;
}

/** An enum, which flags spell in lower case with hyphens. */
export function choice(path: string, choices: readonly string[], only?: Setting['only']): Setting {
  const value = (text: string) => {
    if (!choices.includes(text)) throw invalidField(path, `unknown value ${text}`);
    return text.toUpperCase().replaceAll('-', '_');
  };
  return { type: 'string', path, value, ...(only && { only }) };
}

export function fileAt(path: string, { host }: Call): string {
  try {
    return host.readFile(path);
  } catch {
    throw new ClientFailure(`open ${path}: no such file or directory`);
  }
}

/** The properties of each use of a repeated flag. */
export function each({ flags }: Call, flag: string, known: readonly string[]): readonly Flags[] {
  return flags.texts(flag).map((text) => parseProperties(flag, text, known));
}
