import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('firestore.databases.documents', {
  loses: 'its content',
  create: { note: 'The update creates a missing document, so declare `fields`. For an empty one, write `fields: {}`.' },
});
