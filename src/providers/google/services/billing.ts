// How Google bills the kinds that have no formula in their service's prices.ts. Any other kind counts as not priced.

import type { Billing } from '../../../core/prices/catalogue.ts';

/** A resource type, or `service.*` for the rest of a service's kinds. */
const KINDS: readonly (readonly [Billing, string])[] = [
  [
    'free',
    `organization folder project service serviceIdentities billing-link binding auditConfigs
    sharedVpcHosts sharedVpcServiceProjects
    accesscontextmanager.* apikeys.* billingbudgets.* cloudidentity.* cloudquotas.* cloudresourcemanager.*
    essentialcontacts.* iam.* iap.* orgpolicy.* servicenetworking.*
    alloydb.clusters.users bigquery.datasets.authorizations bigquery.datasets.routines
    bigtableadmin.instances.appProfiles cloudkms.keyRings
    certificatemanager.certificateMaps certificatemanager.certificateMaps.certificateMapEntries
    certificatemanager.dnsAuthorizations
    compute.externalVpnGateways compute.firewalls compute.healthChecks compute.httpHealthChecks
    compute.httpsHealthChecks compute.instanceGroups compute.instanceTemplates compute.networkEndpointGroups
    compute.networks compute.networks.peerings compute.projects.metadata compute.resourcePolicies compute.routers
    compute.routes compute.sslCertificates compute.sslPolicies compute.subnetworks compute.targetHttpProxies
    compute.targetHttpsProxies compute.targetPools compute.targetSslProxies compute.targetTcpProxies
    compute.targetVpnGateways compute.urlMaps compute.vpnGateways compute.targetInstances
    compute.firewallPolicies.associations compute.routers.bgpPeers compute.routers.interfaces
    dns.managedZones.rrsets dns.policies logging.exclusions logging.sinks monitoring.dashboards
    monitoring.notificationChannels pubsub.schemas
    sqladmin.instances.databases sqladmin.instances.sslCerts sqladmin.instances.users storage.hmacKeys`,
  ],
  [
    'by use',
    `cloudbuild.triggers cloudkms.keyRings.cryptoKeys cloudtasks.queues compute.backendBuckets compute.backendServices
    compute.firewallPolicies compute.firewallPolicies.rules
    eventarc.triggers firestore.* logging.* monitoring.* pubsub.* run.jobs secretmanager.secrets.versions
    storage.buckets.notificationConfigs workflows.workflows`,
  ],
  [
    'by stored data',
    `alloydb.clusters artifactregistry.repositories bigquery.datasets bigquery.datasets.tables
    bigtableadmin.instances.tables firestore.databases logging.buckets secretmanager.secrets
    spanner.instances.databases storage.buckets storage.buckets.objects`,
  ],
  [
    // Their fixed fees are shared, depend on other resources, or are not in the table.
    'not priced',
    `cloudscheduler.jobs composer.environments compute.forwardingRules compute.routers.nats compute.securityPolicies
    dns.managedZones`,
  ],
];

const BY_KIND = new Map(
  KINDS.flatMap(([billing, kinds]) => kinds.split(/\s+/).map((kind) => [kind, billing] as const)),
);

export function billingWithoutFormula(kind: string): Billing | undefined {
  return BY_KIND.get(kind) ?? BY_KIND.get(`${kind.split('.')[0]}.*`);
}
