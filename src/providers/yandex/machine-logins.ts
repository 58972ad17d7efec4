// cloud-init adds users and SSH keys to a boot disk, and never removes one.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { isKnown, type JsonObject, listAt, type ValueObject } from '../../core/values/value.ts';
import type { PlannedUpdate } from './inputs/change-modes.ts';
import { AUTO_DELETED, type Live } from './live-resource.ts';

export const KEY_INPUTS = ['ssh_public_key', 'ssh_public_keys'];
export const LOGIN_INPUTS = [...KEY_INPUTS, 'user_data_sha256'];

export const REVOKE_KEY =
  'To revoke a key, remove it from authorized_keys inside the machine, or replace the machine with a new boot disk.';

export function losesKey(applied: JsonObject, desired: ValueObject): boolean {
  const keysOf = (values: ValueObject) => KEY_INPUTS.flatMap((key) => values[key] ?? []);
  return isKnown(keysOf(desired)) && keysOf(applied).some((key) => !keysOf(desired).includes(key));
}

export function keptLogins({ fields, outputs }: Live, successor?: ValueObject): readonly Diagnostic[] {
  const diskId = fields['boot_disk_id'] ?? '';
  if (successor?.['boot_disk_id'] !== diskId || listAt(outputs, AUTO_DELETED).includes(diskId)) return [];
  const detail = 'The new machine keeps the boot disk, so the old users and SSH keys stay on it.';
  return [diagnostic('SSH_LOGIN', detail, { hint: REVOKE_KEY })];
}

export function lastLoginLost({ desired, changed }: PlannedUpdate): readonly Diagnostic[] {
  if (!changed.includes('os_login') || desired['os_login'] !== false) return [];
  const detail =
    'Without OS Login, only the SSH keys on the boot disk let anybody in. A key that the step gained after the create is not there.';
  return [
    diagnostic('SSH_LOGIN', detail, {
      hint: 'Before you apply, check that authorized_keys inside the machine has your key.',
    }),
  ];
}
