import { refine } from '../../generic/model/refine.ts';

const cluster = refine('alloydb.clusters', {
  knownInDepth: true,
  fixed: ['encryptionConfig'],
  uncertain: ['databaseVersion', 'network', 'networkConfig', 'pscConfig'],
  notReturned: ['displayName'],
});

const instance = refine('alloydb.clusters.instances', {
  knownInDepth: true,
  fixed: ['instanceType', 'networkConfig.allocatedIpRangeOverride'],
  notReturned: ['displayName'],
});

export const refinement = [cluster, instance];
