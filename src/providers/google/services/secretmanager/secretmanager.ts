import { describeService, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('secretmanager', {
  product: 'Secret Manager',
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['secrets'] },
  referredTo: {
    byText: [
      [/^(projects\/.+\/secrets\/[^/]+)(?:\/versions\/.+)?/, '$1'],
      [/^projects\/\d+\/(secrets\/[^/]+).*/, 'projects/{project}/$1'],
    ],
    byField: [[/\.secret$/, 'secrets']],
  },
});
