import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  defaults: {
    'sqladmin.instances': {
      region: 'us-central1',
      'settings.availabilityType': 'ZONAL',
      'settings.dataDiskType': 'PD_SSD',
      'settings.storageAutoResize': true,
      'settings.ipConfiguration.ipv4Enabled': true,
    },
  },
};
