import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('apigee', {
  product: 'Apigee',
  reported: ['metaData'],
  projectCollection: 'organizations',
});

export const refinement = [
  refine('apigee.instances', { deletion: { holdsData: true }, lock: { per: 'organizations' } }),
  refine('apigee.organizations', { deletion: { holdsData: true } }),
  refine('apigee.instances.attachments', { lock: { per: 'organizations', with: 'instances' } }),
];
