import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('agentregistry', { product: 'Agent Registry' });

export const refinement = refine('agentregistry.skills', {
  deletion: { refused: { contents: ['revisions'], option: 'force' } },
});
