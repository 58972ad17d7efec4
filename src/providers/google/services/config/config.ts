import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('config', { product: 'Infrastructure Manager' });

export const refinement = [
  refine('config.deploymentGroups', { deletion: { refused: { contents: ['revisions'], option: 'force' } } }),
  refine('config.deployments', { deletion: { refused: { contents: ['revisions'], option: 'force' } } }),
];
