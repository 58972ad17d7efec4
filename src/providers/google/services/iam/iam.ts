import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('iam', {
  product: 'IAM',
  roots: { names: /^locations\/global\/workforcePools\//, version: 'v1' },
  wholeLists: {
    version: 'v1',
    page: { pageSize: '100' },
    kinds: ['serviceAccounts', 'workloadIdentityPools', 'workloadIdentityPools.providers'],
  },
  referredTo: { byText: [[/^projects\/[^/]+\/serviceAccounts\/(.+)/, '$1']] },
});
