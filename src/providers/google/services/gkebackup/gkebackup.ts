import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('gkebackup', { product: 'Backup for GKE' });

export const refinement = [
  refine('gkebackup.backupPlans.backups', {
    deletion: { holdsData: true, refused: { contents: ['volumeBackups'], option: 'force' } },
  }),
  refine('gkebackup.backupChannels', { deletion: { refused: { contents: ['backupPlanBindings'], option: 'force' } } }),
  refine('gkebackup.restorePlans', { deletion: { refused: { contents: ['restores'], option: 'force' } } }),
  refine('gkebackup.restorePlans.restores', {
    deletion: { refused: { contents: ['volumeRestores'], option: 'force' } },
  }),
  refine('gkebackup.backupPlans', { deletion: { refused: { contents: ['backups'] } } }),
];
