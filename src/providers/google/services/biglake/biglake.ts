import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('biglake', { product: 'BigLake' });

export const refinement = [
  refine('biglake.catalogs', { deletion: { holdsData: true } }),
  refine('biglake.catalogs.databases', { deletion: { holdsData: true } }),
  refine('biglake.catalogs.databases.tables', { deletion: { holdsData: true } }),
];
