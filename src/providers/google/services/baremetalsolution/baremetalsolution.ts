import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('baremetalsolution', { product: 'Bare Metal Solution' });

export const refinement = [
  refine('baremetalsolution.nfsShares', { deletion: { holdsData: true } }),
  refine('baremetalsolution.volumes.snapshots', { deletion: { holdsData: true } }),
];
