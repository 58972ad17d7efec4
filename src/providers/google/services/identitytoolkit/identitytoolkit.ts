import { displayObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { allowsEach, allowsIfOn } from '../../../kit/access-widening.ts';
import { restricts } from '../../../kit/dangers.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { projectOf } from '../../tables/names.ts';

export const service = describeService('identitytoolkit', { product: 'Identity Platform' });

const SIGN_UP = { 'client.permissions.disabledUserSignup': restricts() };

/** Google refuses these until the project has Identity Platform. */
const AFTER_CONFIG = {
  uses: (desired: ValueObject) => {
    const shown = displayObject(desired);
    return [`projects/${projectOf(textAt(shown, 'name') || textAt(shown, 'parent'))}/config`];
  },
};

export const refinement = [
  ...['defaultSupportedIdpConfigs', 'inboundSamlConfigs', 'oauthIdpConfigs'].map((kind) =>
    refine(`identitytoolkit.${kind}`, { order: AFTER_CONFIG }),
  ),
  refine('identitytoolkit.tenants', {
    order: AFTER_CONFIG,
    deletion: { holdsData: true },
    dangers: { ...SIGN_UP, enableAnonymousUser: allowsIfOn('public-access') },
  }),
  refine('identitytoolkit.config', {
    permissions: { ...usualPermissions('firebaseauth.configs'), delete: [] },
    create: {
      setUp: { path: 'projects/*/identityPlatform:initializeAuth' },
      note: 'The create turns Identity Platform on in a project with billing. Nobody can turn it off again.',
    },
    dangers: { ...SIGN_UP, 'signIn.anonymous.enabled': allowsIfOn('public-access'), authorizedDomains: allowsEach() },
  }),
];
