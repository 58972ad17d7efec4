import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { deletesWith, expiresAfter, opensToInternet, protects, restricts, shortens } from '../../../kit/dangers.ts';
import { DEFAULT_ACCOUNT, given, pinned, VARIES } from '../../definition/field-facts.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine, type Same } from '../../generic/model/kind-rules.ts';
import { describeService, hostLabel } from '../../generic/model/service-rules.ts';
import { CRON } from '../../generic/model/value-forms.ts';

export const service = describeService('composer', {
  product: 'Cloud Composer',
  locationsList: { service: 'compute', path: 'compute/v1/projects/*/regions', member: 'items' },
  valueForms: { snapshotCreationSchedule: CRON },
  idForms: { environments: hostLabel(64) },
  fields: { 'config.nodeConfig.serviceAccount': pinned(DEFAULT_ACCOUNT) },
});

const PACKAGES = 'config.softwareConfig.pypiPackages';
const IMAGE = 'config.softwareConfig.imageVersion';

/** Google resolves `composer-2-airflow-2.9` and `composer-latest-airflow-2` to a full version. */
const resolvesAlias: Same = (declared, live) => {
  const versionsIn = (image: Json | undefined) => /^composer-(.+)-airflow-(.+)$/.exec(String(image))?.slice(1) ?? [];
  const [aliases, versions] = [versionsIn(declared), versionsIn(live)];
  const fits = (version: string, alias = '') =>
    alias === 'latest' || alias === version || ['.', '-'].some((separator) => version.startsWith(alias + separator));
  return versions.length > 0 && versions.every((version, index) => fits(version, aliases[index]));
};

/** Only Composer 3 moves to another network. */
const isComposer3 = (_declared: Json, _live: Json | undefined, environment: JsonObject) =>
  String(valueAt(environment, IMAGE)).startsWith('composer-3');

/** An update takes one of these, and its mask has to name exactly that path. */
const UPDATED_ALONE = [
  ...within('config', [
    'dataRetentionConfig.airflowMetadataRetentionConfig',
    'dataRetentionConfig.taskLogsRetentionConfig.storageMode',
    'databaseConfig.machineType',
    'environmentSize',
    'maintenanceWindow',
    'masterAuthorizedNetworksConfig',
    'nodeConfig.composerNetworkAttachment',
    'nodeCount',
    'recoveryConfig.scheduledSnapshotsConfig',
    'resilienceMode',
    'webServerConfig.machineType',
    'webServerNetworkAccessControl',
    'workloadsConfig',
  ]),
  ...within('config.privateEnvironmentConfig', [
    'enablePrivateBuildsOnly',
    'enablePrivateEnvironment',
    'networkingType',
  ]),
  ...within('config.softwareConfig', [
    'imageVersion',
    'airflowConfigOverrides',
    'airflowRbacConfig',
    'auditLogsReplicationMode',
    'cloudDataLineageIntegration',
    'envVariables',
    'pypiPackages',
    'schedulerCount',
    'webServerPluginsMode',
  ]),
];

/** A larger environment gets larger workloads. */
const whileSmall = (value: Json) =>
  given(({ resource }) =>
    /^$|SMALL$/.test(String(valueAt(resource, 'config.environmentSize') ?? '')) ? value : undefined,
  );

export const refinement = refine('composer.environments', {
  summary: '{config.softwareConfig.imageVersion}',
  changes: {
    knownInDepth: true,
    fixed: [
      'storageConfig',
      'config.encryptionConfig',
      ...within('config.nodeConfig', ['location', 'machineType', 'enableIpMasqAgent', 'ipAllocationPolicy']),
      ...within('config.privateEnvironmentConfig', [
        'cloudComposerConnectionSubnetwork',
        'cloudComposerNetworkIpv4CidrBlock',
        'cloudSqlIpv4CidrBlock',
        'enablePrivatelyUsedPublicIps',
        'networkingConfig',
        'privateClusterConfig',
        'webServerIpv4CidrBlock',
      ]),
    ],
    canUpdateTo: { 'config.nodeConfig.network': isComposer3, 'config.nodeConfig.subnetwork': isComposer3 },
  },
  create: { setsLater: (fields) => (Object.keys(objectOf(valueAt(fields, PACKAGES))).length > 0 ? [PACKAGES] : []) },
  compare: { same: { [IMAGE]: resolvesAlias } },
  update: {
    ownUpdates: [...UPDATED_ALONE.map((path) => [path]), within('config.nodeConfig', ['subnetwork', 'network'])],
  },
  effects: [
    { sort: 'irreversible', fields: [IMAGE] },
    {
      sort: 'restart',
      fields: [
        IMAGE,
        PACKAGES,
        ...within('config.softwareConfig', ['airflowConfigOverrides', 'envVariables']),
        'config.resilienceMode',
        ...within('config.workloadsConfig.worker', ['cpu', 'memoryGb', 'storageGb']),
      ],
      consequence: 'restarts Airflow, which can end running tasks',
    },
    {
      sort: 'restart',
      fields: ['config.databaseConfig.machineType'],
      consequence: "restarts Airflow's Cloud SQL instance",
    },
    {
      sort: 'restart',
      fields: ['config.workloadsConfig.worker.maxCount'],
      consequence: 'ends running tasks if more workers run than the new limit allows',
      holdsFor: ({ desired, actual }) => Number(desired) < Number(actual),
    },
  ],
  dangers: {
    'config.masterAuthorizedNetworksConfig.cidrBlocks.cidrBlock': opensToInternet(),
    'config.masterAuthorizedNetworksConfig.enabled': restricts(),
    'config.webServerNetworkAccessControl.allowedIpRanges.value': opensToInternet(),
    'config.recoveryConfig.scheduledSnapshotsConfig.enabled': protects(),
    'config.dataRetentionConfig.airflowMetadataRetentionConfig.retentionMode': deletesWith('RETENTION_MODE_ENABLED'),
    'config.dataRetentionConfig.airflowMetadataRetentionConfig.retentionDays': shortens,
    'config.dataRetentionConfig.airflowDatabaseRetentionDays': expiresAfter,
  },
  deletion: { holdsData: true },
  fields: {
    state: { outputOnly: true },
    'config.environmentSize': pinned('ENVIRONMENT_SIZE_SMALL'),
    'config.maintenanceWindow': pinned({
      startTime: '1970-01-01T00:00:00Z',
      endTime: '1970-01-01T04:00:00Z',
      recurrence: 'FREQ=WEEKLY;BYDAY=FR,SA,SU',
    }),
    'config.webServerNetworkAccessControl': pinned({
      allowedIpRanges: [
        { value: '0.0.0.0/0', description: 'Allows access from all IPv4 addresses (default value)' },
        { value: '::0/0', description: 'Allows access from all IPv6 addresses (default value)' },
      ],
    }),
    'config.privateEnvironmentConfig.networkingType': pinned(
      given(({ holder }) => (holder['enablePrivateEnvironment'] ? 'PRIVATE' : 'PUBLIC')),
    ),
    'config.softwareConfig.auditLogsReplicationMode': pinned('AUDIT_LOGS_REPLICATION_DISABLED'),
    'config.dataRetentionConfig.taskLogsRetentionConfig.storageMode': pinned('CLOUD_LOGGING_ONLY'),
    'config.dataRetentionConfig.airflowMetadataRetentionConfig.retentionDays': pinned(60),
    'config.workloadsConfig.scheduler': pinned(whileSmall({ count: 1, cpu: 0.5, memoryGb: 2, storageGb: 1 })),
    'config.workloadsConfig.worker.cpu': pinned(whileSmall(0.5)),
    'config.workloadsConfig.worker.memoryGb': pinned(whileSmall(2)),
    'config.workloadsConfig.worker.minCount': pinned(whileSmall(1)),
    'config.workloadsConfig.worker.maxCount': pinned(whileSmall(3)),
    'config.workloadsConfig.webServer.storageGb': pinned(whileSmall(1)),
    'config.softwareConfig.imageVersion storageConfig.bucket **.composerInternalIpv4CidrBlock': { created: VARIES },
    '**.cloudComposerNetworkIpv4CidrBlock **.cloudSqlIpv4CidrBlock': { created: VARIES },
  },
});
