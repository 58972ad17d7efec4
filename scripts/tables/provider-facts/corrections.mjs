// What the generator can't take from the provider's definitions, and the facts that it must not take.

/**
 * The kinds of the resources that are written in Go, and of those whose link fits several kinds. A word after the kind
 * picks the collections that have it in their path.
 */
export const KINDS = {
  'apigee/DeveloperApp': 'apigee.developers.apps',
  'apigee/EnvgroupAttachment': 'apigee.envgroups.attachments',
  'apigee/EnvironmentKeyvaluemaps': 'apigee.environments.keyvaluemaps',
  'apigee/EnvironmentKeyvaluemapsEntries': 'apigee.environments.keyvaluemaps.entries',
  'apigee/InstanceAttachment': 'apigee.instances.attachments',
  'compute/FirewallPolicyAssociation': 'compute.firewallPolicies.associations locations',
  'compute/FirewallPolicyRule': 'compute.firewallPolicies.rules locations',
  'dialogflowcx/Tool': 'dialogflow.agents.tools',
  'dialogflowcx/ToolVersion': 'dialogflow.agents.tools.versions',
  'dialogflowcx/Version': 'dialogflow.agents.flows.versions',
  'parametermanager/ParameterVersion': 'parametermanager.parameters.versions',
  'parametermanagerregional/RegionalParameterVersion': 'parametermanager.parameters.versions',
  'vertexai/FeaturestoreEntitytypeFeature': 'aiplatform.featurestores.entityTypes.features',
  google_apikeys_key: 'apikeys.keys',
  google_app_engine_application: 'appengine.apps',
  google_assured_workloads_workload: 'assuredworkloads.workloads',
  google_bigquery_table: 'bigquery.datasets.tables',
  google_bigtable_authorized_view: 'bigtableadmin.instances.tables.authorizedViews',
  google_bigtable_instance: 'bigtableadmin.instances',
  google_bigtable_table: 'bigtableadmin.instances.tables',
  google_cloudbuild_worker_pool: 'cloudbuild.workerPools',
  google_clouddeploy_delivery_pipeline: 'clouddeploy.deliveryPipelines',
  google_clouddeploy_target: 'clouddeploy.targets',
  google_cloudfunctions_function: 'cloudfunctions.functions',
  google_composer_environment: 'composer.environments',
  google_composer_user_workloads_secret: 'composer.environments.userWorkloadsSecrets',
  google_compute_instance: 'compute.instances',
  google_compute_instance_group: 'compute.instanceGroups zones',
  google_compute_instance_group_manager: 'compute.instanceGroupManagers zones',
  google_compute_instance_template: 'compute.instanceTemplates global',
  google_compute_network_peering: 'compute.networks.peerings',
  google_compute_region_instance_group_manager: 'compute.instanceGroupManagers regions',
  google_compute_region_instance_template: 'compute.instanceTemplates regions',
  google_compute_security_policy: 'compute.securityPolicies projects/*/global',
  google_compute_target_pool: 'compute.targetPools',
  google_container_cluster: 'container.clusters',
  google_container_node_pool: 'container.clusters.nodePools',
  google_dataplex_asset: 'dataplex.lakes.assets',
  google_dataplex_lake: 'dataplex.lakes',
  google_dataplex_zone: 'dataplex.lakes.zones',
  google_dataproc_cluster: 'dataproc.clusters',
  google_dataproc_workflow_template: 'dataproc.workflowTemplates',
  google_dns_record_set: 'dns.managedZones.rrsets',
  google_firebaserules_release: 'firebaserules.releases',
  google_firebaserules_ruleset: 'firebaserules.rulesets',
  google_logging_billing_account_sink: 'logging.sinks billingAccounts',
  google_logging_folder_sink: 'logging.sinks folders',
  google_logging_organization_sink: 'logging.sinks organizations',
  google_logging_project_bucket_config: 'logging.buckets',
  google_logging_project_sink: 'logging.sinks projects',
  google_organization_iam_custom_role: 'iam.roles organizations',
  google_os_config_os_policy_assignment: 'osconfig.osPolicyAssignments',
  google_project_iam_custom_role: 'iam.roles projects',
  google_recaptcha_enterprise_key: 'recaptchaenterprise.keys',
  google_runtimeconfig_variable: 'runtimeconfig.configs.variables',
  google_service_account: 'iam.serviceAccounts',
  google_service_account_key: 'iam.serviceAccounts.keys',
  google_sql_database_instance: 'sqladmin.instances',
  google_sql_ssl_cert: 'sqladmin.instances.sslCerts',
  google_sql_user: 'sqladmin.instances.users',
  google_storage_bucket: 'storage.buckets',
  google_storage_transfer_job: 'storagetransfer.transferJobs',
};

/** These manage a part of another resource, or several at once, so their marks say nothing about the API's fields. */
export const PARTIAL_RESOURCES = [
  'accesscontextmanager/AccessLevels',
  'accesscontextmanager/ServicePerimeters',
  'apigee/AddonsConfig',
  'compute/NetworkPeeringRoutesConfig',
  'compute/RouterNatAddress',
  'redis/ClusterUserCreatedConnections',
  'sql/SourceRepresentationInstance',
];

/** A step's name says these, so it does not matter whether the provider sends or reads them. */
export const PARTS_OF_NAMES = ['parent', 'project', 'region', 'zone', 'location', 'bucket'];

/** The provider hides certificates and ids, which are no secrets. These are their names. */
export const PUBLIC_VALUES = [
  'accessKeyId',
  'caCertificate',
  'cert',
  'certificate',
  'clientCertificate',
  'clientId',
  'clusterCaCertificate',
  'oauth2ClientId',
  'pemCertificate',
  'secretManagerStoredClientKey',
  'tenantId',
];

/** Only a create takes these. The provider says so of the global or zonal collection, and lacks the regional field. */
export const ALSO_IMMUTABLE = { 'compute.backendBuckets': ['params'], 'compute.disks': ['params'] };

/** The facts that another source contradicts, by kind. */
export const DROPPED = {
  immutable: {
    // A recording of Google updates these.
    'developerconnect.insightsConfigs': ['artifactConfigs'],
  },
  updatable: {
    // The provider attaches another disk. No disk's key can be changed.
    'compute.instances': ['disks.diskEncryptionKey'],
  },
  notReturned: {
    // A binding is found by this field in Google's list.
    'cloudresourcemanager.tagBindings': ['tagValue'],
    // Recordings of Google return these.
    'certificatemanager.certificates': ['selfManaged'],
    'compute.backendServices': ['iap.oauth2ClientId'],
    'developerconnect.insightsConfigs': ['labels'],
  },
  input: {
    // Google's descriptions say that no request sets these.
    'alloydb.clusters': ['clusterType'],
    'alloydb.clusters.instances': ['observabilityConfig.trackWaitEventTypes'],
    'appengine.apps.services': ['id'],
    'cloudbuild.triggers': ['build.steps.timing'],
    'container.clusters': ['controlPlaneEndpointsConfig.dnsEndpointConfig.endpoint', 'currentNodeVersion'],
    'managedidentities.peerings': ['statusMessage'],
    'sqladmin.instances': ['replicationCluster.psaWriteEndpoint'],
    // The provider sets these by another call than the create or the update.
    'cloudbuild.bitbucketServerConfigs': ['connectedRepositories'],
    'compute.instances': ['status'],
    'spanner.instances.databases': ['versionRetentionPeriod'],
    'vmwareengine.privateClouds.clusters': ['datastoreMountConfig'],
  },
};
