import { allowsEach, allowsIfOn } from '../../../kit/access-widening.ts';
import { restricts } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('identitytoolkit', { product: 'Identity Platform' });

const SIGN_UP = { 'client.permissions.disabledUserSignup': restricts() };

export const refinement = [
  refine('identitytoolkit.tenants', {
    deletion: { holdsData: true },
    dangers: { ...SIGN_UP, enableAnonymousUser: allowsIfOn('public-access') },
  }),
  refine('identitytoolkit.config', {
    dangers: { ...SIGN_UP, 'signIn.anonymous.enabled': allowsIfOn('public-access'), authorizedDomains: allowsEach() },
  }),
];
