import { type JsonObject, objectAt, objectsAt, stringAt } from '../../json.ts';
import { refusal, valueAt } from '../store/fields.ts';
import { idOf, type StoreRequest, stored, storedBelow, storeKey } from '../store/request.ts';
import { isLagging, LAG, startLag } from './delays.ts';

// A Cloud Run service leaves traces in other services, also after its delete: an address in its subnet, and sessions
// in its database.

const COMPUTE = 'https://www.googleapis.com/compute/v1/';

const inService = (request: StoreRequest, service: string): StoreRequest => ({ ...request, service });

function liveServices(request: StoreRequest): readonly (readonly [string, JsonObject])[] {
  return storedBelow(inService(request, 'run'), 'projects/').filter(([name]) => /\/services\/[^/]+$/.test(name));
}

/** A short name is of the service's own project and region. */
function subnetsOf(name: string, service: JsonObject): readonly string[] {
  const [, project, , region] = name.split('/');
  const access = objectAt(objectAt(service, 'template') ?? {}, 'vpcAccess') ?? {};
  return objectsAt(access, 'networkInterfaces')
    .flatMap((one) => stringAt(one, 'subnetwork') ?? stringAt(one, 'network') ?? [])
    .map((subnet) => /projects\/.+/.exec(subnet)?.[0] ?? `projects/${project}/regions/${region}/subnetworks/${subnet}`);
}

/** The PostgreSQL databases that a service's variables name, together with an address of their instance. */
function databasesOf(service: JsonObject, request: StoreRequest): readonly string[] {
  const containers = objectsAt(objectAt(service, 'template') ?? {}, 'containers');
  const values = containers.flatMap((container) => objectsAt(container, 'env')).map(({ value }) => value);
  const sql = inService(request, 'sqladmin');
  return storedBelow(sql, 'projects/')
    .filter(([name, database]) => name.includes('/databases/') && values.includes(database['name']))
    .map(([name]) => name)
    .filter((name) => {
      const instance = stored(sql, name.replace(/\/databases\/.*/, '')) ?? {};
      const isNamed = objectsAt(instance, 'ipAddresses').some(({ ipAddress }) => values.includes(ipAddress));
      return isNamed && String(valueAt(instance, 'databaseVersion')).startsWith('POSTGRES');
    });
}

function addressesIn(subnet: string, compute: StoreRequest) {
  return storedBelow(compute, subnet.replace(/subnetworks\/[^/]+$/, 'addresses/')).filter(
    ([, { purpose, subnetwork }]) => purpose === 'SERVERLESS' && subnetwork === COMPUTE + subnet,
  );
}

export function reserveAddresses(service: JsonObject, request: StoreRequest): void {
  const { world } = request;
  if (!world.knobs.realistic || !world.knobs.subnetHoldSeconds) return;
  const compute = inService(request, 'compute');
  for (const subnet of subnetsOf(request.name, service)) {
    if (stored(compute, subnet) === undefined || addressesIn(subnet, compute).length > 0) continue;
    const id = `serverless-ipv4-${world.nextMicros()}000`;
    const name = subnet.replace(/subnetworks\/[^/]+$/, `addresses/${id}`);
    const address = { name: id, addressType: 'INTERNAL', purpose: 'SERVERLESS', prefixLength: 28, status: 'RESERVED' };
    world.put('resources', storeKey(compute, name), {
      ...address,
      subnetwork: COMPUTE + subnet,
      selfLink: COMPUTE + name,
    });
  }
}

/** Starts the time for which a deleted or replaced template keeps its addresses and sessions. */
export function leaveTraces(former: JsonObject, request: StoreRequest): void {
  const { world } = request;
  if (!world.knobs.realistic) return;
  for (const subnet of subnetsOf(request.name, former))
    startLag(world, LAG.held(subnet), world.knobs.subnetHoldSeconds);
  for (const name of databasesOf(former, request)) startLag(world, LAG.sessions(name), world.knobs.sessionSeconds);
}

/** The emulator has no timers, so a request about the project's networks first releases the addresses that are due. */
export function releaseAddresses(request: StoreRequest): void {
  if (request.service !== 'compute' || !/^(addresses|subnetworks|networks)$/.test(request.collection)) return;
  for (const [name, { purpose, subnetwork }] of storedBelow(
    request,
    `projects/${idOf(request, 'projects')}/regions/`,
  )) {
    const subnet = String(subnetwork).slice(COMPUTE.length);
    if (purpose !== 'SERVERLESS' || isLagging(request.world, LAG.held(subnet))) continue;
    const isUsed = liveServices(request).some(([own, service]) => subnetsOf(own, service).includes(subnet));
    if (!isUsed) request.world.remove('resources', storeKey(request, name));
  }
}

export function checkNoSessions(request: StoreRequest): void {
  const { world, name, id } = request;
  if (!world.knobs.realistic || !world.knobs.sessionSeconds) return;
  const isUsed = liveServices(request).some(([, service]) => databasesOf(service, request).includes(name));
  if (!isUsed && !isLagging(world, LAG.sessions(name))) return;
  throw refusal(
    `Invalid request: failed to delete database "${id}". Detail: pq: database "${id}" is being accessed by other users.`,
  );
}
