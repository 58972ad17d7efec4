import { valueAt } from '../../../../core/value-paths.ts';
import type { JsonObject } from '../../../../core/values/value.ts';
import type { Conventions } from '../../tables/conventions.ts';

/** Whether a managed group has machines that lack its present template or settings. */
export function hasOldMachines({ status }: JsonObject): boolean {
  return ['versionTarget.isReached', 'allInstancesConfig.effective'].some((path) => valueAt(status, path) === false);
}

export const conventions: Conventions = {
  reservedAddresses: ['compute.addresses', 'compute.globalAddresses'],
  hasCentralDiscovery: true,
  selfLink: /^https:\/\/\w+\.googleapis\.com\/compute\/\w+\//,
  userFields: ['users', 'usedBy', 'subnetworks', 'peerings'],
  addressFields: ['IPAddress'],
  isRollingOut: hasOldMachines,
};
