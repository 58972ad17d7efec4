import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('apihub', { product: 'API hub' });

export const refinement = [
  refine('apihub.apis', { deletion: { refused: { contents: ['versions'], option: 'force' } } }),
  refine('apihub.apis.versions', { deletion: { refused: { contents: ['specs'], option: 'force' } } }),
];
