import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudresourcemanager', {
  product: 'Resource Manager',
  roots: { names: /^(tagKeys|tagValues|liens)\//, version: 'v3' },
  fields: { lifecycleState: { outputOnly: true } },
});
