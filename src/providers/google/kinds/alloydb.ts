import { refine } from '../generic/refine.ts';

const cluster = refine('alloydb.clusters', {
  knownInDepth: true,
  fixed: ['encryptionConfig'],
  uncertain: ['databaseVersion', 'network', 'networkConfig', 'pscConfig'],
  unanswered: ['displayName'],
});

const instance = refine('alloydb.clusters.instances', {
  knownInDepth: true,
  fixed: ['instanceType', 'networkConfig.allocatedIpRangeOverride'],
  unanswered: ['displayName'],
});

export const refinement = [cluster, instance];
