import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('drive.files.permissions', { grants: { member: ['domain'] } });
