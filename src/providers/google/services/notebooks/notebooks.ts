import { externalAddress } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('notebooks.instances', {
  dangers: { 'gceSetup.networkInterfaces.accessConfigs': externalAddress },
});
