import { type Json, objectOf } from '../../../../core/values/value.ts';
import { keepsFor, protects, withDefault } from '../../../kit/dangers.ts';
import { EFFECTIVE_MAINTENANCE, isUpgrade, MAINTENANCE, unless } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { primaryFirst } from '../../generic/model/replication-order.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('memorystore', {
  product: 'Memorystore for Valkey',
  fields: { 'zoneDistributionConfig.mode': { absent: 'MULTI_ZONE' }, maintenanceVersion: { moved: MAINTENANCE } },
});

/** For one declared connection Google makes two: the one for clients, and another for readers or for the nodes. */
function isSecondConnection(connection: Json | undefined): boolean {
  if (connection === undefined) return false;
  const { connectionType } = objectOf(connection);
  return connectionType !== 'CONNECTION_TYPE_DISCOVERY' && connectionType !== 'CONNECTION_TYPE_PRIMARY';
}

const instance = refine('memorystore.instances', {
  ...primaryFirst({
    kind: 'memorystore.instances',
    path: ['crossInstanceReplicationConfig', 'secondaryInstances', 'instance'],
  }),
  changes: { canUpdateTo: { engineVersion: isUpgrade } },
  compare: EFFECTIVE_MAINTENANCE,
  lists: {
    shared: {
      pscAutoConnections: isSecondConnection,
      'endpoints.connections': (connection) => isSecondConnection(objectOf(connection)['pscAutoConnection']),
    },
  },
  choices: {
    ruledOut: {
      'persistenceConfig.rdbConfig': unless('mode', 'RDB'),
      'persistenceConfig.aofConfig': unless('mode', 'AOF'),
    },
  },
  update: { oneFieldPerUpdate: true },
  effects: [{ sort: 'irreversible', fields: ['engineVersion'] }],
  dangers: {
    'persistenceConfig.mode': protects('RDB', 'AOF'),
    'automatedBackupConfig.automatedBackupMode': protects('ENABLED'),
    'automatedBackupConfig.retention': withDefault('3024000s', keepsFor),
  },
  deletion: { holdsData: true, guard: 'deletionProtectionEnabled' },
});

export const refinement = [
  instance,
  refine('memorystore.backupCollections.backups', { deletion: { holdsData: true } }),
  refine('memorystore.instances.tokenAuthUsers', {
    deletion: { refused: { contents: ['authTokens'], option: 'force' } },
  }),
];
