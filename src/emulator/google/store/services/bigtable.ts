import { isObject, objectsAt } from '../../../json.ts';
import { precondition } from '../../wire/errors.ts';
import { type Habits, type Host, storedBelow } from '../request.ts';
import { list } from '../resources.ts';

/** Without a `view`, a list has only the names. */
const NAMES_ONLY: Habits = {
  methods: {
    list: (request) => {
      const page = list(request);
      if (!isObject(page) || !(request.collection in page) || request.query['view'] !== undefined) return page;
      return { ...page, [request.collection]: objectsAt(page, request.collection).map(({ name }) => ({ name })) };
    },
  },
};

export const BIGTABLE: Host = {
  operations: 'cu',
  beforeDelete: (live, request) => {
    const all = [[request.name, live] as const, ...storedBelow(request, `${request.name}/`)];
    const [name] = all.find(([, one]) => one['deletionProtection'] === true) ?? [];
    if (name !== undefined)
      throw precondition([], `Unable to delete ${request.name}: ${name} has deletion protection.`);
  },
  collections: {
    backups: { operations: 'c' },
    tables: { ...NAMES_ONLY, operations: 'u' },
    authorizedViews: NAMES_ONLY,
  },
};
