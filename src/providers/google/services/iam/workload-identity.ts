import { canonicalJson } from '../../../../core/values/value.ts';
import { refine, usualPermissions } from '../../generic/model/refine.ts';

const POOLS = 'projects/{project}/locations/global/workloadIdentityPools';
const retention = { days: 30, undelete: true };

const pool = refine('iam.workloadIdentityPools', {
  knownInDepth: true,
  example: { project: 'acme-ci', name: 'github', displayName: 'GitHub Actions' },
  name: `${POOLS}/{name}`,
  fixed: ['mode'],
  retention,
  permissions: usualPermissions('iam.googleapis.com/workloadIdentityPools'),
  locations: ['global'],
  isBuiltIn: ({ name }) => String(name).endsWith('.goog'),
});

const provider = refine('iam.workloadIdentityPools.providers', {
  noun: 'workload identity provider',
  knownInDepth: true,
  example: {
    project: 'acme-ci',
    pool: 'github',
    name: 'actions',
    oidc: { issuerUri: 'https://token.actions.githubusercontent.com' },
    attributeMapping: { 'google.subject': 'assertion.sub' },
    attributeCondition: "assertion.repository_owner == 'acme'",
  },
  name: [`${POOLS}/{pool}/providers/{name}`, '{pool}/providers/{name}'],
  same: { 'oidc.jwksJson': (declared, live) => normalJson(String(declared)) === normalJson(String(live)) },
  retention,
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
