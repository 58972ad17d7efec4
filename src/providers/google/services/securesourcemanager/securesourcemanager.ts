import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('securesourcemanager', { product: 'Secure Source Manager' });

export const refinement = [
  refine('securesourcemanager.instances', { deletion: { holdsData: true } }),
  refine('securesourcemanager.repositories', { deletion: { holdsData: true } }),
];
