import { protects } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/refine.ts';

const cluster = refine('alloydb.clusters', {
  changes: {
    knownInDepth: true,
    fixed: ['encryptionConfig'],
    uncertain: ['databaseVersion', 'network', 'networkConfig', 'pscConfig'],
  },
  compare: { notReturned: ['displayName'] },
  dangers: { 'automatedBackupPolicy.enabled': protects(), 'continuousBackupConfig.enabled': protects() },
});

const instance = refine('alloydb.clusters.instances', {
  changes: { knownInDepth: true, fixed: ['instanceType', 'networkConfig.allocatedIpRangeOverride'] },
  compare: { notReturned: ['displayName'] },
});

export const refinement = [cluster, instance];
