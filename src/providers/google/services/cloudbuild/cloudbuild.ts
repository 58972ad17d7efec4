import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudbuild', { product: 'Cloud Build' });

export const refinement = refine('cloudbuild.triggers', {
  import: { reported: ['pubsubConfig.state', 'pubsubConfig.subscription', 'webhookConfig.state'] },
});
