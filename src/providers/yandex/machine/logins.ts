// cloud-init adds users and SSH keys to a boot disk, and never removes one.
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { type OwnershipModel, originOf, stackName } from '../../../core/log/fold.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { isKnown, type JsonObject, listAt, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import type { PlannedUpdate } from '../inputs/change-modes.ts';
import { AUTO_DELETED } from '../live-resource.ts';

export const KEY_INPUTS = ['ssh_public_key', 'ssh_public_keys'];
export const LOGIN_INPUTS = [...KEY_INPUTS, 'user_data_sha256'];

export const REVOKE_KEY =
  'To revoke a key, remove it from authorized_keys inside the machine, or replace the machine with a new boot disk.';

export const CHANGE_KEY =
  'To add or revoke a key, edit authorized_keys inside the machine, or replace the machine with a new boot disk.';

/** The old machine has its boot disk until it is deleted, and a removed key would stay on that disk. */
export const NEEDS_NEW_DISK = "It needs a new boot disk too, which starts without the old one's data.";

export function losesKey(applied: JsonObject, desired: ValueObject): boolean {
  const keysOf = (values: ValueObject) => KEY_INPUTS.flatMap((key) => values[key] ?? []);
  return isKnown(keysOf(desired)) && keysOf(applied).some((key) => !keysOf(desired).includes(key));
}

/** For a create. A disk that the same plan creates has no id yet. */
export function keptLogins(
  { declaration, desired, plan }: Target,
  replaces: PresentObservation | null,
): readonly Diagnostic[] {
  const diskId = textAt(desired, 'boot_disk_id');
  if (plan === null || diskId === '' || listAt(objectOf(replaces?.resource), AUTO_DELETED).includes(diskId)) return [];
  const formers = [replaces?.actual, ...[...plan.logged.owned.values()].map(({ lastDesired }) => lastDesired)];
  const isUsed = formers.some((former) => objectOf(former)['boot_disk_id'] === diskId);
  if (!isUsed && isUnbooted(plan.logged, diskId, declaration.action.resourceType)) return [];
  const lead = isUsed ? 'The new machine keeps the boot disk, so' : 'If a machine has used this boot disk before,';
  return [diagnostic('SSH_LOGIN', `${lead} the old users and SSH keys stay on it.`, { hint: REVOKE_KEY })];
}

/** The cloud does not say who has used a disk, and the fact of a deleted machine does not name its disk. */
function isUnbooted({ owned, tombstones }: OwnershipModel, diskId: string, machineType: string): boolean {
  const disk = [...owned.values()].find(({ resourceId }) => resourceId === diskId);
  if (disk === undefined || originOf(disk) !== 'created') return false;
  return ![...tombstones.values()].some(
    ({ resource_type, stack }) => resource_type === machineType && stackName(stack) === stackName(disk.stack),
  );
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

export function sendsUserData(desired: ValueObject): boolean {
  return 'user_data_sha256' in desired || 'ssh_public_keys' in desired;
}
