import { type Json, type JsonObject, nonEmpty, numberAt, ownEntry, stringAt, stringsAt } from '../../json.ts';
import { type Caller, holds } from '../access.ts';
import type { Authenticated } from '../authentication.ts';
import { countLogCall, slowPage } from '../realistic/slow-audit-pages.ts';
import { withNumber } from '../store/request.ts';
import { ApiError, invalidArgument } from '../wire/errors.ts';
import { page } from '../wire/paging.ts';
import type { LoggedWrite } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { parseFilter } from './filter.ts';
import { typeWord, withZones } from './names.ts';

const LIMITS = { scopes: 100, filter: 20_000, usualPage: 50, largestPage: 1000 };

/** The parts of an entry that differ between services. */
interface Spelling {
  readonly serviceName?: string;
  readonly methodName?: string;
  readonly resourceName?: string;
  readonly labels?: JsonObject;
  readonly request?: JsonObject;
  readonly response?: JsonObject;
  /** The operation's last entry does not name the caller. */
  readonly endsUnsigned?: true;
}

/** A write, with the segments of its name: `projects`, the project, and so on. */
type Spell = (write: LoggedWrite, segments: readonly string[], world: World) => Spelling;

const SPELLINGS: Readonly<Record<string, Spell>> = {
  compute: ({ verb, name }, segments) => {
    // The project's own settings, such as its metadata.
    if (name.endsWith('/global/'))
      return { methodName: `v1.compute.projects.${verb}`, resourceName: segments.slice(0, 2).join('/') };
    const method = ownEntry({ create: 'insert', update: 'patch' }, verb) ?? verb;
    return { methodName: `v1.compute.${segments.at(-2)}.${method}` };
  },
  storage: ({ verb, container }, [, bucket, collection, accessId]) => {
    // Only the response names a new key.
    if (collection === 'hmacKeys')
      return {
        methodName: `storage.hmacKeys.${verb}`,
        resourceName: container,
        ...(verb === 'create' && { response: { metadata: { accessId } } }),
      };
    return {
      methodName: verb === 'SetIamPolicy' ? 'storage.setIamPermissions' : `storage.buckets.${verb}`,
      resourceName: `projects/_/buckets/${bucket}`,
      labels: { bucket_name: bucket },
    };
  },
  sqladmin: ({ verb }, [, project, , instance, collection = 'instances', child]) => {
    const isNew = verb === 'create' && child === undefined;
    return {
      serviceName: 'cloudsql.googleapis.com',
      methodName: `cloudsql.${collection}.${verb}`,
      resourceName: isNew ? `projects/${project}` : `instances/${project}:${instance}`,
      labels: { database_id: isNew ? '' : `${project}:${instance}` },
      request: { project, body: { name: child ?? instance } },
    };
  },
  container: ({ name }) => ({ resourceName: withZones(name), endsUnsigned: true }),
  pubsub: ({ name }, [, , collection = '']) => ({ labels: { [`${collection.slice(0, -1)}_id`]: name } }),
  iam: ({ verb, name }, [, project, collection, email, inner, key], world) => {
    if (collection !== 'serviceAccounts') return {};
    const id =
      world.state.resources[`//iam/projects/${project}/serviceAccounts/${email}`]?.['uniqueId'] ??
      '100000000000000000000';
    // Only the response names a new key.
    if (inner === 'keys')
      return {
        methodName: `google.iam.admin.v1.${verb.replace(/^./, (first) => first.toUpperCase())}ServiceAccountKey`,
        resourceName: `projects/-/serviceAccounts/${id}${verb === 'create' ? '' : `/keys/${key}`}`,
        labels: { email_id: email },
        ...(verb === 'create' && { response: { name } }),
      };
    return {
      ...(verb === 'SetIamPolicy' && { methodName: 'google.iam.admin.v1.SetIAMPolicy' }),
      resourceName: verb === 'create' ? `projects/${project}` : `projects/-/serviceAccounts/${id}`,
      labels: { email_id: email },
    };
  },
  dns: ({ verb, name }, [, , collection, id, inner, record, type]) => {
    const zone = { resourceName: `${collection}/${id}`, labels: { zone_name: id } };
    if (inner !== 'rrsets') return { ...zone, methodName: `dns.${collection}.${verb === 'update' ? 'patch' : verb}` };
    const change = { [verb === 'delete' ? 'deletions' : 'additions']: [{ name: record, type }] };
    return { ...zone, methodName: 'dns.changes.create', request: { project: name.split('/')[1], change } };
  },
  secretmanager: ({ name }, _, world) => ({ resourceName: withNumber(world, name) }),
  cloudbilling: ({ verb }) => (verb.endsWith('BillingInfo') ? { methodName: 'AssignResourceToBillingAccount' } : {}),
  serviceusage: ({ ids }) => (ids === undefined ? {} : { request: { serviceIds: ids } }),
};

/** `entries:list` of Cloud Logging, for the Admin Activity log. */
export function listEntries(caller: Caller & Authenticated, body: JsonObject): Json {
  const { world } = caller;
  const scopes = stringsAt(body, 'resourceNames').map((name) => world.canonicalName(name));
  const filter = stringAt(body, 'filter') ?? '';
  const size = numberAt(body, 'pageSize') || LIMITS.usualPage;
  if (scopes.length === 0 || scopes.length > LIMITS.scopes) throw invalidArgument('Give 1 to 100 resource names.');
  if (filter.length > LIMITS.filter) throw invalidArgument('The filter has more than 20000 characters.');
  if (size < 0 || size > LIMITS.largestPage) throw invalidArgument('The page size must be at most 1000.');
  if (!scopes.every((scope) => world.exists(scope) && holds(caller, scope, 'logging.logEntries.list')))
    throw new ApiError('PERMISSION_DENIED', 'Permission denied for all log views.');
  if (world.knobs.realistic) countLogCall(world, caller.quotaProject ?? caller.principal.name);
  const entries = Object.entries(world.state.writes)
    .filter(([, write]) => scopes.includes(write.container))
    .flatMap(([key, write]) => entriesOf(Number(key.slice(1)), write, world))
    .filter(parseFilter(filter));
  const sign = /desc$/.test(stringAt(body, 'orderBy') ?? '') ? -1 : 1;
  const keyOf = ({ insertId }: JsonObject) => String(5e12 + sign * Number(insertId));
  const pageOf = (items: readonly JsonObject[], token: string) =>
    page({ items, keyOf, scope: [...scopes, filter] }, world.forcedPageSize ?? size, token);
  const pageToken = stringAt(body, 'pageToken') ?? '';
  const { items, nextPageToken } = world.knobs.realistic
    ? slowPage(world, { entries, filter, isDescending: sign < 0, pageToken }, pageOf)
    : pageOf(entries, pageToken);
  return { entries: nonEmpty(items), nextPageToken };
}

/** One entry, or the first and the last of an operation. */
function entriesOf(sequence: number, write: LoggedWrite, world: World): JsonObject[] {
  const { service, name, container, ends, deltas } = write;
  const spelling = ownEntry(SPELLINGS, service)?.(write, name.split('/'), world) ?? {};
  const { serviceName = `${service}.googleapis.com`, methodName = usualMethod(write), resourceName = name } = spelling;
  const projectId = world.projectNamed(container)?.projectId;
  const entry = (part: number, payload: JsonObject, operation?: JsonObject): JsonObject => ({
    insertId: String(2 * sequence + part),
    logName: `${projectId === undefined ? container : `projects/${projectId}`}/logs/cloudaudit.googleapis.com%2Factivity`,
    timestamp: new Date(write.at).toISOString(),
    resource: { labels: { project_id: projectId, ...spelling.labels } },
    operation: operation && { id: `operation-${sequence}`, producer: serviceName, ...operation },
    protoPayload: {
      '@type': 'type.googleapis.com/google.cloud.audit.AuditLog',
      serviceName,
      methodName,
      resourceName,
      ...payload,
    },
  });
  const signature = {
    authenticationInfo: write.by.startsWith('principal:')
      ? { principalSubject: write.by }
      : { principalEmail: write.by.replace(/^\w+:/, ''), principalSubject: write.by },
    requestMetadata: write.agent === undefined ? {} : { callerSuppliedUserAgent: `${write.agent},gzip(gfe)` },
  };
  const first = {
    ...signature,
    request: spelling.request,
    response: spelling.response,
    serviceData: deltas && { policyDelta: { bindingDeltas: nonEmpty(deltas) } },
  };
  if (ends === undefined) return [entry(0, { ...first, status: {} })];
  const last = { ...(!spelling.endsUnsigned && signature), status: ends === 0 ? {} : { code: ends } };
  return [entry(0, first, { first: true }), entry(1, last, { last: true })];
}

/** `google.pubsub.v1.CreateTopic`. Google's own also have the name of a gRPC service. */
function usualMethod({ service, verb, name }: LoggedWrite): string {
  if (/^[A-Z]|\./.test(verb)) return verb;
  return `google.${service}.v1.${verb.replace(/^./, (first) => first.toUpperCase())}${typeWord(name)}`;
}
