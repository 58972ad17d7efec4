// A courier company's project: a Firebase app, a few servers and a data platform. It was written from public sources,
// independently of infra's rules and of the shop.
import type { JsonObject } from '../../../../../../src/emulator/json.ts';
import {
  DEFAULT_ACCOUNT,
  ID,
  LOCATION,
  link,
  type Maker,
  NETWORK,
  NUMBER,
  PROJECT,
  Project,
  REGION,
  ZONE,
} from '../lived-in/project.ts';
import { composer, dataflow, dataproc, managedGroup, workbench } from './pipelines.ts';

export const FIREBASE_ADMIN = `firebase-adminsdk-fbsvc@${ID}.iam.gserviceaccount.com`;
export const DISPATCHER = `dispatcher@${ID}.iam.gserviceaccount.com`;
const CONNECTOR = `${LOCATION}/connectors/to-redis`;

/** Between two days, only Google acts. */
export function couriers(day: number): Project {
  const project = new Project();
  const parts = [network, access, firebase, servers, stores, lookAlikes, composer, dataproc, dataflow, workbench];
  for (const add of parts) add(project, day);
  return project;
}

function network(project: Project, day: number): void {
  const regions = ['us-central1', 'europe-west2', ...(day > 0 ? ['europe-north2'] : [])];
  const subnetworks = regions.map((region, at) => {
    const range = `10.${128 + 2 * at}.0.0/20`;
    project.compute('default', `global/routes/default-route-r-6d1f09c3a7be425${at}`, {
      description: `Default local route to the subnetwork ${range}.`,
      network: NETWORK,
      destRange: range,
      nextHopNetwork: NETWORK,
    });
    return project.compute('default', `regions/${region}/subnetworks/default`, {
      network: NETWORK,
      ipCidrRange: range,
    });
  });
  const peering = 'redis-peer-730418265590';
  project.compute('safeguard', 'global/networks/default', {
    description: 'Default network for the project',
    autoCreateSubnetworks: true,
    subnetworks,
    peerings: [{ name: peering, state: 'ACTIVE', stateDetails: `[2026-03-0${day + 1}T04:10:00Z]: Connected.` }],
  });
  project.compute('manager', 'global/routes/peering-route-83c5e1f7a90d2b64', {
    description: `Auto generated route via peering [${peering}].`,
    network: NETWORK,
    destRange: '10.216.45.160/29',
    nextHopPeering: peering,
  });
  project.firewall('safeguard', 'default-allow-internal', '10.128.0.0/9', { priority: 65534 });
  project.firewall('safeguard', 'default-allow-ssh', '35.235.240.0/20', {
    priority: 65534,
    allowed: [{ IPProtocol: 'tcp', ports: ['22'] }],
  });
  const nat = { name: 'out', natIpAllocateOption: 'AUTO_ONLY' };
  const router = project.compute('person', `${REGION}/routers/egress`, {
    network: NETWORK,
    nats: [{ ...nat, sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES' }],
  });
  project.compute('manager', `${REGION}/addresses/nat-auto-ip-20417733-${day}-177233040012345${day}`, {
    purpose: 'NAT_AUTO',
    address: `203.0.113.${day + 1}`,
    users: [router],
  });
  project.compute('manager', `${REGION}/addresses/serverless-ipv4-177233051234567890${day}`, {
    purpose: 'SERVERLESS',
    addressType: 'INTERNAL',
    prefixLength: 28,
  });
  project.add('person', 'vpcaccess', CONNECTOR, {
    network: 'default',
    ipCidrRange: '10.8.0.0/28',
    state: 'READY',
    machineType: 'e2-micro',
    minInstances: 2,
    maxInstances: 3,
    minThroughput: 200,
    maxThroughput: 300,
  });
  for (const rule of ['egrfw', 'earfw', 'hcfw'])
    project.firewall('manager', `aet-uscentral1-to--redis-${rule}`, '35.199.224.0/19', {
      targetTags: ['vpc-connector-us-central1-to-redis'],
    });
  project.compute('manager', `${REGION}/subnetworks/aet-uscentral1-to--redis-sbnt`, {
    network: NETWORK,
    ipCidrRange: '10.8.0.0/28',
  });
}

function access(project: Project, day: number): void {
  project.account('default', DEFAULT_ACCOUNT, day);
  project.account('default', `${ID}@appspot.gserviceaccount.com`, day);
  project.account('manager', FIREBASE_ADMIN, day);
  project.account('person', DISPATCHER, day);
  project.add('person', 'iam', `${PROJECT}/roles/support`, { includedPermissions: ['datastore.entities.get'] });
  project.grant(PROJECT, 'roles/owner', 'group:platform@couriers.example');
  project.grant(PROJECT, 'roles/editor', `serviceAccount:${DEFAULT_ACCOUNT}`);
  project.grant(PROJECT, 'roles/firebase.sdkAdminServiceAgent', `serviceAccount:${FIREBASE_ADMIN}`);
  const agents = {
    'composer.serviceAgent': 'cloudcomposer-accounts',
    'dataflow.serviceAgent': 'dataflow-service-producer-prod',
    'dataproc.serviceAgent': 'dataproc-accounts',
    ...(day > 0 && {
      'firebaserules.system': 'firebase-rules',
      'firebase.managementServiceAgent': 'gcp-sa-firebase',
      'container.defaultNodeServiceAgent': 'gcp-sa-gkenode',
      'redis.serviceAgent': 'cloud-redis',
    }),
  };
  for (const [role, home] of Object.entries(agents))
    project.grant(PROJECT, `roles/${role}`, `serviceAccount:service-${NUMBER}@${home}.iam.gserviceaccount.com`);
  const pool = `${PROJECT}/locations/global/workloadIdentityPools/github`;
  project.add('person', 'iam', pool, { state: 'ACTIVE' });
  project.add('person', 'iam', `${pool}/providers/actions`, {
    state: 'ACTIVE',
    oidc: { issuerUri: 'https://token.actions.githubusercontent.com' },
    attributeMapping: { 'google.subject': 'assertion.sub' },
    attributeCondition: "assertion.repository_owner == 'couriers'",
  });
}

function firebase(project: Project, day: number): void {
  project.bucket('safeguard', `${ID}.firebasestorage.app`);
  project.bucket('manager', `gcf-sources-${NUMBER}-us-central1`);
  project.bucket('manager', `us.artifacts.${ID}.appspot.com`);
  project.add('safeguard', 'apikeys', `${PROJECT}/locations/global/keys/7e20c9b4-58af-4d31-a6c7-1b93f0d4e852`, {
    displayName: 'Browser key (auto created by Firebase)',
    restrictions: { apiTargets: [{ service: 'firestore.googleapis.com' }] },
  });
  project.add('person', 'firestore', `${PROJECT}/databases/(default)`, {
    type: 'FIRESTORE_NATIVE',
    locationId: 'nam5',
    deleteProtectionState: 'DELETE_PROTECTION_ENABLED',
    earliestVersionTime: `2026-03-0${day + 1}T09:00:00Z`,
    ...(day > 0 && { databaseEdition: 'STANDARD', freeTier: true }),
  });
  project.add('manager', 'firestore', `${PROJECT}/locations/nam5/backups/3f6a90d${day}`, { state: 'READY' });
  const topic = `${PROJECT}/topics/firebase-schedule-expireOffers-us-central1`;
  project.add('manager', 'cloudfunctions', `${LOCATION}/functions/expireOffers`, {
    environment: 'GEN_1',
    state: 'ACTIVE',
    labels: { 'deployment-tool': 'cli-firebase', 'deployment-scheduled': 'true' },
    buildConfig: { runtime: 'nodejs20', entryPoint: 'expireOffers', automaticUpdatePolicy: {} },
    serviceConfig: { vpcConnector: CONNECTOR, ingressSettings: 'ALLOW_ALL', revision: '4' },
    eventTrigger: { eventType: 'google.pubsub.topic.publish', pubsubTopic: topic },
  });
  project.add('manager', 'pubsub', topic, { labels: { deployment: 'firebase-schedule' } });
  const subscription = 'gcf-expireOffers-us-central1-firebase-schedule-expireOffers-us-central1';
  project.add('manager', 'pubsub', `${PROJECT}/subscriptions/${subscription}`, {
    topic,
    pushConfig: { pushEndpoint: `https://4be07a-dot-k81c5p-tp.appspot.com/_ah/push-handlers/pubsub/${topic}` },
  });
  project.add('manager', 'cloudscheduler', `${LOCATION}/jobs/firebase-schedule-expireOffers-us-central1`, {
    schedule: 'every 5 minutes',
    state: 'ENABLED',
    pubsubTarget: { topicName: topic, attributes: { scheduled: 'true' } },
  });
  project.add('manager', 'cloudfunctions', `${LOCATION}/functions/ext-storage-resize-images-generateResizedImage`, {
    environment: 'GEN_1',
    state: 'ACTIVE',
    labels: { 'deployment-tool': 'firebase-extensions', 'goog-firebase-ext': 'storage-resize-images' },
  });
  dataset(project, 'safeguard', 'analytics_301774902');
  for (const date of new Set([1, day + 1])) table(project, 'manager', `analytics_301774902.events_2026030${date}`);
}

function servers(project: Project, day: number): void {
  const machines = day > 0 ? ['tiles-d8wq', 'tiles-z3lp'] : ['tiles-f6kc'];
  const target = managedGroup(project, 'person', { name: 'tiles', scope: REGION, machines, properties: {} });
  const autoscaler = project.compute('person', `${REGION}/autoscalers/tiles`, {
    target,
    recommendedSize: machines.length,
    autoscalingPolicy: { minNumReplicas: 1, maxNumReplicas: 4, mode: 'ON' },
  });
  project.set('instanceGroupManagers/tiles', 'status.autoscaler', autoscaler);
  const external = { name: 'External NAT', type: 'ONE_TO_ONE_NAT', natIP: `203.0.113.${50 + day}` };
  project.machine('person', 'sftp', {
    labels: { 'goog-ops-agent-policy': 'v2-x86-template-1-4-0', 'goog-ec-src': 'vm_add-gcloud' },
    metadata: { items: [{ key: 'enable-oslogin', value: 'true' }] },
    networkInterfaces: [{ name: 'nic0', network: NETWORK, networkIP: '10.128.0.9', accessConfigs: [external] }],
    cpuPlatform: day > 0 ? 'AMD Rome' : 'Intel Broadwell',
    lastStartTimestamp: `2026-03-0${day + 1}T06:00:00Z`,
  });
  const service = `${LOCATION}/services/dispatch`;
  project.add('person', 'run', service, {
    client: 'gcloud',
    ingress: 'INGRESS_TRAFFIC_ALL',
    terminalCondition: { type: 'Ready', state: 'CONDITION_SUCCEEDED' },
    template: {
      serviceAccount: DISPATCHER,
      vpcAccess: { connector: CONNECTOR, egress: 'PRIVATE_RANGES_ONLY' },
      containers: [{ image: `us-central1-docker.pkg.dev/${ID}/apps/dispatch:41` }],
    },
  });
  project.add('manager', 'clouddeploy', `${LOCATION}/deliveryPipelines/dispatch/releases/nightly-${day}`);
  project.add('manager', 'run', `${service}/revisions/dispatch-00041-xuv`);
  project.bucket('manager', `run-sources-${ID}-us-central1`);
  project.add('person', 'cloudscheduler', `${LOCATION}/jobs/invoices`, {
    schedule: '0 2 * * *',
    state: 'ENABLED',
    httpTarget: { uri: 'https://dispatch.couriers.example/invoices', oidcToken: { serviceAccountEmail: DISPATCHER } },
    lastAttemptTime: `2026-03-0${day + 1}T02:00:00Z`,
  });
}

function stores(project: Project, day: number): void {
  project.add('person', 'pubsub', `${PROJECT}/topics/positions`);
  project.add('manager', 'pubsub', `${PROJECT}/topics/container-analysis-occurrences-v1`);
  project.add('person', 'redis', `${LOCATION}/instances/offers`, {
    state: 'READY',
    tier: 'STANDARD_HA',
    memorySizeGb: 5,
    authEnabled: true,
    locationId: 'us-central1-a',
    currentLocationId: day > 0 ? 'us-central1-f' : 'us-central1-a',
    maintenanceVersion: `2026010${day + 1}_00_00`,
    availableMaintenanceVersions: day > 0 ? undefined : ['20260108_00_00'],
  });
  const [zone, secondaryZone] = day > 0 ? ['us-central1-f', 'us-central1-a'] : ['us-central1-a', 'us-central1-f'];
  project.addShort('person', 'sqladmin', `${PROJECT}/instances/ledger`, {
    state: 'RUNNABLE',
    region: 'us-central1',
    databaseVersion: 'MYSQL_8_0',
    databaseInstalledVersion: `MYSQL_8_0_4${day}`,
    maintenanceVersion: `MYSQL_8_0_4${day}.R20260110.01_02`,
    gceZone: zone,
    secondaryGceZone: secondaryZone,
    settings: {
      tier: 'db-custom-2-8192',
      availabilityType: 'REGIONAL',
      storageAutoResize: true,
      dataDiskSizeGb: String(100 + day),
      settingsVersion: String(12 + day),
      locationPreference: { zone, secondaryZone },
      ipConfiguration: { ipv4Enabled: true, sslMode: 'ENCRYPTED_ONLY' },
    },
  });
  for (const name of ['mysql', 'sys', 'information_schema', 'performance_schema'])
    project.addShort('default', 'sqladmin', `${PROJECT}/instances/ledger/databases/${name}`);
  for (const name of ['payouts', 'model'])
    project.addShort('person', 'sqladmin', `${PROJECT}/instances/ledger/databases/${name}`);
  const key = `${LOCATION}/keyRings/main/cryptoKeys/payouts`;
  const primary = { name: `${key}/cryptoKeyVersions/${day + 1}`, state: 'ENABLED' };
  project.add('person', 'cloudkms', `${LOCATION}/keyRings/main`);
  project.add('manager', 'cloudkms', primary.name, primary);
  project.add('person', 'cloudkms', key, {
    purpose: 'ENCRYPT_DECRYPT',
    rotationPeriod: '604800s',
    nextRotationTime: `2025-03-0${day + 2}T00:00:00Z`,
    primary,
  });
  project.add('person', 'secretmanager', `${PROJECT}/secrets/maps`, {
    replication: { automatic: {} },
    labels: { 'firebase-managed': 'true' },
    topics: [{ name: `${PROJECT}/topics/positions` }],
    rotation: { rotationPeriod: '604800s', nextRotationTime: `2025-03-0${day + 2}T00:00:00Z` },
  });
  dataset(project, 'person', 'trips');
  table(project, 'data', 'trips.positions', { numRows: String(9000 + day) });
  table(project, 'manager', 'trips.gcp_billing_export_v1_0A1B2C_3D4E5F_6A7B8C', {
    schema: { fields: ['cost', ...(day > 0 ? ['cost_at_list'] : [])].map((name) => ({ name, type: 'FLOAT' })) },
  });
}

/** People's resources, named after the services that they are for. */
function lookAlikes(project: Project): void {
  const buckets = [
    'dataflow-staging-couriers',
    'dataproc-temp-scripts',
    'gcf-sources-backup',
    'us-central1-scans-bucket',
  ];
  for (const name of buckets) project.bucket('person', name);
  for (const name of ['gke-webhooks-master', 'k8s-fw-office', 'aet-partner-sftp', 'dataflow-workers'])
    project.firewall('person', name, '198.51.100.0/24');
  for (const name of ['eventarc-dead-letters', 'eventarc-orders-001', 'composer-alerts', 'cloud-builds'])
    project.add('person', 'pubsub', `${PROJECT}/topics/${name}`);
  for (const name of ['gcf-retries', 'eventarc-audit-sub-1'])
    project.add('person', 'pubsub', `${PROJECT}/subscriptions/${name}`, { topic: `${PROJECT}/topics/positions` });
  for (const name of ['firebase-deployer', 'service-desk'])
    project.account('person', `${name}@${ID}.iam.gserviceaccount.com`, 0);
  project.machine('person', 'gke-bastion', { metadata: { items: [{ key: 'created-by', value: 'platform' }] } });
  project.machine('person', 'wiki-vm', { labels: { 'goog-dm': 'wiki', 'goog-terraform-provisioned': 'true' } });
  project.compute('person', `${ZONE}/disks/pvc-restore`, { sizeGb: '50', status: 'READY' });
  project.compute('person', 'global/instanceTemplates/dataflow-debug', { properties: { machineType: 'e2-small' } });
  project.compute('person', 'global/routes/default-route-depot', {
    network: NETWORK,
    destRange: '192.168.0.0/16',
    nextHopInstance: link(`${ZONE}/instances/gke-bastion`),
  });
  table(project, 'data', 'trips.tariffs_20250101');
}

export const OWNERS = { role: 'OWNER', specialGroup: 'projectOwners' };

function dataset(project: Project, maker: Maker, datasetId: string): void {
  const body = { name: undefined, datasetReference: { projectId: ID, datasetId }, location: 'US', access: [OWNERS] };
  project.add(maker, 'bigquery', `${PROJECT}/datasets/${datasetId}`, body);
}

function table(project: Project, maker: Maker, id: string, body: JsonObject = {}): void {
  const [datasetId, tableId] = id.split('.');
  const usual = { name: undefined, type: 'TABLE', tableReference: { projectId: ID, datasetId, tableId } };
  project.add(maker, 'bigquery', `${PROJECT}/datasets/${datasetId}/tables/${tableId}`, { ...usual, ...body });
}
