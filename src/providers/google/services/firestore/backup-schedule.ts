import { shortens } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('firestore.databases.backupSchedules', { dangers: { retention: shortens } });
