import { refine } from '../../generic/model/refine.ts';

export const refinement = [
  refine('storage.buckets.acl', { grants: { member: ['entity', 'domain'] } }),
  refine('storage.buckets.defaultObjectAcl', { grants: { member: ['entity', 'domain'] } }),
  refine('storage.buckets.objects.acl', { grants: { member: ['entity', 'domain'] } }),
];
