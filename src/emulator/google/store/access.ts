import { isList, type Json, nonEmpty, ownEntry, stringAt } from '../../json.ts';
import { checkTested, holds } from '../access.ts';
import { CLIENT_BASED, serviceDisabled } from '../authentication.ts';
import { isLagging, LAG } from '../realistic/delays.ts';
import { ApiError } from '../wire/errors.ts';
import { isEnabled } from '../world/state.ts';
import { ownerNumber, type StoreRequest, stored, storeKey, withNumber } from './request.ts';

const VERBS: Readonly<Record<string, string>> = { GET: 'get', POST: 'create', DELETE: 'delete' };
/** Google's permissions are `<service>.<collection>.<verb>`, but for these. */
const RESPELLED: readonly (readonly [RegExp, string])[] = [
  [/^cloudresourcemanager\./, 'resourcemanager.'],
  [/^sqladmin\./, 'cloudsql.'],
  [/^cloudsql\.backups\./, 'cloudsql.backupRuns.'],
  [/^iam\.keys\./, 'iam.serviceAccountKeys.'],
  [/^iam\.workloadIdentityPools\./, 'iam.googleapis.com/workloadIdentityPools.'],
  [/^iam\.providers\./, 'iam.googleapis.com/workloadIdentityPoolProviders.'],
  [/^logging\.metrics\./, 'logging.logMetrics.'],
  [/^firebase\.projects\.addFirebase$/, 'firebase.projects.update'],
  [/^identitytoolkit\.identityPlatform\.initializeAuth$/, 'firebaseauth.configs.create'],
  [/^identitytoolkit\.config\.list$/, 'firebaseauth.configs.get'],
  [/^identitytoolkit\.config\./, 'firebaseauth.configs.'],
  [/^firestore\.databases\.list$/, 'datastore.databases.list'],
  [/^firestore\.databases\.get$/, 'datastore.databases.getMetadata'],
  [/^accesscontextmanager\.accessPolicies\./, 'accesscontextmanager.policies.'],
  [/^appengine\.apps\./, 'appengine.applications.'],
  [/^bigquery\.datasets\.list$/, 'bigquery.datasets.get'],
  [/^orgpolicy\.policies\.get$/, 'orgpolicy.policy.get'],
  [/^storage\.notificationConfigs\.(get|list)$/, 'storage.buckets.get'],
  [/^(compute\.instanceGroupManagers)\.listManagedInstances$/, '$1.get'],
  [/^firestore\.indexes\./, 'datastore.schemas.'],
  [/^resourcemanager\.tagBindings\.list$/, 'resourcemanager.hierarchyNodes.listTagBindings'],
  [/^billingbudgets\./, 'billing.'],
  [/^storage\.b\./, 'storage.buckets.'],
  [/^storage\.o\./, 'storage.objects.'],
  [/^(compute\.\w+Policies\.get)(Rule|Association)$/, '$1'],
  [/^(compute\.instanceGroups\.list)Instances$/, '$1'],
  [/^(compute\.instanceGroups)\.(add|remove)Instances$/, '$1.update'],
  [/^(compute\.\w+EndpointGroups)\.listNetworkEndpoints$/, '$1.get'],
  [/^dns\.rrsets\./, 'dns.resourceRecordSets.'],
  [/^secretmanager\.secrets\.addVersion$/, 'secretmanager.versions.add'],
  [/^servicenetworking\.connections\.list$/, 'servicenetworking.services.get'],
  [/^servicenetworking\.connections\.(create|update)$/, 'servicenetworking.services.addPeering'],
  [/^servicenetworking\.connections\.delete.*/, 'servicenetworking.services.deleteConnection'],
  [/^container\.serverConfig\..*/, 'container.clusters.list'],
  [/^container\.nodePools\.(get|list)$/, 'container.clusters.get'],
  [/^container\.nodePools\..*/, 'container.clusters.update'],
];
/** The writes for which Google checks a second permission. */
const ALSO_CHECKED: readonly (readonly [RegExp, string])[] = [
  [/^compute\.(firewalls\.(create|update|delete)|(routes|subnetworks)\.create)$/, 'compute.networks.updatePolicy'],
  [/^dns\.resourceRecordSets\.(create|update|delete)$/, 'dns.changes.create'],
];
/** Services that work in a project where nobody enabled them. */
const ALWAYS_ON = /^(cloudresourcemanager|essentialcontacts|iam|logging|orgpolicy|serviceusage|storage)$/;

const NAMED_GLOBAL = /\/global\/(addresses|forwardingRules|networkEndpointGroups)\b/;
const NAMED_REGIONAL =
  /\/regions\/[^/]+\/(backendServices|healthChecks|networkEndpointGroups|sslCertificates|targetHttps?Proxies|urlMaps)\b/;

/** The collection as Compute's permissions name it: `globalAddresses`, `regionUrlMaps`. */
export function computeCollection(name: string, collection: string): string {
  const scope = NAMED_GLOBAL.test(name) ? 'global' : NAMED_REGIONAL.test(name) ? 'region' : null;
  return scope === null ? collection : collection.replace(/^./, (first) => scope + first.toUpperCase());
}

function permissionFor({ service, collection, method, verb, id, name }: StoreRequest): string {
  const called = verb === 'iam' ? `${method === 'PUT' ? 'set' : 'get'}IamPolicy` : verb;
  // Pub/Sub creates with PUT.
  const usual = service === 'pubsub' && method === 'PUT' ? 'create' : (ownEntry(VERBS, method) ?? 'update');
  const act = called ?? (method === 'GET' && id === undefined ? 'list' : usual);
  const kind = service === 'compute' ? computeCollection(name, collection) : collection;
  return RESPELLED.reduce((spelt, [pattern, own]) => spelt.replace(pattern, own), `${service}.${kind}.${act}`);
}

/** The name by which a request is checked, and the project, folder, organisation or billing account in it. */
function placeOf({ service, name, query, body }: StoreRequest) {
  const network = query['network'] ?? stringAt(body, 'network') ?? stringAt(body, 'consumerNetwork');
  // A connection's name does not have its network's project.
  const named = service === 'servicenetworking' ? (network ?? name) : name;
  // The lists of tags and liens have their container in the query.
  const parent =
    service === 'cloudresourcemanager' ? /(^|\/)(projects\/[^/]+)$/.exec(query['parent'] ?? '')?.[2] : undefined;
  const path = query['project'] === undefined ? (parent ?? named) : `projects/${query['project']}`;
  return { path, owner: /^(projects\/[^/]+|(folders|organizations)\/\d+|billingAccounts\/[^/]+)/.exec(path)?.[0] };
}

export function isHeld(request: StoreRequest, permission: string): boolean {
  const { world, name } = request;
  const parts = name.split('/');
  const inside = parts.map((_, cut) => storeKey(request, parts.slice(0, parts.length - cut).join('/')));
  // A bucket's name does not have its project.
  const number = parts[0] === 'b' ? stored(request, parts.slice(0, 2).join('/'))?.['projectNumber'] : undefined;
  const project = parts[0] === 'apps' ? parts[1] : number;
  const container = placeOf(request).owner ?? (project === undefined ? name : `projects/${project}`);
  return holds(request, withNumber(world, container), permission, inside);
}

function denied(permission: string, path: string): ApiError {
  const text = `Permission '${permission}' denied on resource '${path}' (or it may not exist).`;
  return new ApiError('PERMISSION_DENIED', text);
}

export function requireHeld(request: StoreRequest, permission: string): void {
  if (!isHeld(request, permission)) throw denied(permission, placeOf(request).path);
}

export function checkAccess(request: StoreRequest): void {
  const { world, service } = request;
  const { path, owner } = placeOf(request);
  const permission = permissionFor(request);
  const project = owner === undefined ? undefined : world.state.projects[withNumber(world, owner)];
  const isMissing = owner !== undefined && (!world.exists(owner) || project?.state === 'DELETE_REQUESTED');
  const needed = [permission, ...ALSO_CHECKED.filter(([own]) => own.test(permission)).map(([, second]) => second)];
  const lacking = isMissing ? permission : needed.find((one) => !isHeld(request, one));
  if (lacking !== undefined) throw denied(lacking, path);
  const api = `${service}.googleapis.com`;
  if (!world.knobs.strictResources || project === undefined || ALWAYS_ON.test(service)) return;
  if (request.quotaProject !== undefined && CLIENT_BASED.test(service)) return;
  if (!isEnabled(project, api) || isLagging(world, LAG.api(project, api)))
    throw serviceDisabled(ownerNumber(world, path), api);
}

/** Compute asks a permission for a poll, even of the caller who has started the operation. */
export function checkPoll(request: StoreRequest): void {
  const scope = /^projects\/[^/]+\/(global|region|zone)/.exec(request.name)?.[1];
  if (request.world.knobs.realistic && request.service === 'compute' && scope !== undefined)
    requireHeld(request, `compute.${scope}Operations.get`);
}

/** Only Compute asks a permission for it: that to list the collection. Cloud Storage has it as a GET of `iam/testPermissions`. */
export function testPermissions(asked: StoreRequest): Json {
  const request = { ...asked, name: asked.name.replace(/\/iam\/testPermissions$/, '') };
  const sent = asked.query['permissions']?.split(',') ?? asked.body['permissions'];
  const permissions = isList(sent) ? sent.map(String) : [];
  checkTested(permissions, request.name);
  if (request.world.knobs.realistic && request.service === 'compute')
    requireHeld({ ...request, name: placeOf(request).owner ?? request.name }, `compute.${request.collection}.list`);
  if (stored(request) === undefined) throw new ApiError('NOT_FOUND', `The resource '${request.name}' was not found.`);
  return { permissions: nonEmpty(permissions.filter((permission) => isHeld(request, permission))) };
}
