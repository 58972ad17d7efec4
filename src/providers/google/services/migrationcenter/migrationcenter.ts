import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('migrationcenter', { product: 'Migration Center' });

export const refinement = [
  refine('migrationcenter.importJobs', { deletion: { refused: { contents: ['importDataFiles'], option: 'force' } } }),
  refine('migrationcenter.reportConfigs', { deletion: { refused: { contents: ['reports'], option: 'force' } } }),
];
