import { createHash } from 'node:crypto';
import { type Json, type JsonObject, nonEmpty, objectsAt, ownEntry } from '../../json.ts';
import { type Caller, holds } from '../access.ts';
import { type Authenticated, serviceDisabled } from '../authentication.ts';
import { withNumber } from '../store/request.ts';
import { ApiError, invalidArgument } from '../wire/errors.ts';
import { page } from '../wire/paging.ts';
import { isActive, isEnabled, numberOf } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { collectionIn, typeWord, withZones } from './names.ts';
import { containerOf } from './writes.ts';

const LARGEST_PAGE = 500;
/** The search shows a deleted resource for this long. */
const LINGERS_MS = 300_000;
const API = 'cloudasset.googleapis.com';
const CRM = 'cloudresourcemanager.googleapis.com';

/** By `service.collection`. */
const NOT_IN_INVENTORY =
  /^(sqladmin\.(?!instances|backups$)|alloydb\.users|cloudscheduler\.|billingbudgets\.|storage\.(?!b$)|dns\.changes|compute\.members)/;
const BY_NUMBER = /^(secretmanager|logging|monitoring|orgpolicy|cloudtasks|firestore|vpcaccess|cloudbuild)$/;
const HOSTS: Readonly<Record<string, string>> = { sqladmin: 'cloudsql', bigtableadmin: 'bigtable' };
const TYPE_PREFIXES: Readonly<Record<string, string>> = {
  'logging.buckets': 'Log',
  'secretmanager.versions': 'Secret',
};

interface Asset extends JsonObject {
  readonly name: string;
}

/** `searchAllResources` of Cloud Asset Inventory. It takes no query. */
export function searchAssets(
  caller: Caller & Authenticated,
  written: string,
  query: Readonly<Record<string, string | undefined>>,
): Json {
  const { world } = caller;
  const scope = world.canonicalName(written);
  if (!world.exists(scope) || !holds(caller, scope, 'cloudasset.assets.searchAllResources'))
    throw new ApiError('PERMISSION_DENIED', 'The caller does not have permission');
  // A plain token has no project, so the searched one stands in for it.
  const consumer = world.knobs.realistic && caller.quotaProject === undefined ? world.projectNamed(scope) : undefined;
  if (consumer !== undefined && !isEnabled(consumer, API)) throw serviceDisabled(numberOf(consumer), API);
  if (query['query'] || query['assetTypes']) throw invalidArgument('The emulator searches without a query or types.');
  const isInside = (container: string) => world.lineage(container).includes(scope);
  const stored = laggingResources(world).filter(({ service, name, container }) => {
    const isKnown =
      !NOT_IN_INVENTORY.test(`${service}.${collectionIn(name)}`) && !/^tagBindings\/|\/payload$/.test(name);
    return isKnown && isInside(container);
  });
  const items = [...containerAssets(world, isInside), ...withDiskUsers(stored).map((one) => storedAsset(one, world))];
  const size = world.forcedPageSize ?? Math.min(Number(query['pageSize']) || LARGEST_PAGE, LARGEST_PAGE);
  const { items: results, nextPageToken } = page(
    { items, keyOf: ({ name }) => name, scope: [scope] },
    size,
    query['pageToken'],
  );
  return { results: nonEmpty(results), nextPageToken };
}

interface Stored {
  readonly service: string;
  readonly name: string;
  readonly container: string;
  readonly body: JsonObject;
}

/** A disk's result lists the machines that have attached it. */
function withDiskUsers(stored: readonly Stored[]): readonly Stored[] {
  const users = new Map<string, string[]>();
  for (const { name, body } of stored.filter(
    (one) => one.service === 'compute' && collectionIn(one.name) === 'instances',
  ))
    for (const { source } of objectsAt(body, 'disks')) {
      const disk = String(source).replace(/^.*?(?=projects\/)/, '');
      users.getOrInsert(disk, []).push(`https://www.googleapis.com/compute/v1/${name}`);
    }
  return stored.map((one) => {
    const own = users.get(one.name);
    return own === undefined ? one : { ...one, body: { ...one.body, users: own } };
  });
}

/** The stored resources without the newest, and with those that were deleted lately. */
function laggingResources(world: World): readonly Stored[] {
  const seen = new Map<string, Stored>();
  for (const [key, body] of Object.entries(world.state.resources)) {
    const [, service = '', name = ''] = /^\/\/(\w+)\/(.+)$/.exec(key) ?? [];
    seen.set(key, { service, name, body, container: containerOf(world, service, name) });
  }
  for (const { service, name, verb, at, container, ends } of Object.values(world.state.writes)) {
    const [key, age] = [`//${service}/${name}`, world.clock.now() - at];
    if (ends) continue;
    if (verb === 'create' && age < 1000 * (world.knobs.assetSeconds ?? 0)) seen.delete(key);
    if (verb === 'delete' && age < LINGERS_MS && !seen.has(key)) seen.set(key, { service, name, container, body: {} });
  }
  return [...seen.values()];
}

function containerAssets(world: World, isInside: (container: string) => boolean): readonly Asset[] {
  const { folders, projects } = world.state;
  const ofFolders = Object.values(folders)
    .filter(({ name }) => isInside(name))
    .map(({ name, displayName, state }) => ({
      name: `//${CRM}/${name}`,
      assetType: `${CRM}/Folder`,
      displayName,
      state,
    }));
  const ofProjects = Object.values(projects)
    .filter(({ name }) => isInside(name))
    .flatMap((one) => {
      const { name: project, projectId, displayName, state, labels } = one;
      const enabled = Object.keys(one.services).filter(
        (api) => isActive(one) && one.services[api]?.state === 'ENABLED',
      );
      const apis = enabled.map((api) => ({
        name: `//serviceusage.googleapis.com/${project}/services/${api}`,
        assetType: 'serviceusage.googleapis.com/Service',
        project,
      }));
      const name = `//${CRM}/projects/${projectId}`;
      return [{ name, assetType: `${CRM}/Project`, project, displayName, state, labels: nonEmpty(labels) }, ...apis];
    });
  return [...ofFolders, ...ofProjects];
}

function storedAsset({ service, name, container, body }: Stored, world: World): Asset {
  const { labels, description, users, email, uniqueId, dnsName, sizeGb, type } = body;
  const isDisk = service === 'compute' && collectionIn(name) === 'disks';
  const ofDisk = isDisk && { sizeGb: Number(sizeGb), type: String(type ?? 'pd-standard').replace(/.*\//, '') };
  const prefix = ownEntry(TYPE_PREFIXES, `${service}.${collectionIn(name)}`) ?? '';
  return {
    name: `//${ownEntry(HOSTS, service) ?? service}.googleapis.com/${assetPath(service, name, world)}`,
    assetType: `${service}.googleapis.com/${prefix}${typeWord(name)}`,
    project: container.startsWith('projects/') ? container : undefined,
    displayName: body['displayName'] ?? name.replace(/.*\//, ''),
    labels,
    description,
    additionalAttributes: { users, email, uniqueId, dnsName, ...ofDisk },
  };
}

function assetPath(service: string, name: string, world: World): string {
  if (service === 'storage') return name.slice('b/'.length);
  if (service === 'servicenetworking') return name.replace(/\/connections\/[^/]+$/, '');
  if (service === 'container') return withZones(name);
  if (service === 'run') return name.replace(/\/services\/[^/]+(?=\/revisions\/)/, '');
  if (service !== 'dns') return BY_NUMBER.test(service) ? withNumber(world, name) : name;
  const [, project = '', collection, id, ...inner] = name.split('/');
  const number = createHash('sha256').update(`${project}/${id}`).digest().readBigUInt64BE() >> 1n;
  if (inner.length === 0) return `projects/${project}/${collection}/${number}`;
  return `${withNumber(world, `projects/${project}`)}/locations/global/${collection}/${number}/${inner.join('/')}`;
}
