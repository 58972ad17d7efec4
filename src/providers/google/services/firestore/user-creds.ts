import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('firestore.databases.userCreds', {
  secrets: { issued: { field: 'securePassword' } },
});
