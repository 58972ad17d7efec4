import { isObject, type Json, type JsonObject, ownEntry } from '../json.ts';
import { type Authority, authenticate } from './authentication.ts';
import { BILLING_API } from './billing.ts';
import { FOLDER_APIS } from './crm/folders.ts';
import { LIEN_APIS } from './crm/liens.ts';
import { ORGANIZATION_APIS } from './crm/organizations.ts';
import { PROJECT_APIS } from './crm/projects.ts';
import { OPERATION_APIS } from './operations.ts';
import { LOG_PATH } from './realistic/slow-audit-pages.ts';
import { SERVICE_USAGE_API } from './serviceusage/services.ts';
import { parsePath, type StoreRequest, unknownHost } from './store/request.ts';
import { serveStored, serviceOfHost, serviceOfPath } from './store/serve.ts';
import { isServed } from './store/served-collections.ts';
import { searchAssets } from './watching/asset-search.ts';
import { listEntries } from './watching/audit-log.ts';
import { handleAndLog } from './watching/route-writes.ts';
import { ApiError } from './wire/errors.ts';
import { applyFields } from './wire/field-mask.ts';
import { type Answer, type HttpRequest, jsonAnswer, notFoundPage, UPLOAD_PREFIX } from './wire/http.ts';
import { camelCase, decodeMessage, decodeQuery, parseBody } from './wire/request-decoder.ts';
import { type Api, createRouter, decodeSegment } from './wire/route.ts';

const findRoute = createRouter([
  ...ORGANIZATION_APIS,
  ...FOLDER_APIS,
  ...PROJECT_APIS,
  ...LIEN_APIS,
  BILLING_API,
  SERVICE_USAGE_API,
  ...OPERATION_APIS,
]);

/** A path with one of these prefixes reaches only that service. Other paths are matched against every service. */
const PREFIXES: Readonly<Record<string, Api['service']>> = {
  crm: 'cloudresourcemanager',
  billing: 'cloudbilling',
  serviceusage: 'serviceusage',
};

type Context = Authority & Pick<StoreRequest, 'lroError' | 'lroErrorAfter'>;

/** Serves one API request from its route, or else from the store. */
export function dispatch(request: HttpRequest, context: Context): Answer {
  try {
    const { headers } = request;
    const host = serviceOfHost(String(headers['x-forwarded-host'] ?? headers.host));
    const hasRoutes = host === undefined || Object.values<string>(PREFIXES).includes(host);
    const json =
      callWatching(request, context) ??
      (hasRoutes ? (callRoute(request, context) ?? callStore(request, context)) : callStore(request, context, host));
    if (request.query['alt']?.at(-1) === 'media' && isObject(json) && 'data' in json) return download(json);
    if (json === undefined && isForwardedElsewhere(request)) throw unknownHost(String(headers['x-forwarded-host']));
    return json === undefined ? notFoundPage(request.path) : jsonAnswer(200, json, isPretty(request));
  } catch (error) {
    return errorAnswer(request, error);
  }
}

/** The client names a host that the store does not have. Many of those have paths of another form. */
function isForwardedElsewhere({ headers: { 'x-forwarded-host': host } }: HttpRequest): boolean {
  const service = serviceOfHost(String(host)) ?? '';
  return host !== undefined && !isServed(service) && !Object.values<string>(PREFIXES).includes(service);
}

/** The bytes of a Cloud Storage object. */
function download({ data, contentType, generation }: JsonObject): Answer {
  const headers = { 'Content-Type': String(contentType), 'X-Goog-Generation': String(generation) };
  return { ...jsonAnswer(200, null, false), headers, body: Buffer.from(String(data), 'base64') };
}

export function errorAnswer(request: HttpRequest, error: unknown): Answer {
  const known =
    error instanceof ApiError ? error : new ApiError('INTERNAL', `Internal error encountered. ${String(error)}`);
  return jsonAnswer(known.httpStatus, known.toJson(), isPretty(request));
}

function isPretty({ query }: HttpRequest): boolean {
  return query['prettyPrint']?.at(-1) !== 'false' && query['$prettyPrint']?.at(-1) !== 'false';
}

/** The audit log and the asset search. Undefined for any other request. */
function callWatching(request: HttpRequest, context: Context): Json | undefined {
  const { method, path, query } = request;
  const callerOf = (service: string) => ({ ...context, ...authenticate(request, context, service, method) });
  if (method === 'POST' && path === LOG_PATH) return listEntries(callerOf('logging'), parseBody(request.bodyText));
  const scope = /^\/v1\/(\w+\/[^/]+):searchAllResources$/.exec(path)?.[1];
  if (method !== 'GET' || scope === undefined) return undefined;
  return searchAssets(callerOf('cloudasset'), decodeSegment(scope), flatQuery(query));
}

function flatQuery(query: HttpRequest['query']): Record<string, string> {
  return Object.fromEntries(Object.entries(query).map(([key, values]) => [camelCase(key), values.join(',')]));
}

/** Undefined if no route matches. */
function callRoute(request: HttpRequest, context: Context): Json | undefined {
  const { world, lroError = context.lroErrorAfter } = context;
  const { prefix, path } = splitPrefix(request.path);
  const match = findRoute(request.method, path, prefix);
  if (match === undefined) return undefined;
  const { api, name, id, childId } = match;
  const { rpc, accepts, handle } = match.route;
  const { principal } = authenticate(request, context, api.service, `${api.rpcService}.${rpc}`);
  const query = decodeQuery(accepts.query ?? [], request.query);
  const body = accepts.body ? decodeMessage(accepts.body, parseBody(request.bodyText), accepts.bodyField) : {};
  const hasPrefix = prefix !== undefined;
  const call = { world, principal, api, hasPrefix, name, id, childId, query, body, lroError };
  const json = handleAndLog(call, rpc, request.headers['user-agent'], () => handle(call));
  const fields = (request.query['fields'] ?? request.query['$fields'])?.at(-1);
  return fields ? applyFields(fields, json) : json;
}

/** Undefined if the URL belongs to no service. */
function callStore(request: HttpRequest, context: Context, host?: string): Json | undefined {
  const { world, lroError, lroErrorAfter } = context;
  const { prefix, path } = splitPrefix(request.path);
  const parsed = parsePath(path.replace(UPLOAD_PREFIX, ''), world);
  if (parsed === undefined) return undefined;
  const service = host ?? world.state.operations[parsed.name]?.service ?? serviceOfPath(parsed);
  if (service === undefined || (prefix !== undefined && prefix !== service)) return undefined;
  const { method, upload, headers } = request;
  const caller = authenticate(request, context, service, method);
  const query = flatQuery(request.query);
  const body = parseBody(request.bodyText);
  return serveStored({
    world,
    ...caller,
    service,
    method,
    query,
    body,
    upload,
    userAgent: headers['user-agent'],
    ifMatch: headers['if-match'],
    lroError,
    lroErrorAfter,
    ...parsed,
  });
}

function splitPrefix(path: string): { readonly prefix: Api['service'] | undefined; readonly path: string } {
  const [, first = ''] = path.split('/', 2);
  const prefix = ownEntry(PREFIXES, first);
  return prefix === undefined ? { prefix, path } : { prefix, path: path.slice(first.length + 1) };
}
