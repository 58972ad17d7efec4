import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('iam', {
  product: 'IAM',
  shortForm: { location: 'global' },
  roots: { names: /^locations\/global\/workforcePools\//, version: 'v1' },
  wholeLists: {
    version: 'v1',
    page: { pageSize: '100' },
    kinds: ['serviceAccounts', 'workloadIdentityPools', 'workloadIdentityPools.providers'],
  },
  idSuffixes: { serviceAccounts: '@{project}.iam.gserviceaccount.com' },
  fullNames: {
    serviceAccounts: (email) => {
      const project = /@([\w-]+)\.iam\.gserviceaccount\.com$/.exec(email)?.[1];
      return project === undefined || email.includes('/') ? null : `projects/${project}/serviceAccounts/${email}`;
    },
  },
  referredTo: { byText: [[/^projects\/[^/]+\/serviceAccounts\/(.+)/, '$1']] },
});
