import { describeService, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('servicedirectory', {
  product: 'Service Directory',
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['namespaces'] },
});
