import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('privateca', { product: 'Certificate Authority Service' });

export const refinement = refine('privateca.caPools.certificateAuthorities', { deletion: { holdsData: true } });
