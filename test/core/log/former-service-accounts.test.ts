import { expect, test } from 'vitest';
import { formerAccountsOf } from '../../../src/core/log/former-service-accounts.ts';

const runsAs = (serviceAccount: string) => ({ template: { serviceAccount } });

test('the accounts that updates have left add up, until the resource names one again', () => {
  expect(formerAccountsOf(runsAs('c'), runsAs('b'), ['a'])).toEqual(['a', 'b']);
  expect(formerAccountsOf(runsAs('a'), runsAs('c'), ['a', 'b'])).toEqual(['b', 'c']);
  expect(formerAccountsOf(runsAs('a'), runsAs('a'))).toEqual([]);
});

test("a resource that named no account had the cloud's default one", () => {
  expect(formerAccountsOf({ service_account_id: 'aje1' }, {})).toEqual(['default']);
});

test('a key file in a variable that is named like an account is not copied', () => {
  const older = { ...runsAs('a'), environment: { SERVICE_ACCOUNT: '{"private_key": "canary"}' } };
  expect(formerAccountsOf(runsAs('b'), older)).toEqual(['a']);
});
