import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firebasedataconnect', { product: 'Firebase Data Connect' });

export const refinement = refine('firebasedataconnect.services', {
  deletion: { refused: { contents: ['connectors', 'schemas'], option: 'force' } },
});
