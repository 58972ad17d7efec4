import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, textAt } from '../../../../core/values/value.ts';
import { type FieldTable, given, type Mover, PICKED, pinned, VARIES, ZERO } from '../../definition/field-facts.ts';
import { MAINTENANCE } from '../../generic/model/common-rules.ts';

/** A create picks the edition by the database's version. A replica may get its primary's. */
export function editionOf(instance: JsonObject): Json | undefined {
  const declared = valueAt(instance, 'settings.edition');
  const version = textAt(instance, 'databaseVersion');
  if (declared || instance['masterInstanceName']) return declared;
  if (/^(POSTGRES_(9|1[0-5])|MYSQL_(5|8_0))(_|$)|^SQLSERVER_/.test(version)) return 'ENTERPRISE';
  return /^POSTGRES_\d+$|^MYSQL_(8_4|9)/.test(version) ? 'ENTERPRISE_PLUS' : undefined;
}

/** Enterprise Plus turns more features on by default, and keeps more backups. */
const inEnterprise = (value: Json) =>
  given(({ resource }) => (editionOf(resource) === 'ENTERPRISE' ? value : undefined));

const typeOfNew = given(({ resource }) => {
  if (resource['masterInstanceName']) return 'READ_REPLICA_INSTANCE';
  return resource['onPremisesConfiguration'] ? 'ON_PREMISES_INSTANCE' : 'CLOUD_SQL_INSTANCE';
});

/** The older `requireSsl` implies a mode, which differs by engine. */
const sslModeOfNew = given(({ holder, resource }) => {
  // Choosing a mode sets `requireSsl` too, so a strict mode that the resource has may be a person's choice.
  if (!holder['requireSsl'] || 'sslMode' in holder) return 'ALLOW_UNENCRYPTED_AND_ENCRYPTED';
  const version = textAt(resource, 'databaseVersion');
  if (holder['requireSsl'] !== true) return undefined;
  if (version.startsWith('SQLSERVER_')) return 'ENCRYPTED_ONLY';
  return /^(MYSQL|POSTGRES)_/.test(version) ? 'TRUSTED_CLIENT_CERTIFICATE_REQUIRED' : undefined;
});

const AUTO_RESIZE: Mover = {
  by: 'storageAutoResize',
  explains: (declared, live, instance) =>
    valueAt(instance, 'settings.storageAutoResize') !== false && Number(live) > Number(declared),
};

const POOL_AUTOSCALER: Mover = {
  by: 'readPoolAutoScaleConfig',
  explains: (_declared, _live, pool) => valueAt(pool, 'settings.readPoolAutoScaleConfig.enabled') === true,
};

/** The minor version of a MySQL 8.0 that Google upgrades by itself, which it does from 8.0.35 on. Otherwise NaN. */
function upgradedMinor(version: Json | undefined, instance: JsonObject): number {
  const minor = Number(/^MYSQL_8_0_(\d+)$/.exec(String(version))?.[1]);
  return minor >= 35 && valueAt(instance, 'settings.autoUpgradeEnabled') !== false ? minor : Number.NaN;
}

const MINOR_UPGRADE: Mover = {
  by: "MySQL's minor upgrades",
  explains: (declared, live, instance) => upgradedMinor(live, instance) > upgradedMinor(declared, instance),
  downgradeHint: 'Declare MYSQL_8_0, which leaves the minor version to Google.',
  onlyIn: (instance) => upgradedMinor(instance['databaseVersion'], instance) > 0,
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
  instanceType: { absent: 'CLOUD_SQL_INSTANCE', created: typeOfNew },
  databaseVersion: { moved: MINOR_UPGRADE },
  maintenanceVersion: { created: VARIES, moved: MAINTENANCE },
  nodeCount: { moved: POOL_AUTOSCALER },
  'replicationCluster settings.dataCacheConfig settings.enableDataplexIntegration': { absent: ZERO },
  'settings.retainBackupsOnDelete': { absent: ZERO },
  // Google returns 0 for any day, although Terraform's provider refuses it.
  'settings.maintenanceWindow.day': { absent: ZERO, limits: { min: 0, max: 7 } },
  // An instance that is older than one of these settings lacks it, even after a request has set the default.
  'settings.edition settings.availabilityType settings.connectorEnforcement': { omitsDefault: true },
  'settings.replicationLagMaxSeconds settings.ipConfiguration.serverCaMode': { omitsDefault: true },
  'settings.activationPolicy': { absent: 'ALWAYS' },
  'settings.availabilityType': { absent: 'ZONAL' },
  'settings.dataDiskType': { absent: 'PD_SSD' },
  'settings.dataDiskSizeGb': { ...pinned('10'), moved: AUTO_RESIZE },
  'settings.storageAutoResize': { absent: true },
  'settings.locationPreference': { created: PICKED, moved: { by: 'failover' } },
  'settings.pricingPlan': { absent: 'PER_USE' },
  'settings.replicationType': { absent: 'SYNCHRONOUS' },
  'settings.replicationLagMaxSeconds': { absent: 31536000 },
  'settings.connectorEnforcement': { absent: 'NOT_REQUIRED' },
  '**.enablePrivatePathForGoogleCloudServices': { absent: ZERO },
  'settings.ipConfiguration.authorizedNetworks.value': { limits: { form: 'range' } },
  'settings.ipConfiguration.sslMode': { absent: 'ALLOW_UNENCRYPTED_AND_ENCRYPTED', created: sslModeOfNew },
  'settings.ipConfiguration.sslMode settings.ipConfiguration.requireSsl': {
    movesWith: ['settings.ipConfiguration.sslMode', 'settings.ipConfiguration.requireSsl'],
  },
  'settings.ipConfiguration.serverCaMode': { absent: 'GOOGLE_MANAGED_INTERNAL_CA' },
  'settings.edition': { absent: 'ENTERPRISE', ...pinned(given(({ resource }) => editionOf(resource))) },
  '**.retentionUnit': { alwaysWritten: true },
  '**.retainedBackups **.transactionLogRetentionDays': { absent: 7, ...pinned(inEnterprise(7)) },
  '**.dataCacheEnabled **.binaryLogEnabled **.pointInTimeRecoveryEnabled': { created: inEnterprise(false) },
  'settings.ipConfiguration.ipv4Enabled': { absent: ZERO, ...pinned(true) },
  'settings.backupConfiguration.startTime': { created: VARIES },
  'settings.passwordValidationPolicy.minLength settings.passwordValidationPolicy.complexity': pinned(ZERO),
};
