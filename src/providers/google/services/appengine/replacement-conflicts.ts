import { type Successors, valuesIn } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'appengine.apps.domainMappings': {
    warmUp: {
      reason: 'A new domain serves only once its DNS records are set and its certificate is issued.',
      useBoth: 'keep both domains',
      startsIdle: () => true,
      isIdle: (live) => valuesIn(live, 'sslSettings.pendingManagedCertificateId').length > 0,
    },
  },
};
