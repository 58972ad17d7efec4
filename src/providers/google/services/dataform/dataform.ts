import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataform', { product: 'Dataform' });

export const refinement = refine('dataform.repositories', {
  deletion: {
    holdsData: true,
    refused: {
      contents: ['compilationResults', 'releaseConfigs', 'workflowConfigs', 'workflowInvocations', 'workspaces'],
      option: 'force',
    },
  },
});
