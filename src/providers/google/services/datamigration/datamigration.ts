import { opensToInternet } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('datamigration.connectionProfiles', {
  dangers: { 'cloudsql.settings.ipConfig.authorizedNetworks.value': opensToInternet() },
});
