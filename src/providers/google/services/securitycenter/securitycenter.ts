import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('securitycenter', { product: 'Security Command Center' });

export const refinement = [
  refine('securitycenter.eventThreatDetectionSettings.customModules', { lock: { per: 'parent' } }),
  refine('securitycenter.securityHealthAnalyticsSettings.customModules', { lock: { per: 'parent' } }),
];
