import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dataplex', { product: 'Dataplex' });

export const refinement = [
  refine('dataplex.dataScans', { deletion: { refused: { contents: ['jobs'], option: 'force' } } }),
  refine('dataplex.dataProducts', { deletion: { refused: { contents: ['dataAssets'] } } }),
  refine('dataplex.glossaries', { deletion: { refused: { contents: ['categories', 'terms'] } } }),
];
