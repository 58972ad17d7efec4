import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('orgpolicy', { product: 'Organization Policy' });
