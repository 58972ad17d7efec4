/** By the words of a group of commands: the message that its `get`, `list`, `create` and other changes print. */
const GROUPS: Readonly<Record<string, string>> = {
  'certificate-manager certificate': 'certificatemanager/v1/certificate.Certificate',
  'cloud-registry v0 registry': 'cloudregistry/v1/registry.Registry',
  'compute disk': 'compute/v1/disk.Disk',
  'compute image': 'compute/v1/image.Image',
  'compute instance': 'compute/v1/instance.Instance',
  'compute snapshot-schedule': 'compute/v1/snapshot_schedule.SnapshotSchedule',
  'dns zone': 'dns/v1/dns_zone.DnsZone',
  'iam access-key': 'iam/v1/awscompatibility/access_key.AccessKey',
  'iam key': 'iam/v1/key.Key',
  'iam service-account': 'iam/v1/service_account.ServiceAccount',
  'iam user-account': 'iam/v1/user_account.UserAccount',
  'iam workload-identity federated-credential': 'iam/v1/workload/federated_credential.FederatedCredential',
  'iam workload-identity oidc federation': 'iam/v1/workload/oidc/federation.Federation',
  'kms symmetric-key': 'kms/v1/symmetric_key.SymmetricKey',
  'load-balancer network-load-balancer': 'loadbalancer/v1/network_load_balancer.NetworkLoadBalancer',
  'load-balancer target-group': 'loadbalancer/v1/target_group.TargetGroup',
  'lockbox payload': 'lockbox/v1/payload.Payload',
  'lockbox secret': 'lockbox/v1/secret.Secret',
  'logging group': 'logging/v1/log_group.LogGroup',
  'managed-kubernetes cluster': 'k8s/v1/cluster.Cluster',
  'managed-kubernetes node-group': 'k8s/v1/node_group.NodeGroup',
  'managed-postgresql cluster': 'mdb/postgresql/v1/cluster.Cluster',
  'managed-postgresql database': 'mdb/postgresql/v1/database.Database',
  'managed-postgresql hosts': 'mdb/postgresql/v1/cluster.Host',
  'managed-postgresql user': 'mdb/postgresql/v1/user.User',
  operation: 'operation/operation.Operation',
  'resource-manager folder': 'resourcemanager/v1/folder.Folder',
  'serverless api-gateway': 'serverless/apigateway/v1/apigateway.ApiGateway',
  'serverless container': 'serverless/containers/v1/container.Container',
  'serverless container revision': 'serverless/containers/v1/container.Revision',
  'serverless function': 'serverless/functions/v1/function.Function',
  'serverless function version': 'serverless/functions/v1/function.Version',
  'serverless trigger': 'serverless/triggers/v1/trigger.Trigger',
  'storage bucket': 'storage/v1/bucket.Bucket',
  'vpc address': 'vpc/v1/address.Address',
  'vpc gateway': 'vpc/v1/gateway.Gateway',
  'vpc network': 'vpc/v1/network.Network',
  'vpc route-table': 'vpc/v1/route_table.RouteTable',
  'vpc security-group': 'vpc/v1/security_group.SecurityGroup',
  'vpc subnet': 'vpc/v1/subnet.Subnet',
  'ydb database': 'ydb/v1/database.Database',
};

/** The commands that print another message, by their last words. */
const OTHERS: Readonly<Record<string, string>> = {
  'list-operations': 'operation/operation.Operation',
  'list-access-bindings': 'access/access.AccessBinding',
  'list-records': 'dns/v1/dns_zone_service.ListDnsZoneRecordSetsResponse',
  '-records': 'dns/v1/dns_zone_service.RecordSetDiff',
  'update-rule-meta': 'vpc/v1/security_group.SecurityGroupRule',
  'list-disks': 'compute/v1/disk.Disk',
  'list-snapshots': 'compute/v1/snapshot.Snapshot',
  'list-versions': 'lockbox/v1/secret.Version',
  'add-version': 'lockbox/v1/secret.Version',
  'schedule-version-destruction': 'lockbox/v1/secret.Version',
  'access-key create': 'iam/v1/awscompatibility/access_key_service.CreateAccessKeyResponse',
  'get-spec': 'serverless/apigateway/v1/apigateway_service.GetOpenapiSpecResponse',
};

/** The message that a command prints, alone or as a list. Throws for a command that these tables lack. */
export function messageOf(words: string): string {
  const other = Object.keys(OTHERS).find((end) => words.endsWith(end));
  const group = Object.keys(GROUPS).findLast((start) => `${words} `.startsWith(`${start} `));
  const found = OTHERS[other ?? ''] ?? GROUPS[group ?? ''];
  if (found === undefined) throw new TypeError(`no message is known for "yc ${words}"`);
  return found;
}
