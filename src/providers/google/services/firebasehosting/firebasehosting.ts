import { expiresAfter, expiresByDefault } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firebasehosting', { product: 'Firebase Hosting' });

export const refinement = [
  refine('firebasehosting.sites.channels', {
    dangers: { expireTime: expiresAfter, ttl: expiresAfter, retainedReleaseCount: expiresByDefault(10) },
  }),
  refine('firebasehosting.sites', { loses: 'its deployed files' }),
];
