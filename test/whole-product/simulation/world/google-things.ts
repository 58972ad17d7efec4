import { isActive, isEnabled, type Project, type StoredPolicy } from '../../../../src/emulator/google/world/state.ts';
import type { World } from '../../../../src/emulator/google/world/world.ts';
import type { JsonObject } from '../../../../src/emulator/json.ts';
import { type Fields, listAt, setAt, valueAt } from '../values.ts';
import { type Handle, nameIn } from './things.ts';

const COLLECTIONS: Readonly<Record<string, string>> = { b: 'buckets', o: 'objects' };
/** The id of these has several words, or none. */
const WITHOUT_PLAIN_ID = ['rrsets', 'tagBindings', 'metricDescriptors', 'iapSettings'];
/** A resource that Google names has the name of the simulated run in one of these fields. */
const NAMING_FIELDS = [
  'shortName',
  'displayName',
  'title',
  'email',
  'serviceAccountEmail',
  'quotaId',
  'groupKey.id',
  'preferredMemberKey.id',
];
const PART_NAMES = ['name', 'key', 'title', 'groupByEmail'];
const GUARDS = ['etag', 'fingerprint', 'labelFingerprint', 'tags.fingerprint', 'commonInstanceMetadata.fingerprint'];
const COUNTERS = ['settings.settingsVersion', 'metageneration'];

/** Google keeps these for a while after their delete. */
const DELETED_STATES: Readonly<Record<string, readonly [field: string, value: unknown]>> = {
  'iam.roles': ['deleted', true],
  'iam.workloadIdentityPools': ['state', 'DELETED'],
  'iam.providers': ['state', 'DELETED'],
  'logging.buckets': ['lifecycleState', 'DELETE_REQUESTED'],
  'storage.hmacKeys': ['state', 'DELETED'],
  'secretmanager.versions': ['state', 'DISABLED'],
};

/** The lists of a resource whose elements are things of their own, with their type. */
const PARTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'compute.routers': { nats: 'compute.nats', interfaces: 'compute.interfaces', bgpPeers: 'compute.bgpPeers' },
  'compute.networks': { peerings: 'compute.peerings' },
  'compute.firewallPolicies': { rules: 'compute.rules', associations: 'compute.associations' },
  'compute.projects': { 'commonInstanceMetadata.items': 'compute.items' },
  'bigquery.datasets': { access: 'grant' },
  'accesscontextmanager.servicePerimeters': {
    'status.resources': 'accesscontextmanager.resources',
    'status.ingressPolicies': 'accesscontextmanager.ingressPolicies',
    'status.egressPolicies': 'accesscontextmanager.egressPolicies',
  },
};

/** The things of Google's emulator that have a name of the simulated run. */
export function googleHandles(world: World): Handle[] {
  const { resources, policies, projects, folders, liens } = world.state;
  const handles = [
    ...Object.entries(resources).flatMap(([key, resource]) => stored(world, key, resource)),
    ...Object.entries(policies).flatMap(([key, policy]) => ofPolicy(world, key, policy)),
    ...Object.values(projects).flatMap((project) => ofProject(world, project)),
    ...Object.values(folders)
      .filter(isActive)
      .map((folder) => ({
        ...container(world, folder, 'cloudresourcemanager.folders'),
        name: folder.displayName,
      })),
    ...Object.entries(liens).map(([key, lien]) => ({
      ...unchangeable(key, 'cloudresourcemanager.liens', lien.origin, null),
      remove: () => world.remove('liens', key),
    })),
  ];
  return handles.filter(({ name, parent }) => name !== '' && !world.isDeleted(parent ?? ''));
}

function unchangeable(key: string, type: string, name: string | undefined, parent: string | null): Handle {
  return { key, type, name: name ?? '', parent, fields: {}, edit: () => undefined, remove: () => undefined };
}

function stored(world: World, key: string, fields: JsonObject): Handle[] {
  const [service, ...words] = key.slice(2).split('/');
  const at = words.findIndex((word) => WITHOUT_PLAIN_ID.includes(word));
  const [collection = '', id] = words.slice(at === -1 ? -2 : at);
  const type = `${service}.${COLLECTIONS[collection] ?? collection}`;
  const [stateField = '', deletedState = null] = DELETED_STATES[type] ?? [];
  const isContent = words.at(-1) === 'payload' || words.at(-3) === 'o';
  if (isContent || fields[stateField] === deletedState) return [];
  const owner = world.projectNamed(String(fields['parent']).replace(/^\/\/[^/]+\//, ''));
  const name = nameIn(
    id,
    ...NAMING_FIELDS.map((path) => valueAt(fields, path)),
    ...words.toReversed(),
    owner?.projectId,
  );
  const write = (change: (copy: Fields) => void) => {
    const copy = structuredClone(world.state.resources[key] ?? {});
    change(copy);
    for (const path of GUARDS) if (valueAt(copy, path)) setAt(copy, path, world.nextEtag());
    for (const path of COUNTERS) if (valueAt(copy, path)) setAt(copy, path, String(Number(valueAt(copy, path)) + 1));
    world.put('resources', key, copy);
  };
  const own: Handle = {
    key,
    type,
    name: name ?? '',
    fields,
    parent: parentOf(world, key) ?? owner?.name ?? null,
    edit: (path, value) => write((copy) => setAt(copy, path, value)),
    remove() {
      // Settings can only be cleared.
      if (id === undefined) return world.put('resources', key, { name: fields['name'] });
      if (deletedState !== null) return write((copy) => setAt(copy, stateField, deletedState));
      for (const gone of [key, ...world.resourcesStartingWith(`${key}/`).map(([child]) => child)])
        for (const table of ['resources', 'policies'] as const) world.remove(table, gone);
    },
  };
  const parts = Object.entries(PARTS[type] ?? {}).flatMap(([list, partType]) =>
    listAt(fields, list).map((element: Fields | string, index): Handle => {
      // A perimeter lists its projects by their numbers.
      const part: Fields = typeof element === 'string' ? { name: world.projectNamed(element)?.projectId } : element;
      const partName = nameIn(...PART_NAMES.map((path) => part[path]), part['priority'] === 1000 && name);
      return {
        key: `${key} ${list} ${partName}`,
        type: partType,
        name: partName ?? '',
        fields: part,
        parent: key,
        edit: (path, value) => write((copy) => setAt(copy, `${list}.${index}.${path}`, value)),
        remove: () => write((copy) => listAt(copy, list).splice(index, 1)),
      };
    }),
  );
  return type === 'compute.projects' ? [...parts, ...sharedNetwork(own)] : [own, ...parts];
}

function sharedNetwork({ key, name, fields, parent }: Handle): Handle[] {
  if (fields['xpnProjectStatus'] !== 'HOST') return [];
  const guests = listAt(fields, 'attached').map((id) =>
    unchangeable(`${key} ${id}`, 'compute.sharedVpcServiceProjects', name, parent),
  );
  return [unchangeable(key, 'compute.sharedVpcHosts', name, parent), ...guests];
}

/** The nearest stored resource above, or else the project. */
function parentOf(world: World, key: string): string | undefined {
  for (let end = key.lastIndexOf('/'); end > 2; end = key.lastIndexOf('/', end - 1))
    if (key.slice(0, end) in world.state.resources) return key.slice(0, end);
  return world.projectNamed(/projects\/[^/]+/.exec(key)?.[0] ?? '')?.name;
}

function ofPolicy(world: World, key: string, policy: StoredPolicy): Handle[] {
  const write = (change: (copy: Fields) => void) => {
    const copy = { ...structuredClone(world.state.policies[key] ?? policy), micros: world.nextMicros() };
    change(copy);
    world.put('policies', key, { ...copy, bindings: copy.bindings.filter(({ members }) => members.length > 0) });
  };
  const grants = policy.bindings.flatMap(({ role, members }, index) =>
    members.map((member, position) => ({
      ...unchangeable(`${key} ${role} ${member}`, 'grant', member.startsWith('group:') ? nameIn(member) : '', key),
      remove: () => write((copy) => listAt(copy, `bindings.${index}.members`).splice(position, 1)),
    })),
  );
  const audits = policy.auditConfigs.map((fields, index) => ({
    ...unchangeable(`${key} ${fields['service']}`, 'iam.auditConfigs', nameIn(fields['service']), key),
    fields,
    edit: (path: string, value: unknown) => write((copy) => setAt(copy, `auditConfigs.${index}.${path}`, value)),
    remove: () => write((copy) => listAt(copy, 'auditConfigs').splice(index, 1)),
  }));
  return [...grants, ...audits];
}

function container(world: World, resource: Parameters<World['stamp']>[0], type: string): Handle {
  const edit = (path: string, value: unknown) => {
    // The emulator's projects always have a map of labels.
    setAt(resource, path, value ?? (path === 'labels' ? {} : undefined));
    world.stamp(resource);
  };
  return {
    ...unchangeable(resource.name, type, '', null),
    fields: { ...structuredClone(resource) },
    edit,
    remove: () => edit('state', 'DELETE_REQUESTED'),
  };
}

function ofProject(world: World, project: Project): Handle[] {
  if (!isActive(project)) return [];
  const name = nameIn(project.projectId) === project.projectId ? project.projectId : '';
  const own = { ...container(world, project, 'cloudresourcemanager.projects'), name };
  const part = (type: string, id: string, remove: () => void) => ({
    ...unchangeable(`${project.name} ${id}`, type, nameIn(id) ?? name, project.name),
    remove,
  });
  const billing = part('billing', 'billing', () => own.edit('billingAccountName', ''));
  const apis = Object.keys(project.services)
    .filter((api) => isEnabled(project, api) && (nameIn(api) !== undefined || api === 'compute.googleapis.com'))
    .map((api) => part('api', api, () => own.edit('services', { ...project.services, [api]: { state: 'DISABLED' } })));
  return [own, ...apis, ...(project.billingAccountName === '' ? [] : [billing])];
}
