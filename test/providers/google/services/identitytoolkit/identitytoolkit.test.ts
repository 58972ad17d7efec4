import { expect, it } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';

const signUp = (disabledUserSignup: boolean) => ({ client: { permissions: { disabledUserSignup } } });
const anonymous = (enabled: boolean) => ({ signIn: { anonymous: { enabled } } });

it.each([
  ['tenants', signUp(true), signUp(false), 'public-access'],
  ['tenants', { enableAnonymousUser: false }, { enableAnonymousUser: true }, 'public-access'],
  ['config', signUp(true), signUp(false), 'public-access'],
  ['config', anonymous(false), anonymous(true), 'public-access'],
])('%s from %j to %j has the danger %s, and the way back has none', (kind, closed, open, danger) => {
  expect(kindsOf(`identitytoolkit.${kind}`, closed, open)).toEqual([danger]);
  expect(kindsOf(`identitytoolkit.${kind}`, open, closed)).toEqual([]);
});
