import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudidentity', { product: 'Cloud Identity' });
