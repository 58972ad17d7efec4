import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudresourcemanager', {
  product: 'Resource Manager',
  reported: ['.lifecycleState'],
  roots: { names: /^(tagKeys|tagValues|liens)\//, version: 'v3' },
});
