import { textAt } from '../../../../core/values/value.ts';
import { clash, clashing, domainsAt, type Successors, share } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'dns.managedZones': {
    clashes: [
      clash({
        reason: 'A network sees one private zone of each DNS name.',
        same: [domainsAt('dnsName')],
        sameLink: ['privateVisibilityConfig.networks.networkUrl'],
      }),
    ],
    warmUp: {
      reason: 'A new public zone may have other name servers, and serves only once its domain is delegated to them.',
      useBoth: 'keep the records in both zones',
      startsIdle: ({ visibility }) => visibility !== 'private',
      // Google does not say whether a zone is delegated.
      isIdle: () => false,
      takesOver: (old, next) => old['visibility'] !== 'private' && share(domainsAt('dnsName'), old, next),
    },
  },
  'dns.managedZones.rrsets': clashing({
    reason: 'A name has a CNAME or other records, never both.',
    // A record's `name` ends with its type.
    same: [
      (record) => [
        textAt(record, 'name')
          .replace(/[^/]*$/, '')
          .toLowerCase(),
      ],
    ],
    also: (a, b) => [a, b].some((record) => textAt(record, 'name').endsWith('/CNAME')),
  }),
  'dns.policies': clashing({ reason: 'A network has one DNS server policy.', sameLink: ['networks.networkUrl'] }),
  'dns.responsePolicies': clashing({ reason: 'A network has one response policy.', sameLink: ['networks.networkUrl'] }),
  'dns.responsePolicies.rules': clashing({
    reason: 'A response policy has one rule for each DNS name.',
    within: 'parent',
    same: [domainsAt('dnsName')],
  }),
};
