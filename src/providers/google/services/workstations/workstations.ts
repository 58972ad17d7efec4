import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('workstations', { product: 'Cloud Workstations' });

export const refinement = [
  refine('workstations.workstationClusters.workstationConfigs.workstations', { deletion: { holdsData: true } }),
  refine('workstations.workstationClusters', {
    deletion: { refused: { contents: ['workstationConfigs'], option: 'force' } },
  }),
  refine('workstations.workstationClusters.workstationConfigs', {
    deletion: { refused: { contents: ['workstations'], option: 'force' } },
  }),
];
