import { type Host, ownerNumber } from '../request.ts';

export const STORAGE: Host = {
  names: 'short',
  items: 'items',
  collections: {
    b: {
      defaults: (_, { world, query, id }) => ({
        id,
        projectNumber: ownerNumber(world, `projects/${query['project']}`),
        storageClass: 'STANDARD',
        iamConfiguration: { uniformBucketLevelAccess: { enabled: false }, publicAccessPrevention: 'inherited' },
        softDeletePolicy: { retentionDurationSeconds: '604800' },
      }),
      rewrites: ({ location = 'US', metageneration = 0 }) => ({
        location: String(location).toUpperCase(),
        metageneration: String(Number(metageneration) + 1),
      }),
    },
    notificationConfigs: { names: 'none', defaults: (_, { id }) => ({ id }) },
  },
};
