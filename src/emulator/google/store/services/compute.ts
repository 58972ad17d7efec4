import { type Json, type JsonObject, objectAt, objectsAt } from '../../../json.ts';
import { ApiError, invalidArgument } from '../../wire/errors.ts';
import { linkTo } from '../operations.ts';
import { type Habits, type Host, type StoreRequest, stored, storedBelow } from '../request.ts';
import { checkGuard, read } from '../resources.ts';
import { COMPUTE_PROJECTS } from './compute-projects.ts';

/** Compute answers references as full URLs, and takes the labels of global addresses through `setLabels` only. */
function rewrites(resource: JsonObject, request: StoreRequest): JsonObject {
  const { name, world } = request;
  const live = stored(request);
  const [place, scope = ''] = /^projects\/[^/]+\/(region|zone)s\/[^/]+/.exec(name) ?? [];
  const links = Object.entries(resource).flatMap(([field, value]) => {
    if (typeof value !== 'string' || !/^(projects\/[^/]+\/)?(global|regions|zones)\/\S+$/.test(value)) return [];
    const target = value.startsWith('projects/') ? value : `projects/${name.split('/')[1]}/${value}`;
    if (world.knobs.strictResources && /^(sub)?network$/.test(field)) read({ ...request, name: target });
    return [[field, linkTo(request, target)]];
  });
  return {
    ...Object.fromEntries(links),
    id: live?.['id'] ?? world.nextOperationNumber(),
    creationTimestamp: live?.['creationTimestamp'] ?? world.now(),
    selfLink: linkTo(request, name),
    labelFingerprint: resource['labelFingerprint'] ?? '42WmSpB8rSM=',
    ...(place === undefined ? {} : { [scope]: linkTo(request, place) }),
    ...(live === undefined && /\/global\/(addresses|forwardingRules)\//.test(name) ? { labels: null } : {}),
  };
}

/** The three methods that add, change and remove one element of a list field. */
function elementSetters(noun: string, field: string, key: string, wrapper = ''): NonNullable<Habits['setters']> {
  const edit =
    (mode: 'add' | 'change' | 'remove') =>
    (live: JsonObject, { body, query }: StoreRequest) => {
      const sent = objectAt(body, wrapper) ?? body;
      const id = String(query[key] ?? sent[key]);
      const elements = objectsAt(live, field);
      const old = elements.find((element) => String(element[key]) === id);
      if ((old === undefined) !== (mode === 'add'))
        throw invalidArgument(`${noun} ${id} ${mode === 'add' ? 'already exists' : 'does not exist'}.`);
      const others = elements.filter((element) => element !== old);
      return { [field]: mode === 'remove' ? others : [...others, { ...old, ...sent }] };
    };
  return {
    [`add${noun}`]: edit('add'),
    [`${wrapper === '' ? 'patch' : 'update'}${noun}`]: edit('change'),
    [`remove${noun}`]: edit('remove'),
  };
}

function aggregatedList(request: StoreRequest): Json {
  const { name, collection } = request;
  const items: Record<string, Record<string, JsonObject[]>> = {};
  for (const [member, resource] of storedBelow(request, name.replace(/aggregated\/\w+$/, ''))) {
    const segments = member.split('/');
    if (segments.at(-2) !== collection) continue;
    const scope = segments.slice(2, -2).join('/');
    items[scope] = { [collection]: [...(items[scope]?.[collection] ?? []), resource] };
  }
  return { items };
}

function refuseInUse(request: StoreRequest): void {
  const link = linkTo(request, request.name);
  const user = storedBelow(request, '').find(
    ([name, other]) => name !== request.name && Object.values(other).includes(link),
  );
  if (user !== undefined)
    throw new ApiError('FAILED_PRECONDITION', `The resource '${request.name}' is already being used by '${user[0]}'.`);
}

export const COMPUTE: Host = {
  operations: 'cud',
  operationForm: 'status',
  names: 'short',
  items: 'items',
  keepsZeros: true,
  rewrites,
  setters: {
    setLabels: (live, { body, world }) => {
      checkGuard('labelFingerprint', body, live);
      return { labels: body['labels'], labelFingerprint: world.nextEtag() };
    },
    expandIpCidrRange: (_, { body }) => body,
    resize: (_, { body }) => body,
    switchToCustomMode: () => ({ autoCreateSubnetworks: false }),
    ...elementSetters('Peering', 'peerings', 'name', 'networkPeering'),
    ...elementSetters('Rule', 'rules', 'priority'),
    ...elementSetters('Association', 'associations', 'name'),
  },
  intercept: (request) => {
    if (request.method === 'DELETE') refuseInUse(request);
    return request.name.split('/')[2] === 'aggregated' ? aggregatedList(request) : undefined;
  },
  collections: {
    addresses: { defaults: () => ({ address: '203.0.113.10', addressType: 'EXTERNAL', networkTier: 'PREMIUM' }) },
    backendServices: { guard: 'fingerprint' },
    firewallPolicies: { guard: 'fingerprint', defaults: (_, { query }) => ({ parent: query['parentId'] }) },
    firewalls: {
      defaults: () => ({ priority: 1000, direction: 'INGRESS', disabled: false, logConfig: { enable: false } }),
    },
    networks: { defaults: () => ({ routingConfig: { routingMode: 'REGIONAL' } }) },
    projects: COMPUTE_PROJECTS,
    routes: { defaults: () => ({ priority: 1000 }) },
    subnetworks: {
      guard: 'fingerprint',
      defaults: () => ({ purpose: 'PRIVATE', stackType: 'IPV4_ONLY', privateIpGoogleAccess: false }),
    },
    urlMaps: { guard: 'fingerprint' },
  },
};
