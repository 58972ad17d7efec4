import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('sourcerepo', { product: 'Cloud Source' });

export const refinement = refine('sourcerepo.repos', {
  deletion: { holdsData: true },
  import: { reported: ['.url', '.size'] },
});
