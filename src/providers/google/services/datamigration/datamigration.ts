import { opensToInternet } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('datamigration', { product: 'Database Migration', reported: ['.state'] });

export const refinement = refine('datamigration.connectionProfiles', {
  dangers: { 'cloudsql.settings.ipConfig.authorizedNetworks.value': opensToInternet() },
});
