import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('sqladmin.instances', [
  ...fixed('region', 'diskEncryptionConfiguration.kmsKeyName', 'settings.collation'),
  ...fixed('replicaConfiguration.mysqlReplicaConfiguration.username'),
  ['databaseVersion', 'POSTGRES_9_6', 'POSTGRES_16', 'update'],
  ['databaseVersion', 'POSTGRES_16', 'POSTGRES_15', 'fixed'],
  ['databaseVersion', 'MYSQL_8_0', 'POSTGRES_16', 'fixed'],
  ['databaseVersion', 'MYSQL_8_0_37', 'MYSQL_8_0', 'same'],
  ['databaseVersion', 'MYSQL_8_0_41', 'MYSQL_8_0_37', 'moved'],
  ['databaseVersion', 'MYSQL_8_0_37', 'MYSQL_8_0_41', 'update'],
  ['databaseVersion', 'MYSQL_8_0_41', 'MYSQL_8_0_31', 'fixed'],
  ['databaseVersion', 'MYSQL_8_4', 'MYSQL_8_0_37', 'fixed'],
  ['databaseVersion', 'MYSQL_8_0_41', 'MYSQL_8_0_37', 'fixed', { settings: { autoUpgradeEnabled: false } }],
  ['settings.dataDiskSizeGb', '25', 100, 'update'],
  ['settings.dataDiskSizeGb', '76', 25, 'moved'],
  ['settings.dataDiskSizeGb', '76', 25, 'fixed', { settings: { storageAutoResize: false } }],
  ['settings.dataDiskType', 'PD_HDD', 'PD_SSD', 'uncertain'],
  ['settings.ipConfiguration.privateNetwork', 'main', null, 'fixed'],
  ['settings.ipConfiguration.authorizedNetworks[].value', '203.0.113.7', '203.0.113.7/32', 'same'],
  ['nodeCount', 5, 2, 'moved', { settings: { readPoolAutoScaleConfig: { enabled: true } } }],
]);

describeEdits('sqladmin.instances.databases', [['charset', 'UTF8', 'utf8', 'same']]);

describeEdits('sqladmin.instances.users', fixed('host', 'type'));
