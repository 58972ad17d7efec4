import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('managedidentities', { product: 'Managed Microsoft AD' });

export const refinement = [
  refine('managedidentities.domains', { deletion: { holdsData: true } }),
  refine('managedidentities.domains.backups', { deletion: { holdsData: true } }),
];
