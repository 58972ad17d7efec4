// The permissions with which a pipeline's watcher reads the resources that no playbook declares.
// Google refuses a whole custom role for one unsupported permission, so each is listed here, and none is guessed.
// docs/maintainers/api-tables.md says how to check a new one.

/** By a permission's prefix, its collections. */
type Collections = Readonly<Record<string, string>>;

// The two tables have the kinds known in depth, the kinds that make resources for themselves, and those resources: any
// of them may use a finding. Compute Engine and Logging are left to `WATCHER_ROLES`, which read all their kinds.

const WITH_POLICY: Collections = {
  'artifactregistry.': 'repositories',
  'bigquery.': 'tables',
  'cloudfunctions.': 'functions',
  'cloudkms.': 'cryptoKeys keyRings',
  'cloudtasks.': 'queues',
  'dataplex.': 'entryGroups',
  'dataproc.': 'autoscalingPolicies clusters',
  'dns.': 'managedZones',
  'eventarc.': 'triggers',
  'iam.': 'serviceAccounts',
  'iam.googleapis.com/': 'workloadIdentityPools',
  'networkconnectivity.': 'internalRanges',
  'notebooks.': 'instances',
  'pubsub.': 'schemas subscriptions topics',
  'resourcemanager.': 'tagKeys tagValues',
  'run.': 'jobs services workerpools',
  'secretmanager.': 'secrets',
  'servicedirectory.': 'namespaces services',
  'spanner.': 'backups databases instances',
  'storage.': 'buckets',
};

const WITHOUT_POLICY: Collections = {
  'alloydb.': 'backups clusters instances',
  'apikeys.': 'keys',
  'appengine.': 'services versions',
  'artifactregistry.': 'packages',
  'bigquery.': 'routines',
  'cloudscheduler.': 'jobs',
  'cloudsql.': 'backupRuns databases instances users',
  'composer.': 'environments',
  'container.': 'clusters',
  'datastore.': 'schemas',
  'dns.': 'policies resourceRecordSets responsePolicies responsePolicyRules',
  'essentialcontacts.': 'contacts',
  'file.': 'backups instances',
  'firebaserules.': 'releases',
  'iam.': 'roles serviceAccountKeys',
  'iam.googleapis.com/': 'workloadIdentityPoolProviders',
  'memorystore.': 'instances',
  'monitoring.': 'alertPolicies dashboards notificationChannels uptimeCheckConfigs',
  'redis.': 'clusters instances',
  'secretmanager.': 'versions',
  'storage.': 'hmacKeys',
  'vpcaccess.': 'connectors',
  'workflows.': 'workflows',
};

/** These APIs may have to be listed location by location. */
const BY_LOCATION = 'alloydb artifactregistry cloudfunctions cloudkms cloudscheduler eventarc file redis run vpcaccess';

function permissionsOf(table: Collections, verbs: readonly string[]): readonly string[] {
  return Object.entries(table).flatMap(([prefix, collections]) =>
    collections.split(' ').flatMap((collection) => verbs.map((verb) => `${prefix}${collection}.${verb}`)),
  );
}

export const WATCHER_READS: readonly string[] = [
  ...permissionsOf(WITH_POLICY, ['get', 'getIamPolicy', 'list']),
  ...permissionsOf(WITHOUT_POLICY, ['get', 'list']),
  ...BY_LOCATION.split(' ').map((service) => `${service}.locations.list`),
  'appengine.applications.get',
  'bigquery.datasets.get',
  'bigquery.datasets.getIamPolicy',
  // It reads a trigger.
  'cloudbuild.builds.get',
  // `datastore.databases.get` begins a transaction.
  'datastore.databases.getMetadata',
  'datastore.databases.list',
  'orgpolicy.policies.list',
  'orgpolicy.policy.get',
  'resourcemanager.hierarchyNodes.listTagBindings',
  'servicenetworking.services.get',
];

/** The further permissions of an organisation's role. No project holds these resources. */
export const WATCHER_READS_ABOVE_PROJECTS: readonly string[] = [
  ...permissionsOf(
    {
      'accesscontextmanager.': 'accessLevels policies servicePerimeters',
      'billing.': 'budgets',
      'orgpolicy.': 'customConstraints',
    },
    ['get', 'list'],
  ),
  'accesscontextmanager.policies.getIamPolicy',
  'resourcemanager.folders.getIamPolicy',
  'resourcemanager.organizations.getIamPolicy',
];
