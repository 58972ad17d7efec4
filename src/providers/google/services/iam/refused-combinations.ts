import { valueAt } from '../../../../core/value-paths.ts';
import type { Combination, Combinations } from '../../definition/refused-combinations.ts';

/** Each of these issues tokens to all of its customers. */
const SHARED_ISSUER = /^https:\/\/(token\.actions\.githubusercontent\.com|gitlab\.com|app\.terraform\.io)\/?$/;

const conditionOfSharedIssuer: Combination = (provider) => {
  const issuer = String(valueAt(provider, 'oidc.issuerUri'));
  if (!SHARED_ISSUER.test(issuer) || provider['attributeCondition']) return [];
  const detail = `Anybody can get a token from ${issuer}, so Google takes no provider for it without an attributeCondition.`;
  return [
    {
      path: ['oidc', 'issuerUri'],
      detail,
      hint: "write an attributeCondition that admits only your organisation's tokens",
    },
  ];
};

export const combinations: Combinations = { 'iam.workloadIdentityPools.providers': [conditionOfSharedIssuer] };
