import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networksecurity', { product: 'Network Security' });

export const refinement = refine('networksecurity.gatewaySecurityPolicies.rules', { lock: { per: 'parent' } });
