import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('firestore.databases.collectionGroups.fields', {
  // Every field exists, so an update is the only way to set these.
  changes: { changeable: ['ttlConfig', 'indexConfig'] },
});
