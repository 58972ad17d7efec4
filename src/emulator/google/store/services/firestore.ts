import { objectAt } from '../../../json.ts';
import type { Habits } from '../request.ts';

/** Every field exists, with the indexes that it inherits. A TTL comes back with a state. */
export const FIRESTORE_FIELD: Habits = {
  builtIn: 'all',
  defaults: (_, { name }) => ({
    indexConfig: {
      usesAncestorConfig: true,
      ancestorField: name.replace(/collectionGroups.*/, 'collectionGroups/__default__/fields/*'),
    },
  }),
  rewrites: (field) => {
    const ttl = objectAt(field, 'ttlConfig');
    return ttl === undefined ? {} : { ttlConfig: { ...ttl, state: 'ACTIVE' } };
  },
};
