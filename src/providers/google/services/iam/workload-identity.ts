import { canonicalJson } from '../../../../core/values/value.ts';
import { protects, restricts } from '../../../kit/dangers.ts';
import { refine, usualPermissions } from '../../generic/model/refine.ts';

const POOLS = 'projects/{project}/locations/global/workloadIdentityPools';
const retention = { days: 30, undelete: true };

const pool = refine('iam.workloadIdentityPools', {
  example: { project: 'acme-ci', name: 'github', displayName: 'GitHub Actions' },
  naming: { templates: `${POOLS}/{name}` },
  changes: { knownInDepth: true, fixed: ['mode'] },
  deletion: { retention },
  import: { locations: ['global'], isBuiltIn: ({ name }) => String(name).endsWith('.goog') },
  permissions: usualPermissions('iam.googleapis.com/workloadIdentityPools'),
  dangers: { disabled: protects() },
});

const provider = refine('iam.workloadIdentityPools.providers', {
  noun: 'workload identity provider',
  example: {
    project: 'acme-ci',
    pool: 'github',
    name: 'actions',
    oidc: { issuerUri: 'https://token.actions.githubusercontent.com' },
    attributeMapping: { 'google.subject': 'assertion.sub' },
    attributeCondition: "assertion.repository_owner == 'acme'",
  },
  naming: { templates: [`${POOLS}/{pool}/providers/{name}`, '{pool}/providers/{name}'] },
  changes: { knownInDepth: true },
  compare: { same: { 'oidc.jwksJson': (declared, live) => normalJson(String(declared)) === normalJson(String(live)) } },
  dangers: { attributeCondition: restricts(), disabled: protects() },
  deletion: { retention },
  permissions: usualPermissions('iam.googleapis.com/workloadIdentityPoolProviders'),
});

function normalJson(text: string): string {
  try {
    return canonicalJson(JSON.parse(text));
  } catch {
    return text;
  }
}

export const refinement = [pool, provider];
