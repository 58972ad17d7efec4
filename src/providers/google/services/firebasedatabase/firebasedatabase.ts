import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firebasedatabase', { product: 'Firebase Realtime Database' });

export const refinement = refine('firebasedatabase.instances', { deletion: { holdsData: true } });
