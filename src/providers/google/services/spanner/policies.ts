import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  places: {
    'spanner.instances': {
      field: 'config',
      // The name of a custom configuration does not say where its replicas are.
      locationsIn: (config) =>
        typeof config !== 'string' || /(^|\/)custom-[^/]*$/.test(config)
          ? []
          : [config.replace(/(^|\/)regional-/, '$1')],
    },
  },
};
