import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('datafusion', { product: 'Data Fusion' });

export const refinement = refine('datafusion.instances', {
  deletion: { holdsData: true, refused: { contents: ['dnsPeerings'], option: 'force' } },
});
