import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('clouddeploy', { product: 'Cloud Deploy' });

export const refinement = refine('clouddeploy.deliveryPipelines', {
  deletion: { refused: { contents: ['automations', 'releases'], option: 'force' } },
});
