import { isObject, objectsAt } from '../../../json.ts';
import { invalidArgument, precondition } from '../../wire/errors.ts';
import { type Habits, type Host, isMasked, isStrict, storedBelow } from '../request.ts';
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

const ROUTINGS = ['multiClusterRoutingUseAny', 'singleClusterRouting'];
const ISOLATIONS = ['priority', 'standardIsolation', 'dataBoostIsolationReadOnly'];

/** A new routing or isolation ends the former one. */
const APP_PROFILES: Habits = {
  rewrites: (_, request) => {
    const isChosen = (field: string) => isMasked(request, field) && field in request.body;
    const groups = [ROUTINGS, ISOLATIONS].filter((group) => group.some(isChosen));
    return Object.fromEntries(groups.flat().flatMap((field) => (isChosen(field) ? [] : [[field, null]])));
  },
  check: (_profile, _live, request) => {
    const missing = ROUTINGS.find((field) => isMasked(request, field) && !(field in request.body));
    if (isStrict(request) && missing) throw invalidArgument(`The mask names ${missing}, which the request lacks.`);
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
    appProfiles: APP_PROFILES,
    backups: { operations: 'c' },
    tables: { ...NAMES_ONLY, operations: 'u' },
    authorizedViews: NAMES_ONLY,
  },
};
