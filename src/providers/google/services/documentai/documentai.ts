import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('documentai', { product: 'Document AI' });

export const refinement = refine('documentai.schemas', {
  deletion: { refused: { contents: ['schemaVersions'], option: 'force' } },
});
