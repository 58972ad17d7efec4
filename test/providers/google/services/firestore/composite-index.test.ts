import { describeEdits } from '../support/verdicts.ts';

const by = (...paths: string[]) => paths.map((fieldPath) => ({ fieldPath, order: 'ASCENDING' }));

describeEdits('firestore.databases.collectionGroups.indexes', [
  ['fields', by('customer', 'placed', '__name__'), by('customer', 'placed'), 'same'],
  ['fields', by('customer', 'placed', '__name__'), by('customer', 'total'), 'fixed'],
]);
