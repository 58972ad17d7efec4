import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('contactcenterinsights', { product: 'Contact Center Insights' });

export const refinement = refine('contactcenterinsights.datasets', { deletion: { holdsData: true } });
