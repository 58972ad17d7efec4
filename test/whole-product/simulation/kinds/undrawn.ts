// The kinds that are known in depth, and that simulated runs don't draw. Tests over all kinds still play each.
import { versionOf } from './google-access.ts';
import { networkOf } from './google-compute.ts';
import { google, LOCATION, named, nothing, ORGANIZATION, PROJECT, PROJECT_ID, REGION, ZONE } from './google-kind.ts';
import type { Kind, Names } from './kind.ts';

const REGIONAL = `${PROJECT}/regions/${REGION}`;
const subnetOf = (names: Names) => `${REGIONAL}/subnetworks/${names.of('subnet')}`;
const sqlOf = (names: Names) => `${PROJECT}/instances/${names.of('sql')}`;

/** The further steps without which those of `UNDRAWN` can't be applied. */
export const COMPANIONS: readonly Kind[] = [
  versionOf('client', 'certPrivateKey'),
  named('capool', 'privateca.caPools', LOCATION, () => ({ tier: 'DEVOPS' }), {}),
  named(
    'replica',
    'sqladmin.instances',
    PROJECT,
    (names) => ({ region: 'europe-west4', databaseVersion: 'POSTGRES_16', masterInstanceName: names.of('sql') }),
    { needs: ['sql'] },
  ),
];

export const UNDRAWN: readonly Kind[] = [
  // Each has one rule, about the form of its updates or about its states.
  google('vectors', 'aiplatform.indexes', ({ name }) => ({ parent: LOCATION, displayName: name })),
  named('build', 'cloudbuild.triggers', LOCATION, () => ({ filename: 'cloudbuild.yaml' }), {}),
  named('metric', 'logging.metrics', PROJECT, () => ({ filter: 'severity>=ERROR' }), {}),
  google('query', 'bigquerydatatransfer.transferConfigs', ({ name }) => ({
    parent: LOCATION,
    displayName: name,
    dataSourceId: 'scheduled_query',
  })),
  named('targets', 'compute.targetPools', REGIONAL, nothing, {}),
  named('spark', 'dataproc.clusters', REGIONAL, nothing, {}),
  google(
    'notification',
    'storage.buckets.notificationConfigs',
    (names) => ({
      parent: `b/${names.of('bucket')}`,
      topic: `//pubsub.googleapis.com/${PROJECT}/topics/${names.of('topic')}`,
      payload_format: 'NONE',
    }),
    { needs: ['bucket', 'topic'] },
  ),
  named(
    'partition',
    'spanner.instances.instancePartitions',
    (names) => `${PROJECT}/instances/${names.of('spanner')}`,
    ({ name }) => ({ config: `${PROJECT}/instanceConfigs/regional-${REGION}`, displayName: name, nodeCount: 1 }),
    { needs: ['spanner'] },
  ),
  named(
    'analyst',
    'alloydb.clusters.users',
    (names) => `${LOCATION}/clusters/${names.of('alloy')}`,
    () => ({ userType: 'ALLOYDB_IAM_USER' }),
    { needs: ['alloy'] },
  ),
  named('tasks', 'cloudtasks.queues', LOCATION, nothing, {}),
  named(
    'attachment',
    'compute.serviceAttachments',
    REGIONAL,
    (names) => ({ connectionPreference: 'ACCEPT_AUTOMATIC', natSubnets: [subnetOf(names)] }),
    { needs: ['subnet'] },
  ),
  named(
    'image',
    'compute.images',
    `${PROJECT}/global`,
    () => ({ sourceImage: 'projects/debian-cloud/global/images/d' }),
    {},
  ),
  google('occurrence', 'containeranalysis.occurrences', ({ name }) => ({
    parent: PROJECT,
    noteName: `${PROJECT}/notes/n`,
    resourceUri: `https://images.example/${name}`,
  })),
  named(
    'connecting',
    'networkconnectivity.serviceConnectionPolicies',
    LOCATION,
    (names) => ({ network: networkOf(names), serviceClass: 'gcp-memorystore-redis' }),
    { needs: ['network'] },
  ),
  named('mesh', 'networkservices.gateways', LOCATION, () => ({ type: 'OPEN_MESH', ports: [443], scope: 'all' }), {}),
  named(
    'authority',
    'privateca.caPools.certificateAuthorities',
    (names) => `${LOCATION}/caPools/${names.of('capool')}`,
    () => ({
      type: 'SELF_SIGNED',
      lifetime: '86400s',
      keySpec: { algorithm: 'EC_P256_SHA256' },
      config: { subjectConfig: { subject: { commonName: 'acme' } }, x509Config: { caOptions: { isCa: true } } },
    }),
    { needs: ['capool'] },
  ),
  named(
    'agents',
    'osconfig.osPolicyAssignments',
    `${PROJECT}/locations/${ZONE}`,
    () => ({
      instanceFilter: { all: true },
      osPolicies: [
        {
          id: 'agent',
          mode: 'ENFORCEMENT',
          resourceGroups: [
            { resources: [{ id: 'agent', pkg: { desiredState: 'INSTALLED', apt: { name: 'agent' } } }] },
          ],
        },
      ],
      rollout: { disruptionBudget: { fixed: 1 }, minWaitDuration: '60s' },
    }),
    {},
  ),
  named(
    'shards',
    'redis.clusters',
    LOCATION,
    (names) => ({ shardCount: 3, pscConfigs: [{ network: networkOf(names) }] }),
    { needs: ['network'] },
  ),
  named('single', 'run.instances', LOCATION, () => ({ containers: [{ image: 'shop/app:1' }] }), {}),
  // Each has one rule: the field that tells it from its siblings.
  google('binding', 'accesscontextmanager.gcpUserAccessBindings', () => ({ parent: ORGANIZATION, groupKey: '01a' })),
  google(
    'backups',
    'firestore.databases.backupSchedules',
    (names) => ({ parent: `${PROJECT}/databases/${names.of('firestore')}`, retention: '86400s', dailyRecurrence: {} }),
    { needs: ['firestore'] },
  ),
  google(
    'zonecache',
    'storage.buckets.anywhereCaches',
    (names) => ({ parent: `b/${names.of('bucket')}`, zone: `${REGION}-b` }),
    { needs: ['bucket'] },
  ),
  // A revision makes another version, and needs another common name. A simulated run can draw neither.
  google(
    'keyversion',
    'cloudkms.keyRings.cryptoKeys.cryptoKeyVersions',
    (names) => ({ parent: `{{ steps.${names.step('key')}.resource.name }}` }),
    { needs: ['key'], keys: { revision: 1 } },
  ),
  google('client', 'sqladmin.instances.sslCerts', (names) => ({ parent: sqlOf(names), commonName: names.name }), {
    needs: ['sql'],
    keys: { revision: 1 },
  }),
  // It needs a primary and its replica in two regions, and a simulated run draws no replicas.
  google(
    'standby',
    'sqladmin.instances.drReplicas',
    (names) => ({ project: PROJECT_ID, instance: names.of('sql'), failoverDrReplicaName: names.of('replica') }),
    { needs: ['sql', 'replica'] },
  ),
  // It is an entry of a dataset's `access`, which simulated runs write by grants.
  google(
    'authorized',
    'bigquery.datasets.authorizations',
    (names) => ({
      resource: `${PROJECT}/datasets/${names.of('dataset')}`,
      reader: `${PROJECT}/datasets/${names.of('dataset')}/tables/${names.of('table')}`,
    }),
    { needs: ['dataset', 'table'] },
  ),
  // A DNS change is an event, and a Firestore field always exists. No step can make and delete either.
  google(
    'dnschange',
    'dns.managedZones.changes',
    (names) => ({
      parent: `${PROJECT}/managedZones/${names.of('zone')}`,
      additions: [{ name: `a.${names.of('zone')}.example.`, type: 'A', ttl: 60, rrdatas: ['192.0.2.1'] }],
    }),
    { needs: ['zone'] },
  ),
  google(
    'expiring',
    'firestore.databases.collectionGroups.fields',
    (names) => ({ name: `${PROJECT}/databases/${names.of('firestore')}/collectionGroups/c/fields/f`, ttlConfig: {} }),
    { needs: ['firestore'] },
  ),
];
