import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('discoveryengine', { product: 'Discovery Engine' });

export const refinement = [
  refine('discoveryengine.collections.dataStores', { deletion: { holdsData: true } }),
  refine('discoveryengine.dataStores', { deletion: { holdsData: true } }),
];
