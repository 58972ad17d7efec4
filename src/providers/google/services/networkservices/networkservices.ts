import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networkservices', { product: 'Network Services' });

export const refinement = refine('networkservices.gateways', {
  update: { repeats: ['name', 'scope', 'type', 'routingMode'] },
});
