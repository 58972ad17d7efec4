import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('parallelstore', { product: 'Parallelstore' });

export const refinement = refine('parallelstore.instances', { deletion: { holdsData: true } });
