import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('metastore', { product: 'Dataproc Metastore' });

export const refinement = [
  refine('metastore.services', { deletion: { holdsData: true, guard: 'deletionProtection' } }),
  refine('metastore.services.backups', { deletion: { holdsData: true } }),
];
