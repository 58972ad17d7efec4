import { describeService, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('certificatemanager', {
  product: 'Certificate Manager',
  shortForm: { location: 'global' },
  wholeLists: {
    version: 'v1',
    page: PAGE_SIZE,
    kinds: ['certificateMaps', 'certificateMaps.certificateMapEntries', 'dnsAuthorizations'],
  },
});
