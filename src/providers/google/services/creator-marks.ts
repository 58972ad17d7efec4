// The marks that Google's services and a team's own tools leave on the resources which they create. One manager makes
// resources in many APIs, so the table goes by manager. inventory/creators.ts judges by it.

import { listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { type Asset, collectionOf } from '../definition/audit-names.ts';
import { type ManagerLabels, type Mark, named, type Origin, type Surroundings } from '../definition/creator-marks.ts';
import { PUBLIC_MEMBERS } from '../iam/members.ts';
import {
  hasGroupManager,
  isAutomaticSubnet,
  isDiskInGroup,
  isInGroup,
  letsAnybodyIn,
  machineOf,
} from './compute/creator-checks.ts';
import { isBuiltInRule } from './compute/firewall-policy.ts';
import { isManagedPool } from './container/managed-pools.ts';
import { FIREBASE_CLI } from './deploy-pipeline-labels.ts';
import { isOfExternalDns } from './dns/external-dns.ts';
import { isSystemKey } from './iam/keys.ts';
import { isTableOfSink } from './logging/exported-tables.ts';

const ID = '[^/]+';
const HASH = '[0-9a-f]{8}';
const UUID = `${HASH}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`;
const REGION = '[a-z]+-[a-z]+\\d+';
const MULTI_REGION = 'global|(us|eu|eur|nam|asia)\\d*';
/** Also matches the resources inside the named one. */
const AND_CONTENTS = '(/.+)?';

const compute = (ending: string) => named('compute', ending);
const bucket = (id: string) => named('storage', `b/(?:${id})`);
const topicOrSubscription = (id: string) => named('pubsub', `(topics|subscriptions)/(?:${id})`);

export const FIREBASE_ACCOUNT = `firebase-(adminsdk-\\w+|app-hosting-compute)@${ID}`;
const GROUPS = '(instanceGroups|networkEndpointGroups)';
const NODE_POOL = named('container', `clusters/(?<id>${ID})/nodePools/${ID}`);
/** A person's snapshot or image may have copied the labels of its disk. */
const NO_COPY = /^(?!compute\/.*\/(snapshots|images|machineImages)\/)/;

const GKE: Origin = {
  group: 'resources of GKE clusters',
  manager: 'GKE cluster',
  managerKind: 'container.clusters',
  service: 'container',
  marks: [
    { name: NO_COPY, label: /^goog-k8s-cluster-name=(?<id>.*)/ },
    { name: NO_COPY, label: /^goog-gke-(node|volume)=/ },
    { type: /k8s\.io\// },
    { name: named('container', `nodePools/nap-${ID}-[0-9a-z]{8}`) },
    { name: NODE_POOL, parent: (cluster, pool) => isManagedPool(pool.attributes, cluster), isBuiltIn: true },
    // Nodes
    { name: compute(`disks/gk[e3]-${ID}-${HASH}-[0-9a-z]{4}`) },
    { name: compute(`instanceGroup(Manager)?s/gk[e3]-${ID}-grp|instanceTemplates/gk[e3]-${ID}-${HASH}`) },
    // The cluster's network, and the way to its control plane
    { name: compute(`firewalls/gk[e3]-(?<id>${ID})-${HASH}-((ipv6-)?all|vms|master|ssh|inkubelet|exkubelet|mcsd)`) },
    { name: compute(`(addresses|forwardingRules|subnetworks)/gk[e3]-${ID}-${HASH}-pe(-subnet)?`) },
    { name: compute(`peerings/gke-n[0-9a-f]+-${ID}-peer`) },
    { name: compute(`routes/${ID}`), description: /^k8s-node-route$/ },
    { name: named('dns', `(managedZones|responsePolicies)/gk[e3]-(?<id>${ID})-${HASH}-(dns|rp)${AND_CONTENTS}`) },
    { name: named('networkconnectivity', `internalRanges/gk[e3]-(?<id>${ID})-(pods|services)-${HASH}`) },
    // Volumes, Services, Ingresses and Gateways
    { description: /^\s*\{.*"[\w.]*(kubernetes|gke)\.io\// },
    { name: compute(`disks/(gke-${ID}-)?pvc-${UUID}|sslCertificates/mcrt-${UUID}`) },
    {
      name: compute(
        `(?!instances/|disks/|(sub)?networks/)\\w+/(k8s[12]-([a-z]{2,3}-)?[0-9a-z]{8}-|gke(mc)?gw?1-)${ID}`,
      ),
    },
    { name: compute(`(?!instances/|disks/|(sub)?networks/)\\w+/k8s-[^/]*[0-9a-f]{16}[^/]*`) },
    { name: compute(`${GROUPS}/k8s\\d?-${ID}`), isBuiltIn: true },
    { name: compute(`${GROUPS}/${ID}`), description: /"cluster-uid"/, isBuiltIn: true },
  ],
};

/** Composer comes before GKE, and both before managed groups, because each builds on the next. */
const MANAGERS: readonly Origin[] = [
  {
    group: 'resources of Composer environments',
    manager: 'Composer environment',
    managerKind: 'composer.environments',
    service: 'composer',
    marks: [
      { name: NO_COPY, label: /^goog-composer-environment=(?<id>.*)/ },
      { name: named('container', `clusters/${REGION}-${ID}-${HASH}-gke${AND_CONTENTS}`) },
      {
        name: named('container', `nodePools/${ID}`),
        parent: ({ resourceLabels }) => 'goog-composer-environment' in objectOf(resourceLabels),
      },
      { name: bucket(`${REGION}-${ID}-${HASH}-bucket`) },
      { name: topicOrSubscription(`[^/]*composer-(agent-to-backend|backend-to-agent)-${ID}`) },
    ],
  },
  GKE,
  {
    group: 'resources of Cloud Functions',
    manager: 'Cloud Run function',
    managerKind: 'cloudfunctions.functions',
    service: 'cloudfunctions',
    marks: [
      { name: named('run', `services/(?<id>${ID})`), label: /^goog-managed-by=cloudfunctions$/, isBuiltIn: true },
      { label: /^goog-managed-by=cloud-?functions$/ },
      { name: named('eventarc', `triggers/${ID}`), field: ['destination.cloudFunction', /(?<id>[^/]+)$/] },
      { name: bucket(`gcf-(v2-)?(sources|uploads)-\\d+[-.]${ID}`) },
      { name: named('artifactregistry', 'repositories/gcf-artifacts') },
      { name: named('pubsub', `subscriptions/gcf-(?<id>${ID})-${REGION}-${ID}`) },
    ],
  },
  {
    group: 'topics and subscriptions of Eventarc triggers',
    manager: 'Eventarc trigger',
    managerKind: 'eventarc.triggers',
    service: 'eventarc',
    marks: [
      { name: topicOrSubscription(`eventarc-(${REGION}|${MULTI_REGION})-${ID}-\\d{3}`) },
      { label: /^goog-eventarc=/ },
    ],
  },
  {
    group: 'resources of Dataproc',
    manager: 'Dataproc cluster',
    managerKind: 'dataproc.clusters',
    service: 'dataproc',
    marks: [
      { name: NO_COPY, label: /^goog-dataproc-(cluster-name|batch-id|session-id)=(?<id>.*)/ },
      { name: compute(`instance\\w+/dataproc-(goog-reserved-${ID}|${ID}-sw)`) },
      { name: bucket(`dataproc-(staging|temp)-[a-z\\d-]+-\\d{4,}-\\w+|dataproc-${UUID}-${ID}`) },
    ],
  },
  {
    group: 'resources of Dataflow',
    manager: 'Dataflow job',
    service: 'dataflow',
    marks: [
      { name: NO_COPY, label: /^(dataflow_job_id|goog-dataflow-job-id)=(?<id>.*)/ },
      { name: compute(`(instance\\w+|disks)/${ID}-\\d{8}-\\w{4}-harness[^/]*|instance\\w+/dataflow-${ID}-harness`) },
      { name: bucket(`dataflow-staging-${REGION}-[0-9a-f]+`) },
      { name: named('pubsub', `subscriptions/${ID}(\\.subscription-\\d{10,}|__streaming_dataflow_internal[^/]*)`) },
    ],
  },
  {
    group: 'machines of Workbench instances',
    manager: 'Workbench instance',
    managerKind: 'notebooks.instances',
    marks: [{ name: compute(`(instances|disks)/${ID}`), label: /^(notebooks-product|goog-caip-notebook)=/ }],
  },
  {
    group: 'resources of VPC connectors',
    manager: 'VPC connector',
    managerKind: 'vpcaccess.connectors',
    marks: [{ name: compute(`(firewalls|subnetworks|disks|autoscalers|instance\\w+)/aet-[a-z]+-?[a-z]+\\d+-${ID}`) }],
  },
  {
    group: 'resources of Firebase',
    manager: 'Firebase project',
    marks: [
      { name: named('iam', `serviceAccounts/${FIREBASE_ACCOUNT}`) },
      { name: named('(cloudscheduler|pubsub)', `(jobs|topics)/firebase-schedule-${ID}`) },
      { label: /^(goog-firebase-ext(-iid)?=|deployment-tool=firebase-extensions$|firebase-extensions-managed=)/ },
      { name: named('bigquery', 'datasets/analytics_\\d+/tables/(events|events_intraday|\\w*users)_\\d{8}') },
    ],
  },
  {
    group: 'sources, logs and images of builds',
    manager: 'Cloud Build pipeline',
    marks: [
      { name: bucket(`${ID}_cloudbuild|\\d+[.-]([a-z\\d-]+-)?cloudbuild-logs[^/]*|run-sources-${ID}-${REGION}`) },
      { name: bucket(`((us|eu|asia)\\.)?artifacts\\.${ID}\\.appspot\\.com`) },
      { name: named('artifactregistry', 'repositories/cloud-run-source-deploy') },
    ],
  },
  {
    group: 'resources of App Engine',
    manager: 'App Engine application',
    marks: [
      { name: bucket(`staging\\.${ID}\\.appspot\\.com`) },
      { name: named('artifactregistry', 'repositories/gae-(standard|flexible)') },
      { name: compute(`\\w+/aef-${ID}-${ID}-${ID}`) },
      { type: /^appengine\.googleapis\.com\/Version$/ },
    ],
  },
  {
    group: 'machines of managed groups',
    manager: 'managed instance group',
    managerKind: 'compute.instanceGroupManagers',
    marks: [
      {
        name: compute(`${GROUPS}/${ID}`),
        description: /is controlled by .*Instance Group Manager( '(?<id>[^']+))?/,
        isBuiltIn: true,
      },
      { name: compute(`instanceGroups/(?<id>${ID})`), confirm: hasGroupManager },
      { name: compute(`instances/${ID}`), confirm: isInGroup },
      { name: compute(`disks/${ID}-[0-9a-z]{4}(-\\d+)?`), confirm: isDiskInGroup },
    ],
  },
  {
    group: 'subnets of auto-mode networks',
    usesNothing: true,
    manager: 'network',
    marks: [{ name: compute(`subnetworks/(?<id>${ID})`), confirm: isAutomaticSubnet }],
  },
  {
    group: 'scheduled snapshots',
    usesNothing: true,
    manager: 'snapshot schedule',
    marks: [
      { name: compute(`snapshots/${ID}`), field: ['sourceSnapshotSchedulePolicy', /(?<id>[^/]+)$/] },
      { name: compute(`snapshots/${ID}`), field: ['autoCreated', /true/] },
      { name: compute(`snapshots/${ID}-20\\d{12}-[0-9a-z]{8}`) },
    ],
  },
  {
    // A backup that somebody has asked for is a person's, since it stays and costs money.
    group: 'automatic backups',
    usesNothing: true,
    manager: 'backup schedule',
    marks: [
      { name: /\/backups\/[^/]+$/, field: ['type', /^(AUTOMATED|CONTINUOUS|SCHEDULED)$/] },
      { name: /\/backups\/[^/]+$/, field: ['backupType', /^(AUTOMATED|CONTINUOUS|SCHEDULED)$/] },
      { name: /\/backups\/[^/]+$/, field: ['backupSchedules', /\w/] },
      // It expires by itself, and a finding would invite deleting the last copy.
      { name: /\/backups\/[^/]+$/, field: ['description', /^Final backup of an infra clean-up$/] },
      // Only a schedule can make one of Firestore's.
      { name: named('firestore', `backups/${ID}`) },
    ],
  },
  {
    group: 'tables of log sinks',
    usesNothing: true,
    manager: 'log sink',
    marks: [
      { name: named('bigquery', 'tables/\\w+_googleapis_com_(\\w+_\\d{8}|activity|data_access|system_event|policy)') },
      { name: named('bigquery', `tables/${ID}`), confirm: isTableOfSink },
    ],
  },
  {
    group: 'databases and users of Cloud SQL replicas',
    usesNothing: true,
    manager: 'primary Cloud SQL instance',
    marks: [
      { name: named('sqladmin', `(databases|users)/${ID}`), parent: (own) => textAt(own, 'masterInstanceName') !== '' },
    ],
  },
  {
    group: 'resources that another resource creates',
    manager: 'Google service',
    marks: [
      { name: /^(?!cloudfunctions\/)/, label: /^goog-managed-by=(?<id>.+)/ },
      { name: compute(`(instances|disks|instanceTemplates)/${ID}`), label: /^batch-job-id=/ },
      { name: compute(`addresses/${ID}`), field: ['purpose', /^(SERVERLESS|NAT_AUTO|DNS_RESOLVER)$/], isBuiltIn: true },
      { name: compute('addresses/serverless-ipv[46]-(\\w+-)?\\d{10,}') },
      { name: compute(`peerings/(${ID}-googleapis-com|(redis|filestore)-peer-\\d+)`) },
      {
        name: compute(`(interfaces|bgpPeers)/${ID}`),
        field: ['managementType', /^MANAGED_BY_ATTACHMENT$/],
        isBuiltIn: true,
      },
      { name: named('cloudresourcemanager', `liens/${ID}`), field: ['origin', /\.googleapis\.com$/], isBuiltIn: true },
      {
        name: named('cloudidentity', `memberships/${ID}`),
        parent: (group) => 'dynamicGroupMetadata' in group,
        isBuiltIn: true,
      },
      { name: named('sqladmin', `users/${ID}`), field: ['type', /^CLOUD_IAM_GROUP_/] },
      { name: named('artifactregistry', `repositories/${ID}/(dockerImages|\\w*[pP]ackages|mavenArtifacts)/.+`) },
      { name: named('pubsub', 'topics/container-analysis-(notes|occurrences)-v1\\w*') },
      { name: named('bigquery', 'tables/(gcp_billing_export_(resource_)?v1_\\w+|cloud_pricing_export)') },
      { name: named('(dns|servicedirectory)', `goog-psc-default[^/]*${AND_CONTENTS}`) },
    ],
  },
];

/** A team's own tools keep these in step with a source of their own, and would undo any edit. */
const TOOLS: readonly Origin[] = [
  {
    group: "what Firebase's command line deploys",
    manager: 'Firebase deployment',
    marks: [
      { name: named('(cloudfunctions|run)', `(functions|services)/${ID}`), label: FIREBASE_CLI },
      { name: named('firebaserules', 'releases/(cloud\\.firestore|firebase\\.storage)(/.+)?') },
    ],
  },
  {
    // A CNAME of this name delegates the challenges for good, and is a person's.
    group: 'records of ACME challenges',
    manager: 'ACME client',
    marks: [{ name: named('dns', `rrsets/_acme-challenge\\.${ID}/TXT`) }],
  },
  {
    group: 'records of external-dns',
    manager: 'external-dns controller',
    marks: [{ name: named('dns', `rrsets/${ID}/(A|AAAA|CNAME|MX|NS|SRV|TXT)`), confirm: isOfExternalDns }],
  },
];

/** Like a bucket's objects: dbt, loads and queries make and alter tables all day. A team that declares one cares for all. */
const DATA: Origin = {
  group: 'tables of datasets',
  marks: [{ name: named('bigquery', `tables/${ID}`), confirm: (table, around) => !around.declaresList(table) }],
};

const BUILT_IN = 'resources that Google creates itself';
export const DEFAULT_ACCOUNT = '[^/]+@(developer|appspot)\\.gserviceaccount\\.com';

/** On another engine, a database `model` or a user `root` is a person's. */
function ofSqlEngine(engine: string, ending: string): Mark {
  return {
    name: named('sqladmin', ending),
    parent: (instance) => (textAt(instance, 'databaseVersion') || engine).startsWith(engine),
  };
}

/** These come before the managers: somebody may have turned on the flow logs of an automatic subnet. */
const TUNED_DEFAULTS: Origin = {
  group: 'subnets of auto-mode networks',
  usesNothing: true,
  isSafeguard: true,
  marks: [{ name: compute(`subnetworks/${ID}`), field: ['logConfig.enable', /true/], confirm: isAutomaticSubnet }],
};

const DEFAULTS: readonly Origin[] = [
  {
    group: 'the default network, its subnets and its rules',
    isSafeguard: true,
    marks: [{ name: compute('(sub)?networks/default|firewalls/default-allow-(ssh|rdp|icmp|internal)') }],
  },
  {
    group: 'disks that were created with their machine',
    managerKind: 'compute.instances',
    isSafeguard: true,
    marks: [{ name: compute(`disks/${ID}`), confirm: (disk) => machineOf(disk) !== null }],
  },
  {
    group: BUILT_IN,
    isSafeguard: true,
    marks: [{ name: named('logging', '(sinks|buckets)/_Default'), isBuiltIn: true }],
  },
  {
    // It holds the uploads of an app's users, and Firebase never touches its settings again. Older projects share it
    // with App Engine.
    group: "Firebase's default bucket",
    isSafeguard: true,
    marks: [{ name: bucket(`${ID}\\.(firebasestorage\\.app|appspot\\.com)`) }],
  },
  {
    group: 'routes of networks and peerings',
    usesNothing: true,
    marks: [
      { name: compute('routes/(default|peering)-route-(r-)?[0-9a-f]+'), isBuiltIn: true },
      {
        name: compute(`routes/(default|peering)-route-${ID}`),
        fields: (route) => 'nextHopNetwork' in route || 'nextHopPeering' in route,
        isBuiltIn: true,
      },
    ],
  },
  {
    group: 'versions, revisions and runs of other resources',
    usesNothing: true,
    marks: [
      { type: /\/(Revision|Execution|SecretVersion|CryptoKeyVersion|BackupRun|DockerImage|RecentQuery|Build)$/ },
      { type: /^(dataflow|dataproc|batch)\.googleapis\.com\/(Job|Batch|Session)$/ },
      { type: /^aiplatform\.googleapis\.com\/((BatchPrediction|Custom|Pipeline|\w*Tuning)Job|TrainingPipeline)$/ },
      { type: /^clouddeploy\.googleapis\.com\/(Release|Rollout|JobRun|AutomationRun)$/ },
      { type: /^dataform\.googleapis\.com\/(CompilationResult|WorkflowInvocation)$/ },
      { type: /^(containerregistry|firebaserules)\.googleapis\.com\/(Image|Ruleset)$/ },
    ],
  },
  // Google enables many APIs for each new project, and others as dependencies.
  { group: 'enabled APIs', usesNothing: true, marks: [{ name: /^serviceusage\// }] },
  {
    group: BUILT_IN,
    marks: [
      { name: compute(`projects/${ID}|instanceSettings(/${ID})?`) },
      { type: /\/(ProjectBillingInfo|FirebaseProject)$/ },
      {
        name: compute(`firewallPolicies/${ID}/rules/${ID}`),
        fields: isBuiltInRule,
        isBuiltIn: true,
      },
      { name: named('iam', `serviceAccounts/${DEFAULT_ACCOUNT}|workloadIdentityPools/${ID}\\.goog`), isBuiltIn: true },
      { name: named('iam', `keys/${ID}`), fields: isSystemKey, isBuiltIn: true },
      { name: named('logging', '(sinks|buckets)/_Required'), isBuiltIn: true },
      { name: named('logging', '(views|logScopes)/_(Default|AllLogs)|settings|cmekSettings') },
      { name: named('dns', `rrsets/${ID}/SOA`), isBuiltIn: true },
      {
        name: named('dns', `rrsets/${ID}/NS`),
        parent: ({ dnsName }, { name }) => name.endsWith(`/${dnsName}/NS`),
        isBuiltIn: true,
      },
      { name: named('dns', `rrsets/${ID}/NS`), confirm: isBesideSoa },
      ofSqlEngine('POSTGRES', '(databases|users)/postgres'),
      ofSqlEngine('MYSQL', 'databases/(mysql|sys|(information|performance)_schema)'),
      ofSqlEngine('MYSQL', `users/(root|mysql\\.\\w+)(@${ID})?`),
      ofSqlEngine('SQLSERVER', 'databases/(master|model|msdb|tempdb)|users/sqlserver'),
      { name: named('alloydb', 'users/postgres'), isBuiltIn: true },
      // Hidden datasets hold the results of queries.
      { name: named('bigquery', `datasets/_${ID}${AND_CONTENTS}`) },
      { name: named('dataplex', `entryGroups/@${ID}`) },
    ],
  },
];

/** The first origin with a matching mark counts. */
export const ORIGINS: readonly Origin[] = [TUNED_DEFAULTS, ...MANAGERS, ...TOOLS, ...DEFAULTS, DATA];

/** A resource's own name is no proof: it has the manager's cut short, and in a Shared VPC it lies in another project. */
export const MANAGER_LABELS: readonly ManagerLabels[] = [
  {
    service: 'composer',
    collection: 'environments',
    nameLabel: 'goog-composer-environment',
    locationLabel: 'goog-composer-location',
    isRegional: true,
    uses: ({ config, storageConfig }, { name }) =>
      [textAt(objectOf(storageConfig), 'bucket'), textAt(objectOf(config), 'dagGcsPrefix').split('/')[2]].some(
        (id) => name === `b/${id}`,
      ),
  },
  {
    service: 'container',
    collection: 'clusters',
    nameLabel: 'goog-k8s-cluster-name',
    locationLabel: 'goog-k8s-cluster-location',
  },
];

/** The resources that the delete of such a manager may leave behind. */
export const OUTLIVES_MANAGER = named(
  '(compute|storage|pubsub)',
  `(disks|addresses|forwardingRules|b|topics|subscriptions)/${ID}`,
);

const VOLUME_NAME = new RegExp(`\\bpvc-${UUID}$`);

/** A disk that GKE has made for a volume, and not for a node. */
export function isClusterVolume({ service, name, labels }: Asset): boolean {
  if (service !== 'compute' || collectionOf(name) !== 'disks' || 'goog-gke-node' in labels) return false;
  return 'goog-k8s-cluster-name' in labels || 'goog-gke-volume' in labels || VOLUME_NAME.test(name);
}

/** No manager opens these to everybody. A person has done so, or has borrowed the name, and so they are a person's. */
export const OPENED_BY_HAND: readonly Mark[] = [
  { name: compute(`firewalls/(gk[e3]|aet|aef)-${ID}(?<!-exkubelet)`), confirm: letsAnybodyIn },
  { name: bucket(ID), confirm: isPublic },
];

/** Whoever has made these, a grant on them gives access to code, data or an identity. */
export const SENSITIVE_POLICIES: readonly Mark[] = [
  { name: bucket(ID) },
  { name: named('iam', `serviceAccounts/${ID}`) },
  // Firebase opens a function for HTTP to everybody itself, but never one that events call.
  {
    name: named('cloudfunctions', `functions/${ID}`),
    confirm: async (asset, around) => 'eventTrigger' in (await around.fieldsOf(asset)),
  },
];

async function isPublic(asset: Asset, around: Surroundings): Promise<boolean> {
  const { bindings } = await around.policyOf(asset);
  const members = listOf(bindings).flatMap((binding) => listOf(objectOf(binding)['members']));
  return PUBLIC_MEMBERS.some((everybody) => members.includes(everybody));
}

/** Only a zone's own name has an SOA record. An asset search shows that even if the zone can't be read. */
function isBesideSoa(record: Asset, around: Surroundings): boolean {
  const soa = record.name.replace(/NS$/, 'SOA');
  return around.siblings(record, collectionOf(soa)).some(({ name }) => name === soa);
}
