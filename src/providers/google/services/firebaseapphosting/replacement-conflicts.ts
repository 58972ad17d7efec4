import { isNot, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'firebaseapphosting.backends.domains': {
    warmUp: {
      reason: 'A new domain serves only once its DNS records are set and its certificate is issued.',
      useBoth: 'keep both domains',
      startsIdle: () => true,
      isIdle: isNot('customDomainStatus.hostState', 'HOST_ACTIVE'),
    },
  },
};
