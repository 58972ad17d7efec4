import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('firestore.databases.userCreds', {
  secrets: { issued: { field: 'securePassword' } },
  extend: () => ({
    notes:
      'Google returns the password only once, in `securePassword`. Store it in a secret version in the same apply. To rotate it, change `name`.',
  }),
});
