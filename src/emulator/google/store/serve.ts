import { isObject, type Json, nonEmpty, objectAt, objectsAt, ownEntry, stringAt } from '../../json.ts';
import { readPolicy, writePolicy } from '../iam/policy.ts';
import { startAccountLags } from '../realistic/accounts.ts';
import { checkRequest } from '../realistic/checks.ts';
import { checkPublicAccess } from '../realistic/constraints.ts';
import { isLagging, LAG } from '../realistic/delays.ts';
import { checkWildcard, listLocations } from '../realistic/location-wildcards.ts';
import { checkUses } from '../realistic/used-resources.ts';
import { withDeltas } from '../watching/writes.ts';
import { ApiError } from '../wire/errors.ts';
import { checkAccess, checkPoll, testPermissions } from './access.ts';
import { HOSTS } from './hosts.ts';
import { answerRepeat, logStored, pollOperation } from './operations.ts';
import {
  about,
  kindOf,
  notEmulated,
  type ResourcePath,
  type StoreRequest,
  stored,
  storedName,
  storeKey,
  unknownHost,
} from './request.ts';
import { callMethod, create, list, read, remove, shown, update, updateSettings } from './resources.ts';
import { statesOf } from './state-fields.ts';

/** `pubsub.googleapis.com`, `us-central1-aiplatform.googleapis.com`, `secretmanager.us-east1.rep.googleapis.com`. */
export function serviceOfHost(host: string): string | undefined {
  const service = /^(?:[\w-]+-)?(\w+)\.(?:.+\.)?googleapis\.com$/.exec(host)?.[1];
  if (service === 'translation') return 'translate';
  return service === 'www' ? undefined : service;
}

/** For clients that name no host: the first word of the path, or else the first host that has such a collection. */
export function serviceOfPath({ root, name, verb }: ResourcePath): string | undefined {
  const first = root.split('/')[1] ?? '';
  if (!/^v\d/.test(first)) return /^(compute|storage|dns|bigquery)$/.test(first) ? first : undefined;
  if (verb === 'generateServiceIdentity') return 'serviceusage';
  const collection =
    name.replace(/^((projects|folders|organizations|billingAccounts|locations)\/[^/]+\/)*/, '').split('/')[0] ?? '';
  // Without a host, a project is Resource Manager's, and not Firebase's.
  if (collection === 'projects') return verb === 'addFirebase' ? 'firebase' : undefined;
  return Object.keys(HOSTS).find(
    (service) => service !== 'compute' && Object.hasOwn(HOSTS[service]?.collections ?? {}, collection),
  );
}

/** Serves a request from the store keyed by URL, which serves every API that has no routes of its own. */
export function serveStored(asked: Omit<StoreRequest, 'habits'>): Json {
  const { service, collection, method, verb, id } = asked;
  const host = ownEntry(HOSTS, service);
  if (host === undefined) throw unknownHost(`${service}.googleapis.com`);
  const isTrial = asked.query['validateOnly'] === 'true' || asked.body['validateOnly'] === true;
  const world = isTrial ? asked.world.copy() : asked.world;
  const request = byStoredName({ ...asked, world, habits: { ...host, ...host.collections?.[collection] } });
  if (collection === 'operations') {
    checkPoll(request);
    return pollOperation(request);
  }
  if (verb === 'testIamPermissions' || asked.name.endsWith('/iam/testPermissions')) return testPermissions(request);
  const open = method === 'GET' ? request.habits.publicRead?.(request) : undefined;
  if (open !== undefined) return open;
  checkAccess(request);
  const repeated = answerRepeat(request);
  if (repeated !== undefined) return repeated;
  checkUses(request);
  checkRequest(request);
  checkWildcard(request);
  if (asked.ifMatch !== undefined && asked.ifMatch !== read(request)['etag'])
    throw new ApiError('CONDITION_NOT_MET', 'Precondition check failed.');
  const intercepted = listLocations(request) ?? request.habits.intercept?.(request);
  if (intercepted !== undefined) return intercepted;
  const called = verb ?? (id === undefined ? ON_COLLECTION : ON_RESOURCE)[method];
  if (called === undefined) throw notEmulated(`${method} on ${asked.name} of ${service}`);
  const handle = ownEntry(request.habits.methods ?? {}, called) ?? ownEntry(COMMON_METHODS, called);
  const answer = handle === undefined ? callMethod(request, called) : handle(request);
  return world.knobs.realistic ? lagging(answer, called, request) : answer;
}

function byStoredName(request: StoreRequest): StoreRequest {
  const path = (stored(request) ? undefined : request.habits.mainPath?.(request.name, request)) ?? request.name;
  if (request.id === undefined) return { ...request, name: path };
  const name = storedName(request, path);
  return name === request.name ? request : about(request, name);
}

/** The response while a create has not spread, or its operation still runs. */
function lagging(answer: Json, called: string, request: StoreRequest): Json {
  const { world } = request;
  if (!isObject(answer)) return answer;
  if (called === 'get' && isLagging(world, LAG.creating(storeKey(request))))
    return { ...answer, ...statesOf(request)?.creating };
  if (called === 'get' && isLagging(world, LAG.updating(storeKey(request))))
    return { ...answer, ...statesOf(request)?.updating };
  if (kindOf(request) !== 'iam.serviceAccounts') return answer;
  if (called === 'create') startAccountLags(world, String(answer['email']));
  if (called !== 'list') return answer;
  const accounts = objectsAt(answer, 'accounts').filter(
    ({ email }) => !isLagging(world, LAG.accountRead(String(email))),
  );
  return { ...answer, accounts: nonEmpty(accounts) };
}

type MethodNames = Readonly<Record<string, string>>;
const ON_COLLECTION: MethodNames = { GET: 'list', POST: 'create', PATCH: 'update', PUT: 'update' };
const ON_RESOURCE: MethodNames = { GET: 'get', PATCH: 'update', PUT: 'update', DELETE: 'delete' };
const COMMON_METHODS = {
  list,
  create,
  get: (request: StoreRequest) => shown(request, request.name, read(request)),
  update: (request: StoreRequest) => (request.id === undefined ? updateSettings : update)(request),
  delete: remove,
  iam: policy,
  getIamPolicy: policy,
  setIamPolicy: policy,
};

function policy(request: StoreRequest): Json {
  const { world, verb, method, body, query } = request;
  const resource = read(request);
  if (verb === 'setIamPolicy' || method === 'PUT') {
    const sent = objectAt(body, 'policy') ?? body;
    if (world.knobs.realistic && kindOf(request) === 'storage.b') checkPublicAccess(resource, sent, request);
    const key = storeKey(request);
    const { answer, deltas } = withDeltas(world, key, () =>
      writePolicy(world, key, sent, stringAt(body, 'updateMask')),
    );
    logStored(request, 'SetIamPolicy', { deltas });
    return answer;
  }
  const version =
    query['options.requestedPolicyVersion'] ??
    query['optionsRequestedPolicyVersion'] ??
    objectAt(body, 'options')?.['requestedPolicyVersion'];
  return readPolicy(world, storeKey(request), Number(version ?? 0));
}
