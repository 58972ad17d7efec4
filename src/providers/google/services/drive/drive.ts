import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('drive', { product: 'Google Drive' });

export const refinement = refine('drive.files.permissions', { grants: { member: ['domain'] } });
