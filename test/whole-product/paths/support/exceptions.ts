// The differences from a fresh cloud that no run needs to name.

interface Exception {
  /** Matches a finding, such as `stays: <resource>: <path> = <value>`. */
  readonly fits: RegExp;
  /** If set, it holds only for the edits whose names match. */
  readonly edit?: RegExp;
  readonly reason: string;
}

export const EXCEPTIONS: Readonly<Record<string, Exception>> = {
  'an API that another has enabled': {
    fits: /^stays: projects\/\S+: services\.artifactregistry\.googleapis\.com\.state = ENABLED$/,
    reason: 'Google enables it along with Cloud Run. No step has declared it, so none disables it.',
  },
  'an API that has left the playbook': {
    fits: /^stays: projects\/\S+: services\.(pubsub|run)\.googleapis\.com\.state = ENABLED$/,
    edit: / services(\.\d+)?: dropped$/,
    reason: 'A prune only ends the claim on it, since other services may need it.',
  },
  'a disk that grows by itself': {
    fits: /^\w+: \/\/sqladmin\/\S+: settings\.dataDiskSizeGb = \d+, with only a warning$/,
    edit: / disk_gb: /,
    reason: "The declared size is the least one, and Cloud SQL can't shrink a disk in an update. The plan says so.",
  },
  'an earlier version of a secret': {
    fits: /^stays: \/\/secretmanager\/\S+\/versions\/\d+$/,
    reason: 'A rotation adds a version, and running programs may still read the one before.',
  },
  "an object's noncurrent version": {
    fits: /^stays: \/\/storage\/b\/\S+\/noncurrent\/\S+$/,
    reason: 'The bucket has versioning, whose purpose is to keep what is overwritten or deleted.',
  },
  "an existing object's storage class": {
    fits: /^\w+: \/\/storage\/b\/\S+\/o\/\S+: storageClass = /,
    edit: / storageClass: /,
    reason: "A bucket's class is only the default for new objects.",
  },
  'a soft-deleted role or identity provider': {
    fits: /^stays: \/\/iam\/\S+\/(roles|providers|workloadIdentityPools)\/[^/\s]+ \(deleted\)$/,
    reason: 'Google keeps it for some weeks, during which it has no effect.',
  },
  'the settings of a feature that is off': {
    fits: /^stays: \/\/(compute|container)\/\S+: (logConfig\.aggregationInterval|cdnPolicy\.(\w+Ttl = (3600|86400)$|requestCoalescing|cacheKeyPolicy)|autoscaling\.locationPolicy|\S+ipEndpointsConfig\.enablePublicEndpoint)/,
    edit: /(logConfig(\.enable)?|enableCDN|autoscaling(\.enabled)?|ipEndpointsConfig\.enabled): (dropped|false|null)$/,
    reason: 'Google filled them in while the feature was on. No step has declared them, and they have no effect now.',
  },
  'a switch that Compute keeps as false': {
    fits: /^stays: \/\/compute\/\S+: (logConfig\.enable|cdnPolicy\.negativeCaching) = false$/,
    reason: 'It is off, as it is in a resource that never had it.',
  },
  "a cluster's closed DNS endpoint": {
    fits: /^stays: \/\/container\/\S+: controlPlaneEndpointsConfig\.dnsEndpointConfig\.allowExternalTraffic = false$/,
    reason: 'Only `false` closes it in an update. It is closed in a cluster that never had the switch, too.',
  },
  "a cluster's public nodes": {
    fits: /^stays: \/\/container\/\S+: networkConfig\.defaultEnablePrivateNodes = false$/,
    reason: 'The update spells out the default, which a create leaves out.',
  },
  "a small tier's edition": {
    fits: /^a false alarm: settings\.edition: /,
    edit: / settings\.edition: dropped$/,
    reason: 'Without an edition, Google refuses that tier in a create. Only the realistic emulator does.',
  },
  "a NAT's usual timeout": {
    fits: /^stays: \/\/compute\/\S+: nats\[\w+\]\.udpIdleTimeoutSec = 30$/,
    reason: "The clear sends Google's default, which a create leaves out.",
  },
  "a bucket's first grants": {
    fits: /^stays: the policy of \/\/storage\/\S+: bindings\[roles\/storage\.legacyObject\w+ project(Owner|Editor|Viewer):/,
    edit: / iamConfiguration/,
    reason: 'Google gives them to a bucket that is created with uniform access, in place of the default ACL.',
  },
  "a pool's disk size of zero": {
    fits: /^the apply fails: error\[VALUE_NOT_KEPT\].* config\.diskSizeGb \(\d+ in place of 0\)/,
    edit: /diskSizeGb: 0$/,
    reason: 'GKE takes 0 for its default in a create, and for no change in an update. The apply fails, and says so.',
  },
  "a deleted key's entries": {
    // The description is the marker of whichever step wrote to the shared secret last.
    fits: /^(stays: lockbox secret \S+: parts\.versions\.entries\[(id|value|json|pem)\]|\w+: lockbox secret \S+: parts\.versions\.description = infra step=)/,
    edit: / \w+_entry: dropped$/,
    reason: 'The step gets the key that a create makes. The old key no longer works, and the plan names its entries.',
  },
  'a Lockbox version that awaits its destruction': {
    fits: /^stays: lockbox secret \S+: parts\.versions\./,
    reason: 'Lockbox destroys a deleted version only after a waiting period.',
  },
  "a machine's usual metadata options": {
    fits: /^stays: instance \S+: metadataOptions\.(\w+_endpoint = ENABLED|aws_v1_http_token = DISABLED)$/,
    reason: 'An update spells out the options that a create leaves to the cloud, with the same values.',
  },
  "a zero that Yandex's API omits": {
    fits: /^\w+: [\w -]+ <\S+>: (\S+\.)?(\w*description = ""|(deletion_protection|deletionProtection|awaitsAddress) = false|(gpus|max_size) = 0|serviceAccountId = "")$/,
    reason: 'The fake stores what an update has sent. These fields have no state between zero and unset.',
  },
  "a default of Yandex's that an update spells out": {
    fits: /^stays: [\w -]+ <\S+>: \S*(serial-port-enable = 0|backup_window_start\.hours = 22|pooling_mode = SESSION|core_fraction = 100|network_settings\.type = STANDARD|master_logging\.folder_id = #)$/,
    reason: 'A create leaves it to the cloud, which means the same value.',
  },
  'the numbers of a feature that is off on Yandex': {
    fits: /^stays: [\w -]+ <\S+>: \S+\.(\w+_sampling_interval|throttling_rcu_limit) = \d+$/,
    edit: / (performance_diagnostics|throttling_rcu): dropped$/,
    reason: 'The update turns the switch off, and they have no effect then.',
  },
  "a machine's input that only a create uses": {
    fits: /, with only a warning$/,
    edit: / (ssh_username|user_data_\w+): dropped$/,
    reason: 'cloud-init reads it at the first boot. The plan warns, and only a new machine would differ.',
  },
  'a removed password': {
    fits: /^a false alarm: password: /,
    edit: / password: dropped$/,
    reason: 'The old password still works. The comparison leaves passwords out, because each generated one differs.',
  },
  "a gateway's lowest log level": {
    fits: /^stays: serverless api-gateway \S+: row\.log_options\.min_level = TRACE$/,
    reason: "`yc` can't remove a level, and the lowest one lets all entries pass too.",
  },
};
