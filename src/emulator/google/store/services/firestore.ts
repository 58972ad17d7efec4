import { type Json, objectAt } from '../../../json.ts';
import { type Habits, type StoreRequest, storeKey } from '../request.ts';
import { read } from '../resources.ts';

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

const DOCUMENT = /^projects\/[^/]+\/databases\/[^/]+\/documents(\/[^/]+\/[^/]+)+$/;

/** A PATCH replaces a document, or creates it. A delete leaves the collections inside it. Undefined for anything else. */
export function serveDocument(request: StoreRequest): Json | undefined {
  const { world, name, method, body } = request;
  if (!DOCUMENT.test(name) || request.verb !== undefined) return undefined;
  if (method === 'DELETE') world.remove('resources', storeKey(request));
  const fields = objectAt(body, 'fields') ?? {};
  if (method === 'PATCH')
    world.put('resources', storeKey(request), { name, ...(Object.keys(fields).length > 0 && { fields }) });
  return method === 'DELETE' ? {} : read(request);
}
