import type { ServicePolicies } from '../../definition/service-policies.ts';
import { withPredefined } from './acl.ts';

export const policies: ServicePolicies = {
  withOptions: {
    'storage.buckets': (bucket, { predefinedAcl, predefinedDefaultObjectAcl }) =>
      withPredefined(withPredefined(bucket, 'acl', predefinedAcl), 'defaultObjectAcl', predefinedDefaultObjectAcl),
    'storage.buckets.objects': (object, { predefinedAcl }) => withPredefined(object, 'acl', predefinedAcl),
  },
};
