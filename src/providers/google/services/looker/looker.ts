import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('looker', { product: 'Looker' });

export const refinement = [
  refine('looker.instances', { deletion: { holdsData: true, refused: { contents: ['backups'], option: 'force' } } }),
  refine('looker.instances.backups', { deletion: { holdsData: true } }),
];
