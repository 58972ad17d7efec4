import { expect, test } from 'vitest';
import { accountsIn } from '../../../../../src/providers/google/services/iam/acting-as.ts';

const email = 'web@shop.iam.gserviceaccount.com';
const ACCOUNT = `//iam.googleapis.com/projects/shop/serviceAccounts/${email}`;

test.each([
  [{ template: { serviceAccount: email } }, [ACCOUNT]],
  [{ oidcToken: { serviceAccountEmail: email } }, [ACCOUNT]],
  [{ serviceAccounts: [{ email }] }, [ACCOUNT]],
  [{ serviceAccount: `projects/-/serviceAccounts/${email}` }, [ACCOUNT]],
  [{ serviceAccount: '42-compute@developer.gserviceaccount.com' }, []],
  [{ targetServiceAccounts: [email], description: email }, []],
])('a resource with %j runs as %j', (fields, accounts) => {
  expect(accountsIn(fields)).toEqual(accounts);
});
