import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firebaseapphosting', { product: 'Firebase App Hosting' });

export const refinement = refine('firebaseapphosting.backends', {
  deletion: { refused: { contents: ['builds', 'rollouts'], option: 'force' } },
});
