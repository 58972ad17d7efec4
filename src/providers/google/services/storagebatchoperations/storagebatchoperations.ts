import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('storagebatchoperations', { product: 'Storage Batch Operations' });

export const refinement = refine('storagebatchoperations.jobs', {
  deletion: { refused: { contents: ['bucketOperations'], option: 'force' } },
});
