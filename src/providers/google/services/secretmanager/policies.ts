import { valueAt } from '../../../../core/value-paths.ts';
import { listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  places: {
    'secretmanager.secrets': {
      field: 'replication.userManaged',
      locationsIn: (managed) =>
        managed === null
          ? 'global'
          : listOf(valueAt(managed, 'replicas')).map((one) => textAt(objectOf(one), 'location')),
    },
  },
};
