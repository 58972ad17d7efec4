import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('containeranalysis', { product: 'Artifact Analysis' });

export const refinement = [
  refine('containeranalysis.notes', { lock: { per: 'projects' } }),
  refine('containeranalysis.occurrences', { lock: { per: 'projects', with: 'notes' } }),
];
