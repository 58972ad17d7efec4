import { type Json, jsonEquals, listOf, objectOf } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/kind-rules.ts';

/** Google adds the document's name to the fields of an index. */
const withoutName = (fields: Json | undefined) =>
  listOf(fields).filter((field) => objectOf(field)['fieldPath'] !== '__name__');

export const refinement = refine('firestore.databases.collectionGroups.indexes', {
  noun: 'Firestore index',
  example: {
    parent: 'projects/acme-web/databases/main/collectionGroups/orders',
    queryScope: 'COLLECTION',
    fields: [
      { fieldPath: 'customer', order: 'ASCENDING' },
      { fieldPath: 'placed', order: 'DESCENDING' },
    ],
  },
  naming: { listsOtherParents: true },
  changes: { knownInDepth: true },
  compare: { same: { fields: (declared, live) => Array.isArray(declared) && jsonEquals(declared, withoutName(live)) } },
});
