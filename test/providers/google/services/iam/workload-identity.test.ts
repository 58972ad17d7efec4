import { expect, test } from 'vitest';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { kindsOf } from '../../support/dangers.ts';

const PROVIDERS = 'iam.workloadIdentityPools.providers';
const mapping = (source: string) => ({ attributeMapping: { 'google.subject': source } });

test.each([
  [mapping('assertion.sub'), mapping('assertion.actor'), ['role-gained']],
  [mapping('assertion.sub'), { attributeMapping: {} }, []],
  [{ aws: { accountId: '1' } }, { aws: { accountId: '2' } }, ['role-gained']],
  [{ oidc: { jwksJson: 'a' } }, { oidc: { jwksJson: 'b' } }, ['role-gained']],
  [{ displayName: 'a' }, { displayName: 'b' }, []],
])('a provider that goes from %j to %j has the dangers %j', (before, after, dangers) => {
  expect(kindsOf(PROVIDERS, before, after)).toEqual(dangers);
});

test.each([
  [{}, true],
  [{ attributeCondition: "assertion.repository_owner == 'acme'" }, false],
  [{ disabled: true }, false],
])('a new provider with %j lets every identity of its issuer in: %s', (fields, isOpen) => {
  const dangers = googleCatalogue.dangersOf(PROVIDERS, {}, { name: 'x', ...fields });
  expect(JSON.stringify(dangers).includes('every identity of its issuer')).toBe(isOpen);
});

test.each(['iam.workloadIdentityPools', PROVIDERS, 'iam.workforcePools', 'iam.oauthClients'])(
  'enabling one of %s is a danger',
  (kind) => {
    expect(kindsOf(kind, { disabled: true }, { disabled: false })).toContain('protection-off');
  },
);
