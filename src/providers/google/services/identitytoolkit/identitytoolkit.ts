import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('identitytoolkit', { product: 'Identity Platform' });

export const refinement = refine('identitytoolkit.tenants', { deletion: { holdsData: true } });
