// The pages of Google's reference for the hand-written kinds that are no collection of an API.

const PERIMETER = ['accesscontextmanager', 'v1/accessPolicies.servicePerimeters'] as const;
const POLICY = ['iam', 'v1/Policy'] as const;

/** By the type that facts have. */
export const HAND_WRITTEN_PAGES: Readonly<Record<string, readonly [service: string, page: string]>> = {
  'accesscontextmanager.accessPolicies.servicePerimeters.egressPolicies': PERIMETER,
  'accesscontextmanager.accessPolicies.servicePerimeters.ingressPolicies': PERIMETER,
  'accesscontextmanager.accessPolicies.servicePerimeters.resources': PERIMETER,
  auditConfigs: POLICY,
  'bigquery.datasets.authorizations': ['bigquery', 'v2/datasets'],
  'billing-link': ['cloudbilling', 'v1/projects/updateBillingInfo'],
  binding: POLICY,
  'compute.projects.metadata': ['compute', 'v1/projects/setCommonInstanceMetadata'],
  serviceIdentities: ['serviceusage', 'v1beta1/services/generateServiceIdentity'],
  'servicenetworking.services.connections': ['servicenetworking', 'v1/services.connections'],
  sharedVpcHosts: ['compute', 'v1/projects/enableXpnHost'],
  sharedVpcServiceProjects: ['compute', 'v1/projects/enableXpnResource'],
};
