import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('backupdr', { product: 'Backup and DR' });

export const refinement = [
  refine('backupdr.backupVaults', {
    deletion: { holdsData: true, refused: { contents: ['dataSources'], option: 'force' } },
  }),
  refine('backupdr.backupVaults.dataSources.backups', { deletion: { holdsData: true } }),
  refine('backupdr.managementServers', { deletion: { holdsData: true } }),
  refine('backupdr.restoreTemplates', { deletion: { refused: { contents: ['executions'], option: 'force' } } }),
];
