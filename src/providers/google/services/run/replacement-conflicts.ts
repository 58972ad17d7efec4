import { isNot, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'run.domainmappings': {
    warmUp: {
      reason: 'A new domain serves only once its DNS records are set and its certificate is issued.',
      useBoth: 'keep both domains',
      startsIdle: () => true,
      isIdle: isNot('status.conditions.status', 'True'),
    },
  },
};
