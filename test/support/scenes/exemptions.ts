import { memberAt } from '../../../src/core/value-paths.ts';
import { listOf, objectOf } from '../../../src/core/values/value.ts';
import type { Cloud } from '../cloud/google.ts';
import { byHand, SHOP } from './watching.ts';

/** Somebody exempts a member from the shop's audit log of reads. */
export async function exempt(cloud: Cloud, service: string, member: string): Promise<void> {
  const configs = memberAt(objectOf(cloud.emulator.snapshot()), ['policies', 'projects/4200', 'auditConfigs']);
  const added = { service, auditLogConfigs: [{ logType: 'DATA_READ', exemptedMembers: [member] }] };
  await byHand(cloud, 'ann', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, {
    updateMask: 'auditConfigs',
    policy: { auditConfigs: [...listOf(configs), added] },
  });
}
