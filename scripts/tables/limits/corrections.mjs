// The limits that a source has, and that Google does not hold a request to.

/** By service, each as `Type.member`. Such a field has no generated limit. */
export const NO_LIMIT = {
  alloydb: ['PscInstanceConfig.allowedConsumerProjects'],
  bigquery: ['TableFieldSchema.description'],
  // These bounds are those of one type of disk.
  compute: ['AttachedDisk.diskSizeGb', 'AttachedDiskInitializeParams.provisionedIops', 'Disk.provisionedIops'],
  hypercomputecluster: ['NewLustreConfig.capacityGb'],
};

/** Likewise, the fields that exclude no other. Google returns most of them beside their rival, so imports have both. */
export const NOT_EXCLUSIVE = {
  aiplatform: ['Endpoint.dedicatedEndpointEnabled'],
  cloudidentity: ['Membership.memberKey'],
  composer: ['NodeConfig.composerNetworkAttachment'],
  compute: [
    'AllocationSpecificSKUReservation.sourceInstanceTemplate',
    'Route.nextHopIlb',
    'Snapshot.sourceInstantSnapshot',
  ],
  container: [
    'BinaryAuthorization.enabled',
    'IPAllocationPolicy.clusterIpv4CidrBlock',
    'IPAllocationPolicy.servicesIpv4CidrBlock',
  ],
  iam: ['ServiceAccountKey.publicKeyData'],
  metastore: ['Service.tier', 'ScalingConfig.instanceSize'],
  tpu: ['Node.acceleratorType', 'Node.networkConfig'],
  vpcaccess: ['Connector.maxThroughput', 'Connector.minThroughput'],
};
