import type { Project, WorldState } from '../../../src/emulator/google/world/state.ts';
import { type JsonObject, objectsAt } from '../../../src/emulator/json.ts';
import { grantOf, partOf, type Resource, type Snapshot, shortName, stringsOf, valuesOf } from './resource.ts';

/** Google still answers for a resource in these states, but it no longer works. */
const DEAD_STATES: readonly unknown[] = ['DELETED', 'DELETE_REQUESTED', 'DESTROY_SCHEDULED', 'DESTROYED'];
const UNIQUE_ID = /^\d{15,}$/;

export function googleResources(state: WorldState, previous: Snapshot | undefined): Resource[] {
  const all = [
    ...Object.values(state.folders).map(({ name, displayName }) => container(name, 'folder', displayName, [name])),
    ...Object.values(state.projects).flatMap(ofProject),
    ...Object.entries(state.resources).flatMap(([key, fields]) => ofStored(state, key, fields, previous)),
    ...Object.entries(state.policies).flatMap(([key, { bindings }]) => {
      const holder = { key, containers: containersOf(state, key) };
      return bindings.flatMap(({ role, members }) => members.map((member) => grantOf(holder, role, member)));
    }),
  ];
  const dead = new Set(all.map(({ key }) => key).filter((key) => isDead(state, key)));
  return all.filter(({ key, containers }) => !dead.has(key) && !containers.some((one) => dead.has(one)));
}

function isDead({ resources, projects, folders }: WorldState, key: string): boolean {
  const fields = resources[key];
  if (fields === undefined) return DEAD_STATES.includes((projects[key] ?? folders[key])?.state);
  // The emulator stores a KMS key's versions only once a request has changed them.
  if (Number(fields['lastVersion']) > 0) {
    const versions = Object.entries(resources).filter(([one]) => one.startsWith(`${key}/cryptoKeyVersions/`));
    return versions.every(([, version]) => DEAD_STATES.includes(version['state']));
  }
  return fields['deleted'] === true || DEAD_STATES.includes(fields['state'] ?? fields['lifecycleState']);
}

function container(key: string, kind: string, word: string, names: readonly string[]): Resource {
  return { key, kind, words: [word, key], names, values: [], containers: [] };
}

function ofProject({ name, projectId, services, billingAccountName }: Project): Resource[] {
  const project = container(name, 'project', projectId, [name, `projects/${projectId}`]);
  const apis = Object.keys(services).filter((api) => services[api]?.state === 'ENABLED');
  const billing = billingAccountName === '' ? [] : [partOf(project, 'billing', 'cloudbilling')];
  return [project, ...billing, ...apis.map((api) => partOf(project, 'api', api))];
}

function projectOf({ projects, projectIds, resources }: WorldState, key: string): Project | undefined {
  const id = /\/projects\/([^/]+)/.exec(key)?.[1] ?? String(resources[key]?.['projectNumber']);
  return projects[projectIds[id] ?? `projects/${id}`];
}

function containersOf(state: WorldState, key: string): string[] {
  const above = [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index));
  return [...above.filter((one) => one in state.resources), ...stringsOf(projectOf(state, key)?.name)];
}

function ofStored(state: WorldState, key: string, fields: JsonObject, previous: Snapshot | undefined): Resource[] {
  const [service, ...path] = key.slice(2).split('/');
  const isContent = path.at(-1) === 'payload' || (service === 'storage' && path[2] === 'o');
  // The emulator stores a project's Compute settings only while it has some.
  const isSettings = service === 'compute' && path.length === 2;
  if (isContent || isSettings) return [];
  // A record's id is its name and its type.
  const [collection, id] = path.slice(path.at(-3) === 'rrsets' ? -3 : -2);
  const kind = `${service}.${collection}`;
  const fullName = path.join('/');
  const withNumber = fullName.replace(/^projects\/[^/]+/, (given) => projectOf(state, key)?.name ?? given);
  const { nats: _nats, ...own } = fields;
  // The emulator stores a private connection under its peering, and a plan names it by its producer's service.
  const producer = kind === 'servicenetworking.connections' && id?.replaceAll('-', '.');
  const resource: Resource = {
    key,
    kind,
    words: stringsOf(id, fields['displayName'], fields['shortName'], producer),
    names: stringsOf(fullName, withNumber, ...otherNames(kind, fields)),
    values: valuesOf(own),
    containers: containersOf(state, key),
  };
  if (kind === 'run.services') return [withRevisions(resource, fields, previous?.get(key))];
  const nats = objectsAt(fields, 'nats').map((nat) => ({
    ...partOf(resource, 'compute.nats', String(nat['name'])),
    values: valuesOf({ ...nat, network: fields['network'] }),
  }));
  return [resource, ...nats];
}

function otherNames(kind: string, fields: JsonObject): unknown[] {
  const { name, id, uid, uniqueId, email, uri, url, address, prefixLength, connectionName } = fields;
  const byKind: Readonly<Record<string, readonly unknown[]>> = {
    'iam.serviceAccounts': [email, uniqueId],
    'run.services': [uri],
    'cloudfunctions.functions': [url],
    'compute.addresses': prefixLength === undefined ? [address] : [],
    'sqladmin.instances': [connectionName],
    'storage.b': [`gs://${name}`, `storage.googleapis.com/${name}`],
  };
  return [uid, UNIQUE_ID.test(String(id)) && id, ...(byKind[kind] ?? [])];
}

/** The emulator keeps only the latest template, but an earlier revision may still serve. */
function withRevisions(service: Resource, fields: JsonObject, previous: Resource | undefined): Resource {
  const revisions = new Map(previous?.revisions);
  revisions.set(shortName(fields['latestCreatedRevision']), valuesOf(fields['template']));
  const pinned = objectsAt(fields, 'traffic').filter(({ percent, tag }) => percent || tag);
  const serving = stringsOf(fields['latestReadyRevision'], ...pinned.map(({ revision }) => revision));
  const values = [...service.values, ...serving.flatMap((name) => revisions.get(shortName(name)) ?? [])];
  return { ...service, revisions, values };
}
