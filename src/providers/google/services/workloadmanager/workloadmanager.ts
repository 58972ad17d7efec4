import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('workloadmanager', { product: 'Workload Manager' });

export const refinement = [
  refine('workloadmanager.deployments', { deletion: { refused: { contents: ['actuations'], option: 'force' } } }),
  refine('workloadmanager.evaluations', { deletion: { refused: { contents: ['executions'], option: 'force' } } }),
];
