import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('netapp', { product: 'NetApp' });

export const refinement = [
  refine('netapp.backupVaults', { deletion: { holdsData: true, refused: { contents: ['backups'] } } }),
  refine('netapp.backupVaults.backups', { deletion: { holdsData: true } }),
  refine('netapp.storagePools', { deletion: { holdsData: true } }),
  refine('netapp.volumes', { deletion: { holdsData: true, refused: { contents: ['snapshots'], option: 'force' } } }),
  refine('netapp.volumes.snapshots', { deletion: { holdsData: true } }),
];
