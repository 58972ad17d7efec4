import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('oracledatabase', { product: 'Oracle Database' });

export const refinement = [
  refine('oracledatabase.autonomousDatabases', { deletion: { holdsData: true } }),
  refine('oracledatabase.cloudExadataInfrastructures', { deletion: { holdsData: true } }),
  refine('oracledatabase.cloudVmClusters', { deletion: { holdsData: true } }),
  refine('oracledatabase.dbSystems', { deletion: { holdsData: true } }),
  refine('oracledatabase.exadbVmClusters', { deletion: { holdsData: true } }),
  refine('oracledatabase.exascaleDbStorageVaults', { deletion: { holdsData: true } }),
];
