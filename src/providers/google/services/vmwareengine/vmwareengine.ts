import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('vmwareengine', { product: 'VMware Engine' });

export const refinement = [
  refine('vmwareengine.datastores', { deletion: { holdsData: true } }),
  refine('vmwareengine.privateClouds', { deletion: { holdsData: true } }),
  refine('vmwareengine.privateClouds.clusters', { deletion: { holdsData: true } }),
];
