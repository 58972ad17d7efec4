import { objectOf } from '../../../../core/values/value.ts';
import { opensToInternet, opensWith, protects, stopsAt } from '../../../kit/dangers.ts';
import { isUpgrade, within } from '../../generic/model/common-rules.ts';
import { ignoreCase, refine } from '../../generic/model/refine.ts';

const DISK_SIZE = 'settings.dataDiskSizeGb';
const PRIVATE_NETWORK = 'settings.ipConfiguration.privateNetwork';
const AUTHORIZED = 'settings.ipConfiguration.authorizedNetworks';

const instance = refine('sqladmin.instances', {
  changes: {
    knownInDepth: true,
    fixed: [
      'region',
      'diskEncryptionConfiguration',
      'settings.collation',
      ...within('replicaConfiguration', ['failoverTarget', 'mysqlReplicaConfiguration']),
    ],
    uncertain: [
      'instanceType',
      'masterInstanceName',
      'onPremisesConfiguration',
      'replicaConfiguration',
      'settings.dataDiskType',
      'settings.timeZone',
    ],
    canUpdateTo: {
      databaseVersion: isUpgrade,
      [DISK_SIZE]: (declared, live = 0) => Number(declared) >= Number(live),
      // A private address can move to another network, but can't be taken away.
      [PRIVATE_NETWORK]: (declared) => Boolean(declared),
    },
  },
  compare: {
    movedByGoogle: {
      [DISK_SIZE]: (declared, live, { settings }) => {
        const resizesItself = objectOf(settings)['storageAutoResize'] !== false;
        return resizesItself && Number(live) > Number(declared) ? 'storageAutoResize' : null;
      },
      nodeCount: (_declared, _live, { settings }) =>
        objectOf(objectOf(settings)['readPoolAutoScaleConfig'])['enabled'] === true ? 'readPoolAutoScaleConfig' : null,
    },
    same: {
      // MYSQL_8_0 leaves the minor version to Google.
      databaseVersion: (declared, live) => String(live).startsWith(`${declared}_`),
      [`${AUTHORIZED}.value`]: (declared, live) => declared === `${live}/32` || live === `${declared}/32`,
    },
    // An instance can't be without a tier, and has a public address by default.
    keptByPrune: { 'settings.tier': true, 'settings.edition': true, 'settings.ipConfiguration.ipv4Enabled': true },
    notReturned: ['replicaConfiguration.mysqlReplicaConfiguration'],
  },
  lists: { keyed: { [AUTHORIZED]: 'value' } },
  health: { failure: ({ state }) => (state === 'SUSPENDED' ? 'state is SUSPENDED' : null) },
  update: { ownUpdates: [['databaseVersion'], ['maintenanceVersion'], ['settings.edition', 'settings.tier']] },
  dangers: {
    'settings.activationPolicy': stopsAt('NEVER'),
    [`${AUTHORIZED}.value`]: opensToInternet(),
    'settings.ipConfiguration.ipv4Enabled': opensWith(true),
    'settings.ipConfiguration.sslMode': protects('ENCRYPTED_ONLY', 'TRUSTED_CLIENT_CERTIFICATE_REQUIRED'),
    'settings.backupConfiguration.enabled': protects(),
    'settings.backupConfiguration.pointInTimeRecoveryEnabled': protects(),
    'settings.backupConfiguration.binaryLogEnabled': protects(),
  },
});

const database = refine('sqladmin.instances.databases', {
  changes: {
    knownInDepth: true,
    // MySQL changes them, and PostgreSQL does not.
    uncertain: ['charset', 'collation'],
  },
  compare: { same: { charset: ignoreCase } },
});

const user = refine('sqladmin.instances.users', {
  changes: { knownInDepth: true, fixed: ['host', 'type'], uncertain: ['databaseRoles', 'serverRoles', 'iamEmail'] },
});

export const refinement = [instance, database, user];
