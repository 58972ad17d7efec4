import { isNot, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'firebasehosting.sites.customDomains': {
    warmUp: {
      reason: 'A new domain serves only once its DNS records are set and its certificate is issued.',
      useBoth: 'keep both domains',
      startsIdle: () => true,
      isIdle: isNot('hostState', 'HOST_ACTIVE'),
    },
  },
};
