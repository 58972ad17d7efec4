import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('translate', { product: 'Cloud Translation' });

export const refinement = [
  refine('translate.adaptiveMtDatasets', { deletion: { holdsData: true } }),
  refine('translate.datasets', { deletion: { holdsData: true } }),
];
