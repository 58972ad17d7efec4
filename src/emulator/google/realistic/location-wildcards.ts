// The lists that take no `-` for all locations, and the lists of locations that a client needs instead.
import { type Json, ownEntry } from '../../json.ts';
import { kindOf, type StoreRequest, storedBelow } from '../store/request.ts';
import { REGIONS } from '../store/services/compute-catalog.ts';
import { ApiError } from '../wire/errors.ts';

// docs/maintainers/realistic-emulator.md has the sources.
const REFUSALS: Readonly<Record<string, ApiError['status']>> = {
  'apikeys.keys': 'INVALID_ARGUMENT',
  'artifactregistry.repositories': 'INVALID_ARGUMENT',
  'cloudkms.keyRings': 'NOT_FOUND',
  'cloudscheduler.jobs': 'INVALID_ARGUMENT',
  'cloudtasks.queues': 'INVALID_ARGUMENT',
  'composer.environments': 'INVALID_ARGUMENT',
  'iam.workloadIdentityPools': 'INVALID_ARGUMENT',
  'run.jobs': 'INVALID_ARGUMENT',
  'run.services': 'INVALID_ARGUMENT',
  'run.workerPools': 'INVALID_ARGUMENT',
  'secretmanager.secrets': 'INVALID_ARGUMENT',
  'vpcaccess.connectors': 'INVALID_ARGUMENT',
};

/** Matches the service and root of the APIs that have no list of locations. */
const WITHOUT_LOCATIONS = /^(apikeys|composer|container|iam|run\/v2)\//;

export function checkWildcard(request: StoreRequest): void {
  const status = request.world.knobs.realistic ? ownEntry(REFUSALS, kindOf(request)) : undefined;
  if (status !== undefined && request.name.endsWith(`/locations/-/${request.collection}`))
    throw new ApiError(status, "Location '-' is not a valid location.");
}

/** The regions, and any other location in which the project has something. Undefined for any other request. */
export function listLocations(request: StoreRequest): Json | undefined {
  const { world, service, root, method, name } = request;
  if (!world.knobs.realistic || method !== 'GET' || !/^projects\/[^/]+\/locations$/.test(name)) return undefined;
  if (WITHOUT_LOCATIONS.test(service + root)) throw new ApiError('NOT_FOUND', 'Method not found.');
  const used = storedBelow(request, `${name}/`).map(([inner]) => inner.split('/')[3]);
  return { locations: [...new Set([...REGIONS, ...used])].map((id) => ({ name: `${name}/${id}`, locationId: id })) };
}
