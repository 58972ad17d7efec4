import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('gkeonprem', { product: 'GKE On-Prem' });

export const refinement = [
  refine('gkeonprem.bareMetalClusters', {
    deletion: { holdsData: true, refused: { contents: ['bareMetalNodePools'], option: 'force' } },
  }),
  refine('gkeonprem.vmwareClusters', {
    deletion: { holdsData: true, refused: { contents: ['vmwareNodePools'], option: 'force' } },
  }),
];
