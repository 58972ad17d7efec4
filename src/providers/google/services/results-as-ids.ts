/**
 * The kinds that take an unknown `name` for a short one if the input has the other pieces of the full name. The URNs in
 * logs rest on this reading, so no kind joins or leaves the list.
 */
export const resultsAsIds = `
  accesscontextmanager.accessPolicies.accessLevels accesscontextmanager.accessPolicies.servicePerimeters
  artifactregistry.repositories cloudkms.keyRings cloudkms.keyRings.cryptoKeys compute.addresses compute.disks
  compute.firewallPolicies compute.firewallPolicies.associations compute.firewalls compute.forwardingRules
  compute.networks compute.networks.peerings compute.routers compute.routers.bgpPeers compute.routers.interfaces
  compute.routers.nats compute.routes compute.subnetworks dns.managedZones dns.managedZones.rrsets iam.roles
  iam.workloadIdentityPools iam.workloadIdentityPools.providers logging.buckets logging.sinks
  orgpolicy.customConstraints pubsub.subscriptions pubsub.topics secretmanager.secrets`
  .trim()
  .split(/\s+/);
