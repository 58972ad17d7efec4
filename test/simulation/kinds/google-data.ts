import { networkOf } from './google-compute.ts';
import { DATA, google, LOCATION, named, nothing, PROJECT, PROJECT_ID, REGION, under, ZONE } from './google-kind.ts';
import { DESCRIPTION, dial, fixed, type Kind, labels, text } from './kind.ts';

const project = PROJECT_ID;
const SCHEMAS = ['First', 'Second', 'Third'].map((name) => JSON.stringify({ type: 'record', name, fields: [] }));
const KEYS = ['first', 'second'].map((name) => `${LOCATION}/keyRings/shared/cryptoKeys/${name}`);
const sqlOf = under(`${PROJECT}/instances`, 'sql');

/** Storage, messages and databases. */
export const DATA_KINDS: readonly Kind[] = [
  google('bucket', 'storage.buckets', ({ name }) => ({ project, name, location: 'EU' }), {
    ...DATA,
    dials: [...labels(), dial('storageClass', 'STANDARD', 'NEARLINE'), fixed('location', 'EU', 'US')],
  }),
  google(
    'object',
    'storage.buckets.objects',
    (names) => ({ bucket: names.of('bucket'), name: names.name, content: 'Hello' }),
    {
      loop: 'Google: CheckedWrite',
      needs: ['bucket'],
      dials: [dial('cacheControl', 'no-cache', 'max-age=60'), text('metadata.team')],
    },
  ),
  named('topic', 'pubsub.topics', PROJECT, nothing, {
    dials: [...labels(), dial('messageRetentionDuration', '86400s', '172800s')],
  }),
  named('latetopic', 'pubsub.topics', PROJECT, () => ({ labels: { team: 'first' } }), {
    needs: ['account'],
    lateResult: 'uniqueId',
    dials: [dial('labels.team', 'first', 'second'), text('labels.tier')],
  }),
  named('sub', 'pubsub.subscriptions', PROJECT, (names) => ({ topic: `${PROJECT}/topics/${names.of('topic')}` }), {
    needs: ['topic'],
    dials: [...labels(), dial('ackDeadlineSeconds', 20, 30), fixed('filter', 'attributes:a', 'attributes:b')],
  }),
  named('schema', 'pubsub.schemas', PROJECT, () => ({ type: 'AVRO', definition: SCHEMAS[0] }), {
    dials: [dial('definition', ...SCHEMAS)],
  }),
  named('secret', 'secretmanager.secrets', PROJECT, () => ({ replication: { automatic: {} } }), {
    ...DATA,
    dials: labels(),
  }),
  google(
    'version',
    'secretmanager.secrets.versions',
    (names) => ({ secret: `${PROJECT}/secrets/${names.of('secret')}`, generate: { length: 32 } }),
    { loop: 'Google: CheckedWrite', needs: ['secret'], namedAfter: 'secret', rotates: true },
  ),
  named('repo', 'artifactregistry.repositories', LOCATION, () => ({ format: 'DOCKER' }), {
    ...DATA,
    dials: [DESCRIPTION, ...labels(), fixed('format', 'DOCKER', 'NPM')],
  }),

  named(
    'sql',
    'sqladmin.instances',
    PROJECT,
    () => ({ region: REGION, databaseVersion: 'POSTGRES_16', settings: { tier: 'db-custom-1-3840' } }),
    {
      ...DATA,
      dials: [
        dial('settings.tier', 'db-custom-1-3840', 'db-custom-2-7680', 'db-custom-4-15360'),
        ...labels('settings.userLabels'),
      ],
    },
  ),
  named('database', 'sqladmin.instances.databases', sqlOf, nothing, { ...DATA, lacksMark: true, needs: ['sql'] }),
  named('user', 'sqladmin.instances.users', sqlOf, () => ({ password: '{{ env.SIMULATED_SECRET }}' }), {
    needs: ['sql'],
  }),
  named(
    'redis',
    'redis.instances',
    LOCATION,
    (names) => ({
      tier: 'BASIC',
      memorySizeGb: 1,
      authorizedNetwork: networkOf(names),
      connectMode: 'PRIVATE_SERVICE_ACCESS',
    }),
    {
      ...DATA,
      needs: ['network', 'private'],
      dials: [dial('memorySizeGb', 1, 2, 3), text('displayName'), ...labels()],
    },
  ),
  named(
    'valkey',
    'memorystore.instances',
    LOCATION,
    (names) => ({
      shardCount: 1,
      endpoints: [{ connections: [{ pscAutoConnection: { projectId: project, network: networkOf(names) } }] }],
    }),
    {
      ...DATA,
      needs: ['network'],
      dials: [
        dial('shardCount', 1, 2, 3),
        dial('replicaCount', 1, 2),
        ...labels(),
        fixed('authorizationMode', 'AUTH_DISABLED', 'IAM_AUTH'),
      ],
    },
  ),
  named('dataset', 'bigquery.datasets', PROJECT, () => ({ location: 'EU' }), {
    ...DATA,
    dials: [DESCRIPTION, ...labels(), fixed('location', 'EU', 'US')],
  }),
  named(
    'table',
    'bigquery.datasets.tables',
    under(`${PROJECT}/datasets`, 'dataset'),
    () => ({ schema: { fields: [{ name: 'id', type: 'STRING' }] } }),
    {
      ...DATA,
      needs: ['dataset'],
      dials: [DESCRIPTION, ...labels()],
    },
  ),
  named('slots', 'bigqueryreservation.capacityCommitments', LOCATION, () => ({ slotCount: '100', plan: 'ANNUAL' }), {
    dials: [dial('renewalPlan', 'ANNUAL', 'THREE_YEAR', 'NONE')],
    unseen: ['options.enforceSingleAdminProjectPerOrg', true, false],
  }),
  named(
    'stream',
    'datastream.streams',
    LOCATION,
    (names) => ({
      displayName: 'first',
      backfillNone: {},
      sourceConfig: { sourceConnectionProfile: `${LOCATION}/connectionProfiles/orders`, mysqlSourceConfig: {} },
      destinationConfig: {
        destinationConnectionProfile: `${LOCATION}/connectionProfiles/lake`,
        bigqueryDestinationConfig: { singleTargetDataset: { datasetId: `${PROJECT}/datasets/${names.of('dataset')}` } },
      },
    }),
    {
      needs: ['dataset'],
      dials: [text('displayName'), ...labels(), fixed('customerManagedEncryptionKey', ...KEYS)],
    },
  ),
  named(
    'spanner',
    'spanner.instances',
    PROJECT,
    ({ name }) => ({ config: `${PROJECT}/instanceConfigs/regional-${REGION}`, displayName: name, nodeCount: 1 }),
    {
      ...DATA,
      dials: [dial('nodeCount', 1, 2, 3)],
    },
  ),
  named('ledger', 'spanner.instances.databases', under(`${PROJECT}/instances`, 'spanner'), nothing, {
    ...DATA,
    needs: ['spanner'],
  }),
  named('bigtable', 'bigtableadmin.instances.tables', `${PROJECT}/instances/shared`, nothing, {
    ...DATA,
    lacksMark: true,
  }),
  named('firestore', 'firestore.databases', PROJECT, () => ({ locationId: REGION, type: 'FIRESTORE_NATIVE' }), {
    ...DATA,
    dials: [dial('concurrencyMode', 'OPTIMISTIC', 'PESSIMISTIC')],
  }),
  google(
    'index',
    'firestore.databases.collectionGroups.indexes',
    (names) => ({
      parent: `${PROJECT}/databases/${names.of('firestore')}/collectionGroups/${names.name}`,
      queryScope: 'COLLECTION',
      fields: ['customer', 'placed'].map((fieldPath) => ({ fieldPath, order: 'ASCENDING' })),
    }),
    { needs: ['firestore'] },
  ),
  named('alloy', 'alloydb.clusters', LOCATION, (names) => ({ networkConfig: { network: networkOf(names) } }), {
    ...DATA,
    needs: ['network'],
    dials: labels(),
    unseen: ['input.displayName', 'first', 'second'],
  }),
  named(
    'primary',
    'alloydb.clusters.instances',
    under(`${LOCATION}/clusters`, 'alloy'),
    () => ({ instanceType: 'PRIMARY' }),
    {
      needs: ['alloy'],
      isSole: true,
      dials: labels(),
    },
  ),
  named(
    'share',
    'file.instances',
    `${PROJECT}/locations/${ZONE}`,
    (names) => ({
      tier: 'BASIC_HDD',
      fileShares: [{ name: 'data', capacityGb: 1024 }],
      networks: [{ network: names.of('network') }],
    }),
    { ...DATA, needs: ['network'], dials: [DESCRIPTION, ...labels()] },
  ),
];
