import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networkservices', { product: 'Network Services' });

export const refinement = refine('networkservices.gateways', {
  update: { repeats: ['name', 'scope', 'type', 'routingMode'] },
});
