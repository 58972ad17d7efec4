import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('memcache', { product: 'Memorystore for Memcached' });

export const refinement = refine('memcache.instances', { deletion: { holdsData: true } });
