import { refine } from '../../generic/model/refine.ts';
import { describeService, MAX_RESULTS } from '../../generic/model/service-rules.ts';

export const service = describeService('storage', {
  product: 'Cloud Storage',
  wholeLists: { version: 'v1', page: MAX_RESULTS, kinds: ['buckets'] },
  agent: /gs-project-accounts/,
  roots: { names: /^b\//, version: 'storage/v1' },
  referredTo: {
    byText: [[/^gs:\/\/([^/]+)\/(.*)/, 'b/$1', 'b/$1/o/$2']],
    byMembers: { object: 'b/{bucket}/o/{object}' },
  },
});

export const refinement = [
  refine('storage.buckets.acl', { grants: { member: ['entity', 'domain'] }, lock: { per: 'b', with: 'buckets' } }),
  refine('storage.buckets.defaultObjectAcl', {
    grants: { member: ['entity', 'domain'] },
    lock: { per: 'b', with: 'buckets' },
  }),
  refine('storage.buckets.objects.acl', { grants: { member: ['entity', 'domain'] }, lock: { per: 'parent' } }),
  refine('storage.buckets.notificationConfigs', { lock: { per: 'b', with: 'buckets' } }),
  refine('storage.buckets.anywhereCaches', { import: { reported: ['.state', '.pendingUpdate'] } }),
];
