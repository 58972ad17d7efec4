import { diagnostic } from '../../../../core/diagnostics.ts';
import { displayObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { allowsEach, allowsIfOn } from '../../../kit/access-widening.ts';
import { restricts } from '../../../kit/dangers.ts';
import { about } from '../../../kit/linking.ts';
import type { AfterRead } from '../../generic/model/hooks.ts';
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

/**
 * Plain Firebase Authentication has a config too. Its upgrade changes the bill and can't be undone, so no plan makes it.
 * A stack that has applied the step may mean to stay on that product, and so gets only a note.
 */
const tellOfFirebaseAuth: AfterRead = (seen, { live, target }) => {
  if (live.body['subtype'] !== 'FIREBASE_AUTH') return seen;
  const found = diagnostic(
    'IDENTITY_PLATFORM_OFF',
    'The project has plain Firebase Authentication, and this step only configures that.',
    {
      severity: target.recorded === undefined ? 'warning' : 'note',
      hint: 'For tenants, SAML or OIDC, upgrade to Identity Platform in the Firebase console, under Authentication.',
    },
  );
  return { ...seen, warnings: [...seen.warnings, about(target.declaration, found)] };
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
    hooks: { afterRead: tellOfFirebaseAuth },
    create: {
      setUp: { path: 'projects/*/identityPlatform:initializeAuth' },
      note: 'The create turns Identity Platform on in a project with billing. Nobody can turn it off again. The step does not upgrade a project that has plain Firebase Authentication.',
    },
    dangers: { ...SIGN_UP, 'signIn.anonymous.enabled': allowsIfOn('public-access'), authorizedDomains: allowsEach() },
  }),
];
