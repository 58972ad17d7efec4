import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataproc', { product: 'Dataproc' });

export const refinement = refine('dataproc.clusters', { deletion: { holdsData: true } });
