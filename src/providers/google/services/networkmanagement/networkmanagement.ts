import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networkmanagement', { product: 'Network Management' });

export const refinement = refine('networkmanagement.networkMonitoringProviders', {
  deletion: { refused: { contents: ['monitoringPoints', 'networkPaths', 'webPaths'], option: 'force' } },
});
