// Where each input goes in Yandex's API, and where `infra` differs from the protos on purpose.

interface Request {
  readonly message: string;
  /**
   * The fields whose paths are not those of their inputs. An entry also covers all that is inside its input. A path
   * after `<message>:` is in another request.
   */
  readonly paths?: Readonly<Record<string, string>>;
}

const under = (start: string, keys: string) => Object.fromEntries(keys.split(' ').map((key) => [key, start + key]));

const REVISION = 'serverless/containers/v1/container_service.DeployContainerRevisionRequest:';
const VERSION = 'serverless/functions/v1/function_service.CreateFunctionVersionRequest:';
const BUCKET_UPDATE = 'storage/v1/bucket_service.UpdateBucketRequest:';
const ADD_DOMAIN = 'serverless/apigateway/v1/apigateway_service.AddDomainRequest:';
const BINDINGS = 'access/access.UpdateAccessBindingsRequest';
const INVOKE = 'rule.logging.invoke_function.';

const runtimeIn = (start: string) => ({
  ...under(start, 'concurrency service_account_id log_options'),
  memory_mib: `${start}resources.memory`,
  execution_timeout_seconds: `${start}execution_timeout`,
  network_id: `${start}connectivity.network_id`,
  lockbox_variables: `${start}secrets`,
});

const windowIn = (policy: string) => {
  const windows = `${policy}.maintenance_window.weekly_maintenance_window.days_of_week`;
  return {
    maintenance_policy: policy,
    'maintenance_policy.maintenance_window': windows,
    'maintenance_policy.maintenance_window.day': `${windows}.days`,
  };
};

const GRANT_TARGETS =
  'folder lockbox kms_key registry container function dns_zone cluster target_service_account log_group api_gateway ydb_database cloud';

export const REQUESTS: Readonly<Record<string, Request>> = {
  network: { message: 'vpc/v1/network_service.CreateNetworkRequest' },
  gateway: { message: 'vpc/v1/gateway_service.CreateGatewayRequest' },
  subnet: { message: 'vpc/v1/subnet_service.CreateSubnetRequest', paths: { ipv4_cidr: 'v4_cidr_blocks' } },
  route_table: { message: 'vpc/v1/route_table_service.CreateRouteTableRequest' },
  address: {
    message: 'vpc/v1/address_service.CreateAddressRequest',
    paths: { zone_id: 'external_ipv4_address_spec.zone_id' },
  },
  security_group: {
    message: 'vpc/v1/security_group_service.CreateSecurityGroupRequest',
    paths: {
      rules: 'rule_specs',
      'rules.protocol': 'rule_specs.protocol_name',
      'rules.cidr': 'rule_specs.cidr_blocks.v4_cidr_blocks',
      'rules.cidrs': 'rule_specs.cidr_blocks.v4_cidr_blocks',
      'rules.predefined': 'rule_specs.predefined_target',
      'rules.port': 'rule_specs.ports.from_port',
      'rules.from_port': 'rule_specs.ports.from_port',
      'rules.to_port': 'rule_specs.ports.to_port',
    },
  },
  disk: {
    message: 'compute/v1/disk_service.CreateDiskRequest',
    paths: { type: 'type_id', size_gib: 'size', block_size_kib: 'block_size' },
  },
  instance: {
    message: 'compute/v1/instance_service.CreateInstanceRequest',
    paths: {
      ...under('resources_spec.', 'cores core_fraction gpus'),
      memory_gib: 'resources_spec.memory',
      subnet_id: 'network_interface_specs.subnet_id',
      security_group_id: 'network_interface_specs.security_group_ids',
      security_group_ids: 'network_interface_specs.security_group_ids',
      ipv4_address: 'network_interface_specs.primary_v4_address_spec.address',
      preemptible: 'scheduling_policy.preemptible',
      secondary_disks: 'secondary_disk_specs',
    },
  },
  snapshot_schedule: {
    message: 'compute/v1/snapshot_schedule_service.CreateSnapshotScheduleRequest',
    paths: {
      cron_expression: 'schedule_policy.expression',
      retention_period_hours: 'retention_period',
      disks: 'disk_ids',
      'disks.disk_id': 'disk_ids',
      snapshot_description: 'snapshot_spec.description',
      snapshot_labels: 'snapshot_spec.labels',
    },
  },
  ydb_database: {
    message: 'ydb/v1/database_service.CreateDatabaseRequest',
    paths: {
      storage_size_gib: 'serverless_database.storage_size_limit',
      throttling_rcu: 'serverless_database.throttling_rcu_limit',
      provisioned_rcu: 'serverless_database.provisioned_rcu_limit',
    },
  },
  certificate: {
    message: 'certificatemanager/v1/certificate_service.RequestNewCertificateRequest',
    paths: { challenge: 'challenge_type' },
  },
  registry: {
    message: 'cloudregistry/v1/registry_service.CreateRegistryRequest',
    paths: { registry_kind: 'kind', registry_type: 'type' },
  },
  dns_zone: {
    message: 'dns/v1/dns_zone_service.CreateDnsZoneRequest',
    paths: { network_id: 'private_visibility.network_ids', network_ids: 'private_visibility.network_ids' },
  },
  dns_record_set: {
    message: 'dns/v1/dns_zone_service.UpsertRecordSetsRequest',
    paths: under('merges.', 'name type ttl data'),
  },
  service_account: { message: 'iam/v1/service_account_service.CreateServiceAccountRequest' },
  access_key: { message: 'iam/v1/awscompatibility/access_key_service.CreateAccessKeyRequest' },
  authorized_key: { message: 'iam/v1/key_service.CreateKeyRequest' },
  federation: { message: 'iam/v1/workload/oidc/federation_service.CreateFederationRequest' },
  federated_credential: { message: 'iam/v1/workload/federated_credential_service.CreateFederatedCredentialRequest' },
  grant: {
    message: BINDINGS,
    paths: {
      role: 'access_binding_deltas.access_binding.role_id',
      service_account_id: 'access_binding_deltas.access_binding.subject.id',
      ...Object.fromEntries(GRANT_TARGETS.split(' ').map((name) => [`${name}_id`, 'resource_id'])),
    },
  },
  kms_key: {
    message: 'kms/v1/symmetric_key_service.CreateSymmetricKeyRequest',
    paths: { rotation_period_hours: 'rotation_period' },
  },
  lockbox_secret: { message: 'lockbox/v1/secret_service.CreateSecretRequest' },
  lockbox_version: {
    message: 'lockbox/v1/secret_service.AddVersionRequest',
    paths: {
      lockbox_id: 'secret_id',
      key: 'payload_entries.key',
      data: 'payload_entries.text_value',
      entries: 'payload_entries',
      'entries.data': 'payload_entries.text_value',
    },
  },
  logging_group: {
    message: 'logging/v1/log_group_service.CreateLogGroupRequest',
    paths: { retention_period_hours: 'retention_period' },
  },
  resourcemanager_folder: { message: 'resourcemanager/v1/folder_service.CreateFolderRequest' },
  kubernetes_cluster: {
    message: 'k8s/v1/cluster_service.CreateClusterRequest',
    paths: {
      ...under('master_spec.', 'version security_group_ids master_logging'),
      ...windowIn('master_spec.maintenance_policy'),
      security_group_id: 'master_spec.security_group_ids',
      master_locations: 'master_spec.locations',
      kms_key_id: 'kms_provider.key_id',
      cluster_ipv4_range: 'ip_allocation_policy.cluster_ipv4_cidr_block',
      service_ipv4_range: 'ip_allocation_policy.service_ipv4_cidr_block',
      node_ipv4_cidr_mask_size: 'ip_allocation_policy.node_ipv4_cidr_mask_size',
    },
  },
  kubernetes_node_group: {
    message: 'k8s/v1/node_group_service.CreateNodeGroupRequest',
    paths: {
      ...under('node_template.resources_spec.', 'cores core_fraction'),
      ...windowIn('maintenance_policy'),
      zone_id: 'allocation_policy.locations.zone_id',
      locations: 'allocation_policy.locations',
      subnet_id: 'node_template.network_interface_specs.subnet_ids',
      security_group_id: 'node_template.network_interface_specs.security_group_ids',
      platform_id: 'node_template.platform_id',
      memory_gib: 'node_template.resources_spec.memory',
      disk_size_gib: 'node_template.boot_disk_spec.disk_size',
      disk_type_id: 'node_template.boot_disk_spec.disk_type_id',
      preemptible: 'node_template.scheduling_policy.preemptible',
      container_runtime: 'node_template.container_runtime_settings.type',
      node_name: 'node_template.name',
      network_acceleration_type: 'node_template.network_settings.type',
      fixed_size: 'scale_policy.fixed_scale.size',
      auto_scale: 'scale_policy.auto_scale',
      'auto_scale.min': 'scale_policy.auto_scale.min_size',
      'auto_scale.max': 'scale_policy.auto_scale.max_size',
      'auto_scale.initial': 'scale_policy.auto_scale.initial_size',
    },
  },
  target_group: { message: 'loadbalancer/v1/target_group_service.CreateTargetGroupRequest' },
  network_balancer: {
    message: 'loadbalancer/v1/network_load_balancer_service.CreateNetworkLoadBalancerRequest',
    paths: {
      listeners: 'listener_specs',
      'listeners.subnet_id': 'listener_specs.internal_address_spec.subnet_id',
      'listeners.address': 'listener_specs.internal_address_spec.address',
      'target_groups.health_check_interval_seconds': 'attached_target_groups.health_checks.interval',
      'target_groups.health_check_timeout_seconds': 'attached_target_groups.health_checks.timeout',
      'target_groups.healthy_threshold': 'attached_target_groups.health_checks.healthy_threshold',
      'target_groups.unhealthy_threshold': 'attached_target_groups.health_checks.unhealthy_threshold',
      target_groups: 'attached_target_groups',
      'target_groups.health_check_port': 'attached_target_groups.health_checks.http_options.port',
      'target_groups.health_check_path': 'attached_target_groups.health_checks.http_options.path',
    },
  },
  postgresql_cluster: {
    message: 'mdb/postgresql/v1/cluster_service.CreateClusterRequest',
    paths: {
      ...under('config_spec.', 'version backup_retain_period_days backup_window_start performance_diagnostics'),
      ...under('config_spec.pooler_config.', 'pooling_mode pool_discard'),
      ...under('config_spec.resources.', 'resource_preset_id disk_type_id'),
      disk_size_gib: 'config_spec.resources.disk_size',
      hosts: 'host_specs',
      security_group_id: 'security_group_ids',
      serverless_access: 'config_spec.access.serverless',
      datalens_access: 'config_spec.access.data_lens',
      datatransfer_access: 'config_spec.access.data_transfer',
      websql_access: 'config_spec.access.web_sql',
      yandexquery_access: 'config_spec.access.yandex_query',
      maintenance_window: 'maintenance_window.weekly_maintenance_window',
      postgresql_config: 'config_spec.postgresql_config_17',
    },
  },
  postgresql_database: {
    message: 'mdb/postgresql/v1/database_service.CreateDatabaseRequest',
    paths: {
      ...under('database_spec.', 'name owner lc_collate lc_ctype template_db'),
      extensions: 'database_spec.extensions.name',
    },
  },
  postgresql_user: {
    message: 'mdb/postgresql/v1/user_service.CreateUserRequest',
    paths: {
      ...under('user_spec.', 'name password conn_limit grants login'),
      permissions: 'user_spec.permissions.database_name',
    },
  },
  serverless_container: {
    message: 'serverless/containers/v1/container_service.CreateContainerRequest',
    paths: {
      ...runtimeIn(REVISION),
      ...under(`${REVISION}resources.`, 'cores core_fraction'),
      image: `${REVISION}image_spec.image_url`,
      command: `${REVISION}image_spec.command.command`,
      args: `${REVISION}image_spec.args.args`,
      environment: `${REVISION}image_spec.environment`,
      min_instances: `${REVISION}provision_policy.min_instances`,
    },
  },
  serverless_function: {
    message: 'serverless/functions/v1/function_service.CreateFunctionRequest',
    paths: {
      ...runtimeIn(VERSION),
      ...under(VERSION, 'runtime entrypoint environment'),
      tags: `${VERSION}tag`,
      package_bucket_name: `${VERSION}package.bucket_name`,
      package_object_name: `${VERSION}package.object_name`,
      package_sha256: `${VERSION}package.sha256`,
    },
  },
  serverless_api_gateway: {
    message: 'serverless/apigateway/v1/apigateway_service.CreateApiGatewayRequest',
    paths: {
      spec: 'openapi_spec',
      execution_timeout_seconds: 'execution_timeout',
      network_id: 'connectivity.network_id',
      domains: ADD_DOMAIN,
      'domains.domain': `${ADD_DOMAIN}domain_name`,
      'domains.certificate_id': `${ADD_DOMAIN}certificate_id`,
    },
  },
  serverless_trigger: {
    message: 'serverless/triggers/v1/trigger_service.CreateTriggerRequest',
    paths: {
      ...under('rule.timer.', 'cron_expression payload'),
      ...under('rule.object_storage.', 'bucket_id prefix suffix'),
      ...under('rule.logging.', 'log_group_id levels'),
      ...under(INVOKE, 'function_id function_tag service_account_id retry_settings dead_letter_queue'),
      'retry_settings.interval_seconds': `${INVOKE}retry_settings.interval`,
      events: 'rule.object_storage.event_type',
      queue_id: 'rule.message_queue.queue_id',
      queue_service_account_id: 'rule.message_queue.service_account_id',
      resource_types: 'rule.logging.resource_type',
      resource_ids: 'rule.logging.resource_id',
      stream_names: 'rule.logging.stream_name',
      batch_size: 'rule.logging.batch_settings.size',
      batch_cutoff_seconds: 'rule.logging.batch_settings.cutoff',
      container_id: 'rule.logging.invoke_container.container_id',
      container_path: 'rule.logging.invoke_container.path',
    },
  },
  storage_bucket: {
    message: 'storage/v1/bucket_service.CreateBucketRequest',
    paths: {
      ...under(BUCKET_UPDATE, 'versioning cors lifecycle_rules website_settings policy'),
      labels: 'tags',
      max_size_gib: 'max_size',
      grants: `${BUCKET_UPDATE}acl.grants`,
      'grants.service_account_id': `${BUCKET_UPDATE}acl.grants.grantee_id`,
      'grants.access': `${BUCKET_UPDATE}acl.grants.permission`,
      public_read: 'anonymous_access_flags.read',
      public_list: 'anonymous_access_flags.list',
      public_config_read: 'anonymous_access_flags.config_read',
      kms_key_id: `${BUCKET_UPDATE}encryption.rules.kms_master_key_id`,
    },
  },
};

/**
 * By reason. A difference is `<kind>.<input>:<sort>`, in which `*` stands for any characters. The sorts are `unsent`
 * (no field has the input), `type`, and `more-<aspect>` or `fewer-<aspect>` for an input that takes more or fewer
 * values than the rule of its field. protos-bounds.slow.test.ts lists the bounds that depend on other inputs.
 */
export const DELIBERATE: Readonly<Record<string, string>> = {
  'An id or a zone has the one form that the cloud issues, so that nothing else reaches a command.': `*_id:fewer-lengths
    dns_zone.network_id*:more-lengths *.log_options.*_id:*-characters *.master_logging.*_id:*-characters`,
  'infra adds seven labels of its own.': '*.labels:fewer-elements',
  'infra or yc uses it, and no request has it.': `*.revision:unsent *.allow_restart:unsent *.*_file:unsent
    *.*_entry:unsent access_key.lockbox_id:unsent authorized_key.lockbox_id:unsent lockbox_version.*generate:unsent
    instance.*_sha256:unsent certificate.serial:unsent serverless_function.source_path:unsent
    serverless_function.archive:unsent
    disk.image_family:unsent disk.image_folder_id:unsent`,
  'It becomes part of the metadata.': `instance.ssh_*:unsent kubernetes_node_group.ssh_*:unsent
    instance.os_login:unsent instance.serial_port:unsent instance.file_variables:unsent`,
  'A boolean stands for ENABLED or DISABLED.': 'instance.metadata_options.*:type',
  'It says which members the request has.': `*.nat:unsent disk.blank:unsent dns_zone.visibility:unsent
    kubernetes_cluster.public_ip:unsent kubernetes_cluster.network_policy_provider:unsent
    serverless_trigger.type:unsent`,
  'It has the form that the flag of yc takes.': `grant.subject:unsent storage_bucket.acl:type
    *.maintenance_window.start_time:type *.backup_window_start:type *.node_taints:type`,
  'The protos have it since this release of the SDK was made.':
    'service_account.expires_at:unsent registry.registry_kind:more-choices',
  'An element may name a step in place of an id.': 'snapshot_schedule.disks:type',
  'No step gives full control, and the other permissions are for objects.':
    'storage_bucket.grants.access:fewer-choices',
  'Versions are compared as numbers.': 'postgresql_cluster.version:type',
  'A specification is compared value by value, and sent as a string.': 'serverless_api_gateway.spec:type',
  "The table of the platforms decides, and is newer than the protos' list.": `instance.cores:more-values
    instance.gpus:more-values
    instance.core_fraction:*-values instance.memory_gib:*-values kubernetes_node_group.cores:fewer-values
    kubernetes_node_group.core_fraction:fewer-values kubernetes_node_group.memory_gib:fewer-values`,
  "Yandex's manual allows a host name with dots.": 'instance.hostname:more-characters',
  'An update attaches the disks that a create has no room for.': 'instance.secondary_disks:more-elements',
  'This is the limit of a disk with the usual block size.': 'disk.size_gib:fewer-values',
  "Yandex's manual has the narrower limit.": `network_balancer.listeners:fewer-elements
    network_balancer.target_groups:fewer-elements kubernetes_node_group.disk_size_gib:fewer-values
    *.memory_mib:fewer-values *.environment:fewer-lengths`,
  'The protos have no upper bound, and infra has one against typing errors.': `kubernetes_node_group.fixed_size:fewer-values
    kubernetes_node_group.auto_scale.*:fewer-values postgresql_user.conn_limit:fewer-values`,
  'The value 0 means the default, which a read would show as another number.': `*.execution_timeout_seconds:fewer-values
    serverless_function.concurrency:fewer-values serverless_container.cores:fewer-values
    serverless_container.core_fraction:fewer-values *.node_ipv4_cidr_mask_size:fewer-values`,
  'yc would take a name that starts with "-", or with another sign, for a flag.': `postgresql_*.name:fewer-characters
    postgresql_database.owner:fewer-characters postgresql_database.template_db:fewer-characters`,
  'The protos limit only the length, and infra checks the form too.': `serverless_trigger.cron_expression:fewer-lengths
    federation.issuer:fewer-lengths federation.jwks_url:fewer-lengths
    logging_group.data_stream:fewer-lengths kubernetes_node_group.node_name:fewer-lengths`,
  'infra adds the final dot, which counts.': 'dns_record_set.name:fewer-lengths',
  "A queue's trigger takes 0. The check of the whole step refuses it for the other types.":
    'serverless_trigger.batch_cutoff_seconds:more-values',
  'Remote and virtual registries need properties, for which there is no input.': 'registry.registry_type:fewer-choices',
};
