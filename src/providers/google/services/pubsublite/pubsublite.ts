import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('pubsublite', { product: 'Pub/Sub Lite' });
