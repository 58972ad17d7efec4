import { type JsonObject, ownEntry } from '../json.ts';
import { type Caller, holds, isHidden } from './access.ts';
import type { Principal } from './options.ts';
import { isLagging, LAG } from './realistic/delays.ts';
import { titleOf } from './serviceusage/catalog.ts';
import { ApiError, errorInfo, help, localized } from './wire/errors.ts';
import type { HttpRequest } from './wire/http.ts';
import { isEnabled, numberOf } from './world/state.ts';
import type { World } from './world/world.ts';

/** The principal of every token when no tokens are configured. */
const ALL_POWERFUL: Principal = { name: 'user:emulator@example.com', permissions: '*' };

const OBJECTS_PATH = /^(\/upload)?\/storage\/v1\/b\/[^/]+\/o(\/|$)/;
const BUCKET_PATH = /^\/storage\/v1\/b\/[^/]+$/;
const DOMAIN = 'googleapis.com';
const UNAUTHENTICATED =
  'Request had invalid authentication credentials. Expected OAuth 2 access token, login cookie or other valid ' +
  'authentication credential. See https://developers.google.com/identity/sign-in/web/devconsole-project.';

/** The project of the OAuth client with which `gcloud auth application-default login` signs in. */
const SHARED_PROJECT = '764086051850';
/** The APIs that are off in that project. */
const NEEDS_QUOTA_PROJECT =
  /^(accesscontextmanager|apikeys|billingbudgets|cloudasset|cloudidentity|essentialcontacts|orgpolicy)$/;
/** Google's "Quota project overview" gives it as an API that always counts a call against the resource's project. */
const RESOURCE_BASED = 'compute.googleapis.com';

/** The APIs that must be on in the caller's project, and need not be on in the resource's. A new project lacks them. */
export const CLIENT_BASED =
  /^(accesscontextmanager|apikeys|billingbudgets|cloudasset|cloudbilling|cloudidentity|cloudresourcemanager|essentialcontacts|iam|orgpolicy|sqladmin)$/;

/** These must be on in the caller's project, and in the resource's too. */
const IN_BOTH_PROJECTS = /^(cloudbuild|cloudkms|container)$/;

export interface Authority {
  readonly world: World;
  readonly tokens: Readonly<Record<string, Principal>> | undefined;
}

export interface Authenticated {
  readonly principal: Principal;
  /** The project that the call is counted against, if the request or the caller decides that. */
  readonly quotaProject?: string | undefined;
}

/** Finds the principal of the bearer token, and checks the quota project if the request names one. */
export function authenticate(
  request: HttpRequest,
  { world, tokens }: Authority,
  service: string,
  rpc: string,
): Authenticated {
  const api = `${service}.googleapis.com`;
  const unauthenticated = (reason: string) =>
    new ApiError('UNAUTHENTICATED', UNAUTHENTICATED, [errorInfo(reason, DOMAIN, { service: api, method: rpc })]);
  const token = /^Bearer\s+(\S+)\s*$/i.exec(request.headers.authorization ?? '')?.[1];
  // Clients send no token to STORAGE_EMULATOR_HOST.
  const isOpen = OBJECTS_PATH.test(request.path) || (request.method === 'GET' && BUCKET_PATH.test(request.path));
  if (token === undefined && tokens === undefined && isOpen) return { principal: ALL_POWERFUL };
  if (token === undefined) throw unauthenticated('CREDENTIALS_MISSING');
  const principal = tokens === undefined ? ALL_POWERFUL : ownEntry(tokens, token);
  if (principal === undefined) throw unauthenticated('ACCESS_TOKEN_EXPIRED');
  const sent = request.headers['x-goog-user-project'];
  if (sent) checkMayUse({ world, principal }, String(sent), api);
  const quotaProject = sent ?? ownQuotaProject({ world, principal }, service, request.path);
  if (quotaProject) checkQuotaProject({ world, principal }, String(quotaProject), api);
  else if (principal.login === true && NEEDS_QUOTA_PROJECT.test(service)) throw noQuotaProject(api);
  return { principal, quotaProject: quotaProject?.toString() };
}

/** Without the header, the calls of those APIs and Service Networking's polls count against a service account's project. */
function ownQuotaProject({ world, principal }: Caller, service: string, path: string): string | undefined {
  const isCounted =
    CLIENT_BASED.test(service) ||
    IN_BOTH_PROJECTS.test(service) ||
    (service === 'servicenetworking' && path.includes('/operations/'));
  if (!world.knobs.realistic || !isCounted) return undefined;
  return world.findProject(/^serviceAccount:.+@([^.]+)\.iam\./.exec(principal.name)?.[1] ?? '')?.projectId;
}

function checkMayUse(caller: Caller, id: string, service: string): void {
  const project = caller.world.findProject(id);
  if (!caller.world.knobs.enforceQuotaProject || project === undefined) return;
  if (!holds(caller, project.name, 'serviceusage.services.use')) throw userProjectDenied(id, service);
}

function checkQuotaProject(caller: Caller, id: string, service: string): void {
  const project = caller.world.findProject(id);
  if (project === undefined || isHidden(caller, project.name)) throw userProjectDenied(id, service);
  const number = numberOf(project);
  if (project.state !== 'ACTIVE') {
    const info = consumerInfo('CONSUMER_INVALID', number, { service });
    throw new ApiError('PERMISSION_DENIED', `Project #${number} has been deleted.`, [info]);
  }
  const isUsable = isEnabled(project, service) && !isLagging(caller.world, LAG.api(project, service));
  if (caller.world.knobs.enforceQuotaProject && !isUsable && service !== RESOURCE_BASED)
    throw serviceDisabled(number, service);
}

function consumerInfo(reason: string, project: string, metadata: JsonObject): JsonObject {
  return errorInfo(reason, DOMAIN, { consumer: `projects/${project}`, containerInfo: project, ...metadata });
}

function userProjectDenied(project: string, service: string): ApiError {
  const consoleUrl = `https://console.developers.google.com/iam-admin/iam/project?project=${encodeURIComponent(project)}`;
  const text =
    `Caller does not have required permission to use project ${project}. Grant the caller the ` +
    'roles/serviceusage.serviceUsageConsumer role, or a custom role with the serviceusage.services.use permission, by ' +
    `visiting ${consoleUrl} and then retry. Propagation of the new permission may take a few minutes.`;
  return new ApiError('PERMISSION_DENIED', text, [
    consumerInfo('USER_PROJECT_DENIED', project, { service, consoleUrl }),
    localized(text),
    help('Google developer console IAM admin', consoleUrl),
  ]);
}

function noQuotaProject(service: string): ApiError {
  const text =
    `Your application is authenticating by using local Application Default Credentials. The ${service} API requires ` +
    'a quota project, which is not set by default.';
  return new ApiError('PERMISSION_DENIED', text, [consumerInfo('SERVICE_DISABLED', SHARED_PROJECT, { service })]);
}

export function serviceDisabled(number: string, service: string): ApiError {
  const serviceTitle = titleOf(service);
  const activationUrl = `https://console.developers.google.com/apis/api/${service}/overview?project=${number}`;
  const text =
    `${serviceTitle} has not been used in project ${number} before or it is disabled. Enable it by visiting ` +
    `${activationUrl} then retry. If you enabled this API recently, wait a few minutes for the action to propagate to ` +
    'our systems and retry.';
  return new ApiError('PERMISSION_DENIED', text, [
    consumerInfo('SERVICE_DISABLED', number, { service, serviceTitle, activationUrl }),
    localized(text),
    help('Google developers console API activation', activationUrl),
  ]);
}
