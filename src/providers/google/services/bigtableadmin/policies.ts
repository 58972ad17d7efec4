import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  places: {
    'bigtableadmin.instances': {
      field: 'clusters',
      locationsIn: (clusters) => Object.values(objectOf(clusters)).map((one) => textAt(objectOf(one), 'location')),
    },
  },
};
