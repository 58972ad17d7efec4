import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('datalabeling', { product: 'Data Labeling' });

export const refinement = refine('datalabeling.datasets', { deletion: { holdsData: true } });
