import { memberAt, objectsAt } from '../../../../core/value-paths.ts';
import { objectOf, textAt } from '../../../../core/values/value.ts';
import { type Combination, type Combinations, keysOf } from '../../definition/refused-combinations.ts';

/** Each machine of these families has GPUs, and stops for maintenance by default. */
const WITH_GPU = /(^|\/)(a[234]|g[24])-[\w-]+$/;

const maintenanceWithGpu =
  (inside: string): Combination =>
  (resource) => {
    const machine = objectOf(memberAt(resource, keysOf(inside)));
    const { onHostMaintenance, preemptible, provisioningModel = 'STANDARD' } = objectOf(machine['scheduling']);
    const isBuiltIn = WITH_GPU.test(textAt(machine, 'machineType'));
    const isAttached = objectsAt(machine, 'guestAccelerators').some((one) => Number(one['acceleratorCount']) > 0);
    const inheritsScheduling = Boolean(resource['sourceMachineImage'] ?? resource['sourceInstance']);
    const migratesByDefault = !isBuiltIn && !inheritsScheduling && !preemptible && provisioningModel === 'STANDARD';
    const migrates = onHostMaintenance ? onHostMaintenance === 'MIGRATE' : migratesByDefault;
    if (!migrates || !(isBuiltIn || isAttached)) return [];
    const detail = `A machine with a GPU can't migrate, and its onHostMaintenance is MIGRATE${onHostMaintenance ? '' : ' by default'}.`;
    const path = keysOf(inside, onHostMaintenance ? 'scheduling.onHostMaintenance' : 'guestAccelerators');
    return [{ path, detail, hint: 'write scheduling: { onHostMaintenance: TERMINATE }' }];
  };

export const combinations: Combinations = {
  'compute.instances': [maintenanceWithGpu('')],
  'compute.instanceTemplates': [maintenanceWithGpu('properties')],
};
