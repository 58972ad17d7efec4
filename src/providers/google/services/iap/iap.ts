import { allowsIfOn, allowsOnly } from '../../../kit/access-widening.ts';
import { exempts, protects } from '../../../kit/dangers.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('iap', { product: 'Identity-Aware Proxy' });

/** A mask names single settings, so that an update leaves the OAuth secrets of the others alone. */
const SETTINGS = [
  ...within('accessSettings', [
    'allowedDomainsSettings',
    'corsSettings',
    'gcipSettings',
    'identitySources',
    'oauthSettings',
    'policyDelegationSettings',
    'reauthSettings',
    'workforceIdentitySettings',
  ]),
  ...within('applicationSettings', [
    'accessDeniedPageSettings',
    'attributePropagationSettings',
    'cookieDomain',
    'csmSettings',
  ]),
];

export const refinement = ['iap', 'iap.iap_web', 'iap.iap_web.services', 'iap.iap_web.services.versions'].map((owner) =>
  refine(`${owner}.iapSettings`, {
    noun: 'IAP settings',
    extend: () => ({
      notes:
        "`name` is the protected resource's name with /iapSettings at its end, as in projects/acme-web/iap_web/compute/services/shop/iapSettings. To clear a setting, set it to null.",
    }),
    update: { maskPrefix: 'iapSettings.', ownUpdates: SETTINGS.map((setting) => [setting]) },
    dangers: {
      'accessSettings.allowedDomainsSettings.enable': protects(),
      'accessSettings.allowedDomainsSettings.domains': allowsOnly(),
      'accessSettings.corsSettings.allowHttpOptions': allowsIfOn('public-access'),
      'accessSettings.oauthSettings.programmaticClients': exempts,
      'accessSettings.reauthSettings.method': protects('LOGIN', 'PASSWORD', 'SECURE_KEY', 'ENROLLED_SECOND_FACTORS'),
    },
  }),
);
