import { tcp } from '../../../../../support/scenes/project-defaults.ts';
import { addCluster, addIngress, addService, addVolume } from './kubernetes.ts';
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
} from './project.ts';
import { addTools } from './tools.ts';

/** The project on one of the days 0 to 7. Only Google and the team's tools act between them. Each of the `teams` has some resources. */
export function shopOn(day: number, teams = 1): Project {
  const project = new Project();
  const parts = [
    addDefaults,
    addMachines,
    addFunction,
    addDeployments,
    addDatabase,
    addLogExport,
    addSite,
    addRotatingKey,
    addAnalytics,
    addTools,
  ];
  for (const addPart of parts) addPart(project, day);
  addCluster(project, day, 'apps', 'person');
  addService(project);
  addIngress(project);
  for (let volume = 0; volume < teams + day; volume++) addVolume(project, volume);
  for (let team = 0; team < teams; team++) {
    project.add('person', 'pubsub', `${PROJECT}/topics/team-${team}`);
    project.account('person', `team-${team}@${ID}.iam.gserviceaccount.com`, day);
    project.machine('person', `team-${team}`);
    project.bucket('person', `acme-team-${team}`, { iamConfiguration: { publicAccessPrevention: 'enforced' } });
  }
  const key = `${PROJECT}/serviceAccounts/team-0@${ID}.iam.gserviceaccount.com/keys/7a11c0de`;
  project.add('person', 'iam', key, { keyType: 'USER_MANAGED', keyAlgorithm: 'KEY_ALG_RSA_2048' });
  return project;
}

const AREAS = ['us-central', 'us-east', 'us-west', 'europe-west', 'europe-north', 'asia-east', 'asia-south'];
const REGIONS = AREAS.flatMap((area) => [1, 2, 3, 4, 5, 6].map((number) => `${area}${number}`));

/** Google opens a region during the week, and gives a new service agent its role. */
function addDefaults(project: Project, day: number): void {
  const regions = day === 0 ? REGIONS.slice(0, -1) : REGIONS;
  const subnetworks = regions.map((region, at) => {
    const ipCidrRange = `10.${128 + 2 * at}.0.0/20`;
    const route = `global/routes/default-route-r-${String(at).padStart(16, 'a')}`;
    project.compute('default', route, { network: NETWORK, destRange: ipCidrRange, nextHopNetwork: NETWORK });
    return project.compute('manager', `regions/${region}/subnetworks/default`, { network: NETWORK, ipCidrRange });
  });
  project.compute('safeguard', 'global/networks/default', { autoCreateSubnetworks: true, subnetworks });
  for (const [rule, allowed] of Object.entries({
    ssh: [tcp('22')],
    rdp: [tcp('3389')],
    icmp: [{ IPProtocol: 'icmp' }],
  }))
    project.firewall('safeguard', `default-allow-${rule}`, '0.0.0.0/0', { allowed });
  project.firewall('safeguard', 'default-allow-internal', '10.128.0.0/9');
  for (const [id, maker, retentionDays] of [
    ['_Default', 'safeguard', 30],
    ['_Required', 'default', 400],
  ] as const) {
    const bucket = `${PROJECT}/locations/global/buckets/${id}`;
    project.add(maker, 'logging', bucket, { retentionDays, lifecycleState: 'ACTIVE' });
    project.addShort(maker, 'logging', `${PROJECT}/sinks/${id}`, { destination: `logging.googleapis.com/${bucket}` });
  }
  for (const email of [DEFAULT_ACCOUNT, `${ID}@appspot.gserviceaccount.com`]) {
    project.account('default', email, day);
    project.grant(PROJECT, 'roles/editor', `serviceAccount:${email}`);
  }
  project.grant(PROJECT, 'roles/owner', 'user:ann@acme.example');
  const agent = (domain: string) => `serviceAccount:service-${NUMBER}@${domain}.iam.gserviceaccount.com`;
  project.grant(PROJECT, 'roles/container.serviceAgent', agent('container-engine-robot'));
  if (day > 0) project.grant(PROJECT, 'roles/container.defaultNodeServiceAgent', agent('gcp-sa-gkenode'));
}

/** A disk with daily snapshots, and a managed group that an autoscaler resizes. */
function addMachines(project: Project, day: number): void {
  const schedule = project.compute('person', `${REGION}/resourcePolicies/daily`, {
    snapshotSchedulePolicy: { schedule: { dailySchedule: { daysInCycle: 1, startTime: '04:00' } } },
  });
  const sourceDisk = project.compute('person', `${ZONE}/disks/data`, { sizeGb: '50', resourcePolicies: [schedule] });
  project.compute('person', 'global/snapshots/before-upgrade', { sourceDisk });
  for (const date of lastDates(day))
    project.compute('manager', `global/snapshots/data-us-central1-a-${date}041512-k3x9qa7e`, {
      sourceDisk,
      autoCreated: true,
      sourceSnapshotSchedulePolicy: schedule,
    });
  // A login from the console leaves a key that expires within minutes.
  const login = `ann:ssh-ed25519 AAA${day} google-ssh {"userName":"ann@acme.example","expireOn":"2020-01-1${day}T10:00:00+0000"}`;
  project.machine('person', 'bastion', {
    metadata: {
      items: [
        { key: 'ssh-keys', value: login },
        { key: 'role', value: 'jump' },
      ],
    },
  });
  const properties = { machineType: 'e2-small' };
  const instanceTemplate = project.compute('person', 'global/instanceTemplates/web', { properties });
  const target = project.compute('person', `${ZONE}/instanceGroupManagers/web`, {
    instanceTemplate,
    baseInstanceName: 'web',
    targetSize: 1 + day,
    status: { autoscaler: link(`${ZONE}/autoscalers/web`), isStable: true },
  });
  const autoscalingPolicy = { maxNumReplicas: 9 };
  project.compute('person', `${ZONE}/autoscalers/web`, { target, autoscalingPolicy, recommendedSize: 1 + day });
  for (let at = 0; at <= day; at++)
    project.machine('manager', `web-l${day}q${at}`, { metadata: { items: [{ key: 'created-by', value: target }] } });
}

function lastDates(day: number): readonly string[] {
  return [10, 11, 12].map((first) => `202612${first + day}`);
}

function addFunction(project: Project): void {
  const labels = { 'goog-managed-by': 'cloudfunctions' };
  const [service, trigger] = [`${LOCATION}/services/export`, `${LOCATION}/triggers/export-753210`];
  const [topic, bucket] = [`${PROJECT}/topics/orders`, `gcf-v2-sources-${NUMBER}-us-central1`];
  const storageSource = { bucket, object: 'export/function-source.zip', generation: '1790000000000001' };
  project.add('person', 'pubsub', topic);
  project.add('person', 'cloudfunctions', `${LOCATION}/functions/export`, {
    environment: 'GEN_2',
    state: 'ACTIVE',
    labels: { 'deployment-tool': 'cli-gcloud' },
    buildConfig: { runtime: 'nodejs22', entryPoint: 'main', source: { storageSource } },
    serviceConfig: { service, availableMemory: '256M', ingressSettings: 'ALLOW_INTERNAL_ONLY' },
    eventTrigger: { trigger, eventType: 'google.cloud.pubsub.topic.v1.messagePublished', pubsubTopic: topic },
  });
  project.add('manager', 'run', service, { labels });
  project.grant(`//run/${service}`, 'roles/run.invoker', 'group:ops@acme.example');
  project.add('manager', 'eventarc', trigger, {
    labels,
    destination: { cloudFunction: `${LOCATION}/functions/export` },
  });
  project.add('manager', 'pubsub', `${PROJECT}/subscriptions/eventarc-us-central1-export-753210-sub-502`, {
    topic,
    labels: { 'goog-eventarc': '' },
  });
  project.add('manager', 'artifactregistry', `${LOCATION}/repositories/gcf-artifacts`, { format: 'DOCKER', labels });
  project.bucket('manager', bucket, { labels });
  project.bucket('manager', `gcf-v2-uploads-${NUMBER}.us-central1.cloudfunctions.appspot.com`, { labels });
  const job = { state: 'ENABLED', schedule: '0 3 * * *', pubsubTarget: { topicName: topic, data: 'e30=' } };
  project.add('person', 'cloudscheduler', `${LOCATION}/jobs/nightly`, job);
  project.add('manager', 'cloudscheduler', `${LOCATION}/jobs/firebase-schedule-tidy-us-central1`, job);
}

/** Cloud Build, App Engine, Firebase, and Cloud Run behind a VPC connector. */
function addDeployments(project: Project, day: number): void {
  for (const name of [`${ID}_cloudbuild`, `staging.${ID}.appspot.com`, `us.artifacts.${ID}.appspot.com`])
    project.bucket('manager', name);
  project.bucket('safeguard', `${ID}.appspot.com`);
  project.add('manager', 'cloudbuild', `${LOCATION}/builds/0ab71ef9-da4a-4b7b-abc5-04d5628c563${day}`);
  project.add('manager', 'pubsub', `${PROJECT}/topics/container-analysis-notes-v1`);
  project.add('person', 'appengine', `apps/${ID}`, { id: ID, locationId: 'us-central', servingStatus: 'SERVING' });
  const split = { allocations: { '20261201t101500': 1 } };
  project.add('person', 'appengine', `apps/${ID}/services/default`, { id: 'default', split });
  project.add('manager', 'appengine', `apps/${ID}/services/default/versions/20261201t101500`, { runtime: 'nodejs' });
  project.machine('manager', `aef-default-20261201t101500-7hq${day}`);
  project.account('manager', `firebase-adminsdk-fbsvc@${ID}.iam.gserviceaccount.com`, day);
  project.add('person', 'run', `${LOCATION}/services/api`, {
    ingress: 'INGRESS_TRAFFIC_INTERNAL_LOAD_BALANCER',
    template: { containers: [{ image: 'images.acme.example/api:1' }] },
  });
  project.add('person', 'vpcaccess', `${LOCATION}/connectors/api`, { network: 'default', ipCidrRange: '10.8.0.0/28' });
  project.firewall('manager', 'aet-uscentral1-api-hcfw', '35.191.0.0/16');
  const subnet = { network: NETWORK, ipCidrRange: '10.8.0.0/28' };
  project.compute('manager', `${REGION}/subnetworks/aet-uscentral1-api-sbnt`, subnet);
}

/** Google maintains the instance, moves it to another zone, and grows its disk. */
function addDatabase(project: Project, day: number): void {
  const name = `${PROJECT}/instances/db`;
  const zone = day === 0 ? 'us-central1-a' : 'us-central1-f';
  project.addShort('person', 'sqladmin', name, {
    state: 'RUNNABLE',
    region: 'us-central1',
    gceZone: zone,
    databaseVersion: 'POSTGRES_16',
    databaseInstalledVersion: `POSTGRES_16_${day}`,
    maintenanceVersion: `POSTGRES_16_${day}.R20261001.01_0${day}`,
    ipAddresses: [{ type: 'PRIMARY', ipAddress: '203.0.113.9' }],
    serverCaCert: { certSerialNumber: String(day), commonName: 'Google Cloud SQL Server CA' },
    settings: {
      tier: 'db-custom-1-3840',
      edition: 'ENTERPRISE',
      availabilityType: 'REGIONAL',
      settingsVersion: String(1 + day),
      storageAutoResize: true,
      dataDiskSizeGb: String(10 + day),
      locationPreference: { zone },
      ipConfiguration: { ipv4Enabled: true, sslMode: 'ENCRYPTED_ONLY' },
      backupConfiguration: { enabled: true, startTime: '06:00' },
    },
  });
  for (const collection of ['databases', 'users']) {
    project.addShort('default', 'sqladmin', `${name}/${collection}/postgres`, { instance: 'db' });
    project.addShort('person', 'sqladmin', `${name}/${collection}/shop`, { instance: 'db' });
  }
  project.add('manager', 'sqladmin', `${PROJECT}/backups/90${day}`, { type: 'AUTOMATED', instance: 'db' });
}

function addLogExport(project: Project, day: number): void {
  const dataset = `${PROJECT}/datasets/logs`;
  const writer = `service-${NUMBER}@gcp-sa-logging.iam.gserviceaccount.com`;
  const datasetReference = { projectId: ID, datasetId: 'logs' };
  project.addShort('person', 'logging', `${PROJECT}/sinks/to-bigquery`, {
    destination: `bigquery.googleapis.com/${dataset}`,
    writerIdentity: `serviceAccount:${writer}`,
  });
  const access = [
    { role: 'OWNER', specialGroup: 'projectOwners' },
    { role: 'WRITER', userByEmail: writer },
  ];
  project.add('person', 'bigquery', dataset, { name: undefined, datasetReference, location: 'US', access });
  const addTable = (maker: Maker, tableId: string, columns: readonly string[]) =>
    project.add(maker, 'bigquery', `${dataset}/tables/${tableId}`, {
      name: undefined,
      tableReference: { ...datasetReference, tableId },
      type: 'TABLE',
      numRows: String(100 * day),
      schema: { fields: columns.map((name) => ({ name, type: 'STRING' })) },
    });
  addTable('data', 'incidents', ['title']);
  for (const date of lastDates(day))
    for (const log of ['cloudaudit_googleapis_com_activity', 'stdout'])
      addTable('manager', `${log}_${date}`, ['logName', 'insertId']);
}

function addRotatingKey(project: Project, day: number): void {
  const key = `${LOCATION}/keyRings/shop/cryptoKeys/data`;
  project.add('person', 'cloudkms', `${LOCATION}/keyRings/shop`);
  project.add('person', 'cloudkms', key, {
    purpose: 'ENCRYPT_DECRYPT',
    rotationPeriod: '86400s',
    nextRotationTime: `2099-01-1${day}T00:00:00Z`,
    primary: { name: `${key}/cryptoKeyVersions/${1 + day}`, state: 'ENABLED' },
  });
  project.add('default', 'cloudkms', `${key}/cryptoKeyVersions/${1 + day}`, { state: 'ENABLED' });
}

/** A DNS zone, and a balancer whose certificate Google renews. */
function addSite(project: Project, day: number): void {
  const [zone, dnsName, nameServers] = [`${PROJECT}/managedZones/acme`, 'acme.example.', ['ns1.dns.example.']];
  project.addShort('person', 'dns', zone, { dnsName, nameServers, description: 'Shop', visibility: 'public' });
  const addRecord = (maker: Maker, name: string, type: string, rrdatas: readonly string[]) =>
    project.add(maker, 'dns', `${zone}/rrsets/${name}/${type}`, { name, type, ttl: 300, rrdatas });
  addRecord('default', dnsName, 'NS', nameServers);
  addRecord('default', dnsName, 'SOA', ['ns1.dns.example. hostmaster.dns.example. 1 21600 3600 259200 300']);
  addRecord('person', `dev.${dnsName}`, 'NS', ['ns2.dns.example.']);
  addRecord('person', `api.${dnsName}`, 'A', ['203.0.113.5']);
  const certificate = project.compute('person', 'global/sslCertificates/api', {
    type: 'MANAGED',
    managed: { domains: ['api.acme.example'], status: 'ACTIVE' },
    expireTime: `2099-0${1 + day}-01T00:00:00Z`,
    certificate: `-----BEGIN CERTIFICATE-----\nAAA${day}\n-----END CERTIFICATE-----\n`,
  });
  const defaultService = project.compute('person', 'global/backendServices/api', { protocol: 'HTTP' });
  const urlMap = project.compute('person', 'global/urlMaps/api', { defaultService });
  project.compute('person', 'global/targetHttpsProxies/api', { urlMap, sslCertificates: [certificate] });
}

/** Composer, and the machines of each day's Dataproc cluster and Dataflow job. */
function addAnalytics(project: Project, day: number): void {
  const labels = { 'goog-composer-environment': 'etl', 'goog-composer-location': 'us-central1' };
  project.add('person', 'composer', `${LOCATION}/environments/etl`, { state: 'RUNNING' });
  addCluster(project, day, 'us-central1-etl-5c1e7a90-gke', 'manager', labels);
  project.bucket('manager', 'us-central1-etl-5c1e7a90-bucket', { labels });
  project.add('manager', 'pubsub', `${PROJECT}/topics/us-central1-etl-5c1e7a90-composer-agent-to-backend-topic-1f`, {
    labels,
  });
  project.machine('manager', `spark-${day}-m`, { labels: { 'goog-dataproc-cluster-name': `spark-${day}` } });
  project.bucket('manager', `dataproc-staging-us-central1-${NUMBER}-w2kq7zxa`);
  project.machine('manager', `load-121${day}0400-ab1c-harness-9xq2`, {
    labels: { dataflow_job_id: `2026-12-1${day}` },
  });
  project.bucket('manager', `dataflow-staging-us-central1-${NUMBER}`);
}
