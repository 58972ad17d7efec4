// A machine's metadata, for its baseline and for the inputs that declare an item. No outline has a value.

import * as z from 'zod/mini';
import {
  asSet,
  fingerprint,
  KEY_MARKS,
  PRESENT,
  type Setting,
  type UndeclaredFields,
} from '../../../core/changes/baseline.ts';
import type { Baseline } from '../../../core/log/facts.ts';
import { sshFingerprint, sshKeyMarks } from '../../../core/secrets/ssh-keys.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import { type JsonObject, listAt, objectOf, type ValueObject } from '../../../core/values/value.ts';
import { SWITCHES } from '../inputs/machine-settings.ts';
import { sendsUserData } from './logins.ts';

const SSH_KEYS = 'ssh-keys';
const SERIAL_PORT = SWITCHES.serial_port.item;
const PREFIX = 'metadata.';

export type Items = Readonly<Record<string, string>>;

export const isOn = (value = '') => /^\s*(1|true)\s*$/i.test(value);

export const fullView = z.object({ id: z.string(), metadata: z._default(z.record(z.string(), z.string()), {}) });

/** The names of the items, a fingerprint of each SSH key, and whether the serial console is on. */
export function outlineOf(metadata: Items): JsonObject {
  return {
    ...Object.fromEntries(Object.keys(metadata).map((name) => [name, REDACTED])),
    [SSH_KEYS]: sshKeyMarks(metadata[SSH_KEYS] ?? ''),
    [SERIAL_PORT]: isOn(metadata[SERIAL_PORT]),
  };
}

/** Only the number of keys: a step's key may have been edited since the machine was created. */
export function declaredMetadata(desired: ValueObject): JsonObject {
  const hasKey = 'ssh_public_key' in desired || 'ssh_public_keys' in desired;
  return { ...outlineOf(sendsUserData(desired) ? { 'user-data': '' } : {}), [SSH_KEYS]: Number(hasKey) };
}

/** The outline of a machine that this step has just created. */
export function sentMetadata(desired: ValueObject): JsonObject {
  const key = desired['ssh_public_key'] ?? listAt(desired, 'ssh_public_keys')[0];
  const sent = typeof key === 'string' ? sshFingerprint(key) : null;
  return { ...declaredMetadata(desired), ...(sent !== null && { [SSH_KEYS]: [sent] }) };
}

/** Whether the step's create sends this item too. Of the SSH keys, only their number tells. */
export function isSentItem({ path, value }: Setting, desired: ValueObject): boolean {
  return declaredMetadata(desired)[path.slice(PREFIX.length)] === value;
}

/** Reports and rules get the number of an outline's SSH keys, and the baseline a mark for each. */
export function withKeyRing(fields: UndeclaredFields): UndeclaredFields {
  const metadata = objectOf(fields.live['metadata']);
  const listed = metadata[SSH_KEYS];
  if (!Array.isArray(listed)) return fields;
  const [path, keys] = [PREFIX + SSH_KEYS, listed.map(String)];
  const isShown = (key: string) => key.startsWith('SHA256:');
  const ring = {
    path,
    keys: path.split('.'),
    value: keys.length,
    mark: keys.length,
    keyMarks: keys.length === 0 ? 0 : asSet(keys.map((key) => (isShown(key) ? fingerprint(key) : key))),
    shownKeys: new Map(keys.filter(isShown).map((key) => [fingerprint(key), key])),
  };
  const { settings } = fields;
  return {
    ...fields,
    live: { ...fields.live, metadata: { ...metadata, [SSH_KEYS]: keys.length } },
    settings: keys.length === 0 ? [...settings, ring] : settings.map((one) => (one.path === path ? ring : one)),
  };
}

export function rememberedMetadata(baseline: Baseline): JsonObject {
  const marks = Object.entries(baseline).filter(([path]) => path.startsWith(PREFIX));
  return Object.fromEntries(
    marks.map(([path, mark]) => [
      path.slice(PREFIX.length),
      mark === PRESENT ? REDACTED : (baseline[KEY_MARKS + path] ?? mark),
    ]),
  );
}
