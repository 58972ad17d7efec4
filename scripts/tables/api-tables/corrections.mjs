// Facts that the discovery documents leave out or get wrong.

/**
 * The versions that have no public discovery document, and get their table from the protos. A newer version of kinds
 * that have a table already does not belong here: it would become their default, and change the requests of old plans.
 */
export const FROM_PROTOS = {
  chronicle: ['v1'],
  cloudquotas: ['v1', 'v1beta'],
  cloudsecuritycompliance: ['v1'],
  edgecontainer: ['v1'],
  edgenetwork: ['v1'],
  gkemulticloud: ['v1'],
  iam: ['v3', 'v3beta'],
  licensemanager: ['v1'],
  lustre: ['v1'],
  memorystore: ['v1', 'v1beta'],
  modelarmor: ['v1', 'v1beta'],
  privilegedaccessmanager: ['v1'],
  securitycentermanagement: ['v1'],
  storageinsights: ['v1'],
  vectorsearch: ['v1', 'v1beta'],
};

/** The resources that have settings, where the document lets the custom method `word` take any name. */
export const SETTINGS = {
  iap: {
    word: 'iapSettings',
    owners: [
      'organizations/*',
      'folders/*',
      'projects/*',
      'projects/*/iap_web',
      'projects/*/iap_web/*',
      'projects/*/iap_web/*/services/*',
      'projects/*/iap_web/*/services/*/versions/*',
    ],
  },
};

/** Where a create carries the name, by service and last word of the collection. `null`: Google gives the name. */
export const NAME_FIELDS = {
  'accesscontextmanager gcpUserAccessBindings': null,
  'apigee developers': { email: '{id}' },
  'apigee attachments': null,
  'apigee organizations': {},
  'appengine apps': { id: '{id}' },
  'appengine domainMappings': { id: '{id}' },
  'appengine ingressRules': { priority: '{id}' },
  'appengine versions': { id: '{id}' },
  'assuredworkloads workloads': null,
  'bigquerydatatransfer transferConfigs': null,
  'chronicle dataTableRows': null,
  'chronicle findingsRefinements': null,
  'chronicle retrohunts': null,
  'chronicle rules': null,
  'cloudbuild triggers': { name: '{id}' },
  'cloudresourcemanager projects': { projectId: '{id}' },
  'cloudresourcemanager tagValues': null,
  'datacatalog policyTags': null,
  'datacatalog taxonomies': null,
  'dataflow jobs': null,
  'dataform folders': null,
  'dataform teamFolders': null,
  'dataproc clusters': { clusterName: '{id}', projectId: '{1}' },
  'discoveryengine sessions': { name: '{name}' },
  'dns changes': null,
  'dns rrsets': { name: '{-2}', type: '{id}' },
  'gkehub fleets': {},
  'iam serviceAccounts': { accountId: '{user}' },
  'logging metrics': { name: '{id}' },
  'managedidentities domains': { '?domainName': '{id}' },
  'monitoring metricDescriptors': { type: '{id}' },
  'monitoring uptimeCheckConfigs': null,
  'privilegedaccessmanager grants': null,
  'recaptchaenterprise firewallpolicies': null,
  'recaptchaenterprise keys': null,
  'securitycentermanagement eventThreatDetectionCustomModules': null,
  'securitycentermanagement securityHealthAnalyticsCustomModules': null,
  'spanner databases': { createStatement: 'CREATE DATABASE `{id}`' },
  'storage acl': { entity: '{id}' },
  'storage anywhereCaches': null,
  'storage defaultObjectAcl': { entity: '{id}' },
  'storageinsights reportConfigs': null,
  'storagetransfer transferJobs': { name: '{name}' },
};

/** Collections whose ids may contain slashes, which URLs percent-encode. */
export const ENCODED_IDS = ['logging metrics', 'storage folders', 'storage managedFolders', 'storage o'];

/** The flags of single fields, by service. */
export const FLAGS = {
  aiplatform: { 'DedicatedResources.minReplicaCount': '*', 'DedicatedResources.maxReplicaCount': '' },
  bigquery: {
    'Dataset.location': '!',
    // 0 clears these, and is not returned.
    'Dataset.defaultPartitionExpirationMs': '',
    'Dataset.defaultTableExpirationMs': '',
  },
  composer: { 'UserWorkloadsSecret.data': '<%' },
  compute: { 'AWSV4Signature.accessKey': '<%', 'InstanceGroupManager.namedPorts': '' },
  container: { 'IPEndpointsConfig.globalAccess': '' },
  dialogflow: {
    'AgentGitIntegrationSettingsGithubSettings.accessToken': '<%',
    'ToolAuthenticationApiKeyConfig.apiKey': '<%',
    'ToolAuthenticationBearerTokenConfig.token': '<%',
  },
  redis: { 'Cluster.pscConfigs': '!<' },
  // Immutable only once it is set.
  saasservicemgmt: { 'Unit.unitKind': '' },
  sqladmin: {
    // Each engine has only one of these.
    'BackupConfiguration.binaryLogEnabled': '',
    'BackupConfiguration.pointInTimeRecoveryEnabled': '',
    // The description predates upgrades in place.
    'DatabaseInstance.databaseVersion': '',
    'DatabaseInstance.region': '!',
    'MySqlReplicaConfiguration.clientKey': '$',
    'OnPremisesConfiguration.clientKey': '$',
  },
  storage: {
    'Bucket.lifecycle.rule.condition.age': '?',
    'Bucket.lifecycle.rule.condition.daysSinceCustomTime': '?',
    'Bucket.lifecycle.rule.condition.daysSinceNoncurrentTime': '?',
    'Bucket.lifecycle.rule.condition.numNewerVersions': '?',
    'Bucket.lifecycle.rule.condition.sizeAboveBytes': '?',
    'Bucket.lifecycle.rule.condition.sizeBelowBytes': '?',
  },
};

/** Compute collections whose PATCH does all that their setters do, in one request. */
export const WITHOUT_SETTERS = ['compute instanceGroupManagers', 'compute targetHttpsProxies'];

/** Types that only output-only fields use, and that a refinement declares as parts of a resource. */
export const PART_TYPES = { compute: ['NetworkPeering'] };

/** Compute's setters that are not named after their field. */
export const SETTER_FIELDS = { resize: 'sizeGb', setBackendService: 'service', setBackup: 'backupPool' };

/** Path parameters that stand for one fixed word, by service. */
export const PATH_WORDS = { iam: { '{policiesId1}': 'denypolicies' } };

/** Further methods of a Compute instance that its updates need. */
export const MACHINE_METHODS = [
  'start',
  'stop',
  'suspend',
  'attachDisk',
  'detachDisk',
  'updateNetworkInterface',
  'addAccessConfig',
  'updateAccessConfig',
  'deleteAccessConfig',
];

/** The verbs of custom methods that change no setting of a resource. `infra explain` does not name them as limits. */
export const LEAVES_NO_SETTING = new RegExp(
  `^(${[
    // Reads and checks.
    'get|list|search|query|fetch|lookup|check|preCheck|test|validate|preview|poll|batchGet|verifyExternal|generate|export',
    // The resource's data and work.
    'publish|pull|acknowledge|modifyAckDeadline|insertAll|encrypt|decrypt|execute|run|send|sign|invalidate',
    // Acts after which the resource is as before.
    'restart|reset$|simulate|injectFault|performMaintenance',
    // Standard methods in other forms, and grants.
    'create$|setIamPolicy',
  ].join('|')})(?![a-z])`,
);

/** Collections whose usual view lacks declared fields, although no field says so. */
export const FULL_VIEWS = ['apigateway configs', 'dataplex dataScans'];

/** Compute's proto calls every field optional, but its responses leave out many a `false` that was sent. */
export const WITHOUT_PRESENCE = ['compute'];
