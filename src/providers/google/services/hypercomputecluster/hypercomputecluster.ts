import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('hypercomputecluster', { product: 'Cluster Director' });

export const refinement = refine('hypercomputecluster.clusters', { deletion: { holdsData: true } });
