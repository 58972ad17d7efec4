import { valueAt } from '../../../../core/paths.ts';
import { type FieldTable, given, type Mover, PICKED, VARIES, ZERO } from '../../definition/field-facts.ts';
import { MAINTENANCE } from '../../generic/model/common-rules.ts';

/** Enterprise Plus turns these features on by default. */
const OFF_IN_ENTERPRISE = given(({ resource }) =>
  valueAt(resource, 'settings.edition') === 'ENTERPRISE' ? false : undefined,
);

const AUTO_RESIZE: Mover = {
  by: 'storageAutoResize',
  explains: (declared, live, instance) =>
    valueAt(instance, 'settings.storageAutoResize') !== false && Number(live) > Number(declared),
};

const POOL_AUTOSCALER: Mover = {
  by: 'readPoolAutoScaleConfig',
  explains: (_declared, _live, pool) => valueAt(pool, 'settings.readPoolAutoScaleConfig.enabled') === true,
};

export const SQL_FIELDS: FieldTable = {
  // These are PostgreSQL's. A database does not show its engine, so no value can be told.
  charset: { created: /^UTF8$/ },
  collation: { created: /^en_US\.UTF8$/ },
  'project instance state passwordPolicy.status iamStatus diskEncryptionStatus': { outputOnly: true },
  'backendType connectionName ipAddresses ipv6Address serverCaCert sqlNetworkArchitecture': { outputOnly: true },
  'gceZone secondaryGceZone serviceAccountEmailAddress replicaNames failoverReplica.available': { outputOnly: true },
  'currentDiskSize maxDiskSize outOfDiskReport suspensionReason scheduledMaintenance': { outputOnly: true },
};

export const INSTANCE_FIELDS: FieldTable = {
  instanceType: { absent: 'CLOUD_SQL_INSTANCE' },
  maintenanceVersion: { moved: MAINTENANCE },
  nodeCount: { moved: POOL_AUTOSCALER },
  'replicationCluster settings.dataCacheConfig settings.enableDataplexIntegration': { absent: ZERO },
  'settings.retainBackupsOnDelete settings.deletionProtectionEnabled': { absent: ZERO },
  'settings.storageAutoResizeLimit settings.maintenanceWindow.day': { absent: ZERO },
  'settings.activationPolicy': { absent: 'ALWAYS' },
  'settings.availabilityType': { absent: 'ZONAL' },
  'settings.dataDiskType': { absent: 'PD_SSD' },
  'settings.dataDiskSizeGb': { moved: AUTO_RESIZE },
  'settings.storageAutoResize': { absent: true },
  'settings.locationPreference': { created: PICKED, moved: { by: 'failover' } },
  'settings.pricingPlan': { absent: 'PER_USE' },
  'settings.replicationType': { absent: 'SYNCHRONOUS' },
  'settings.replicationLagMaxSeconds': { absent: 31536000 },
  'settings.connectorEnforcement': { absent: 'NOT_REQUIRED' },
  'settings.ipConfiguration.requireSsl **.enablePrivatePathForGoogleCloudServices': { absent: ZERO },
  'settings.ipConfiguration.sslMode': { absent: 'ALLOW_UNENCRYPTED_AND_ENCRYPTED' },
  'settings.ipConfiguration.serverCaMode': { absent: 'GOOGLE_MANAGED_INTERNAL_CA' },
  // A create picks the edition by the database's version, and the rest by the edition.
  'settings.edition': { absent: 'ENTERPRISE', created: VARIES },
  '**.retentionUnit': { absent: 'COUNT', created: VARIES },
  '**.retainedBackups **.transactionLogRetentionDays': { absent: 7, created: VARIES },
  '**.dataCacheEnabled **.binaryLogEnabled **.pointInTimeRecoveryEnabled': { created: OFF_IN_ENTERPRISE },
};
