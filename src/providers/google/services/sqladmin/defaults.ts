import { valueAt } from '../../../../core/paths.ts';
import { type DefaultsByKind, type DefaultValue, NEVER } from '../../definition/default-values.ts';

/** Enterprise Plus turns these features on by default. */
const isOffInEnterprise: DefaultValue = (value, { resource }) =>
  value === false && valueAt(resource, 'settings.edition') === 'ENTERPRISE';

export const SQL_DEFAULTS: DefaultsByKind = {
  sqladmin: { ofCreate: { charset: 'UTF8', collation: 'en_US.UTF8' } },
  'sqladmin.instances': {
    zeros: `replicationCluster dataCacheConfig enableDataplexIntegration retainBackupsOnDelete requireSsl
      enablePrivatePathForGoogleCloudServices storageAutoResizeLimit deletionProtectionEnabled maintenanceWindow.day`,
    values: {
      instanceType: 'CLOUD_SQL_INSTANCE',
      activationPolicy: 'ALWAYS',
      availabilityType: 'ZONAL',
      dataDiskType: 'PD_SSD',
      edition: 'ENTERPRISE',
      pricingPlan: 'PER_USE',
      replicationType: 'SYNCHRONOUS',
      replicationLagMaxSeconds: 31536000,
      storageAutoResize: true,
      connectorEnforcement: 'NOT_REQUIRED',
      sslMode: 'ALLOW_UNENCRYPTED_AND_ENCRYPTED',
      serverCaMode: 'GOOGLE_MANAGED_INTERNAL_CA',
      retentionUnit: 'COUNT',
      retainedBackups: 7,
      transactionLogRetentionDays: 7,
    },
    ofCreate: {
      dataCacheEnabled: isOffInEnterprise,
      binaryLogEnabled: isOffInEnterprise,
      pointInTimeRecoveryEnabled: isOffInEnterprise,
      // A create picks the edition by the database's version, and these by the edition.
      edition: NEVER,
      retentionUnit: NEVER,
      retainedBackups: NEVER,
      transactionLogRetentionDays: NEVER,
    },
  },
};
