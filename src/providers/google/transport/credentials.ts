import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { CLOUD_ENDPOINTS, namedUrls } from '../../../core/services.ts';
import type { AuthSpec, EndpointSpec } from '../../../core/step.ts';
import { commandLine, safeId } from '../gcloud-command.ts';
import {
  bearerSource,
  DEFAULT_SCOPES,
  fixedToken,
  googleSource,
  hasMetadataServer,
  type Login,
  type TokenSource,
  tokenProblem,
} from './auth.ts';
import { type Environment, readDefaultCredentials, readKeyFile, readTokenFile } from './credential-files.ts';
import { baseUrlProblem, originOf } from './endpoints.ts';
import { type HttpProxy, readProxy } from './proxy.ts';

/** A credential of the caller's own configuration. */
export interface CallerCredential {
  readonly type: 'gcp_adc' | 'service_account' | 'bearer' | 'yc_profile';
  readonly key_file?: string | undefined;
  readonly token_file?: string | undefined;
  readonly token_env?: string | undefined;
  readonly impersonate?: string | undefined;
  readonly quota_project?: string | undefined;
  readonly scopes?: readonly string[] | undefined;
  readonly profile?: string | undefined;
}

export interface CredentialRequest {
  readonly auth: AuthSpec | null;
  readonly endpoint: EndpointSpec | null;
  /** The caller's configured credentials by name. */
  readonly credentials: Readonly<Record<string, CallerCredential>>;
  /** Origins that the caller allows: `http://127.0.0.1:8089`. */
  readonly allowedEndpoints: readonly string[];
  readonly environment: Environment;
  /** The value of --impersonate. */
  readonly impersonate?: string | null;
  /** Sends token exchanges. Only tests set it. */
  readonly exchange?: typeof fetch;
}

export type ResolvedCredential =
  | {
      readonly kind: 'ok';
      readonly tokenSource: TokenSource;
      readonly quotaProject: string | null;
      readonly proxy: HttpProxy | null;
      readonly endpoints: EndpointSpec;
      /** `cloud`, or the origins of the endpoint, joined by blanks where there are several. */
      readonly target: string;
    }
  | { readonly kind: 'unusable'; readonly why: Diagnostic };

type Unusable = Extract<ResolvedCredential, { kind: 'unusable' }>;

function unusable(code: Parameters<typeof diagnostic>[0], detail: string, hint: string | null = null): Unusable {
  return { kind: 'unusable', why: diagnostic(code, detail, { hint, retryable: false }) };
}

/**
 * Picks a step's credential and endpoints. May read files and probe for a metadata server, but fetches no token yet.
 */
export async function resolveCredential(request: CredentialRequest): Promise<ResolvedCredential> {
  const { auth, endpoint, credentials } = request;
  if (auth === null)
    return unusable(
      'AUTH_REQUIRED',
      'The step has no auth block, and there is no ambient fallback: add auth to the step or to defaults.',
    );
  const caller =
    auth.credential !== null && Object.hasOwn(credentials, auth.credential) ? credentials[auth.credential] : undefined;
  if (auth.credential !== null && caller === undefined && Object.keys(credentials).length > 0) {
    return unusable(
      'UNKNOWN_CREDENTIAL',
      `The credential ${auth.credential} is not among the configured ones: ${Object.keys(credentials).join(', ')}.`,
    );
  }
  if (endpoint !== null) return forEndpoint(request, auth, endpoint);
  if (request.environment['NODE_TLS_REJECT_UNAUTHORIZED'] === '0') {
    return unusable(
      'CREDENTIAL_MISDIRECTED',
      'NODE_TLS_REJECT_UNAUTHORIZED=0 is set: certificates would not be verified, so no real credential is used.',
      'unset NODE_TLS_REJECT_UNAUTHORIZED',
    );
  }
  return forCloud(request, auth, caller);
}

function forEndpoint(request: CredentialRequest, auth: AuthSpec, endpoint: EndpointSpec): ResolvedCredential {
  const origins = new Set<string>();
  for (const base of namedUrls(endpoint)) {
    const problem = endpointProblem(base, request.allowedEndpoints);
    if (problem !== null) return problem;
    origins.add(originOf(base) ?? base);
  }
  if (auth.type !== 'bearer' || (auth.token === null && auth.tokenEnv === null)) {
    return unusable(
      'CREDENTIAL_MISDIRECTED',
      `An endpoint gets only a bearer token given in the playbook (token, or token_env with an INFRA_* name), and auth is ${auth.type}.`,
    );
  }
  if (auth.token === null && auth.tokenEnv !== null && !isOwnVariable(auth.tokenEnv))
    return foreignVariable(auth.tokenEnv, true);
  const spelt = playbookBearer(auth, request.environment, 'anywhere');
  if (spelt.kind === 'unusable') return spelt;
  const proxy = [...origins].some((origin) => origin.startsWith('https:')) ? readProxy(request.environment) : null;
  if (proxy !== null && 'code' in proxy) return { kind: 'unusable', why: proxy };
  return { ...spelt, proxy, quotaProject: null, endpoints: endpoint, target: [...origins].sort().join(' ') };
}

function endpointProblem(base: string, allowed: readonly string[]): Unusable | null {
  const problem = baseUrlProblem(base);
  if (problem !== null)
    return unusable('ENDPOINT_NOT_ALLOWED', `An address of the endpoint can't be used: ${problem}.`);
  const origin = originOf(base) ?? '';
  if (allowed.some((item) => originOf(item) === origin)) return null;
  return unusable(
    'ENDPOINT_NOT_ALLOWED',
    `The playbook's endpoint ${origin} is not allowed.`,
    commandLine('--allow-endpoint', origin),
  );
}

/** infra's own variables. A playbook may not send them as a token. */
const RESERVED: readonly string[] = ['INFRA_EVENTLOG', 'INFRA_EVENTLOG_TOKEN', 'INFRA_YC', 'INFRA_ALLOW_ENDPOINT'];

function isOwnVariable(name: string): boolean {
  return /^INFRA_[A-Z0-9_]+$/.test(name) && !RESERVED.includes(name);
}

function foreignVariable(name: string, endpoint: boolean): Unusable {
  const also = endpoint ? '' : ', or GOOGLE_OAUTH_ACCESS_TOKEN';
  return unusable(
    'CREDENTIAL_MISDIRECTED',
    `A playbook's token_env can't be ${name}. Use an INFRA_* variable that infra does not read itself${also}.`,
  );
}

type Bearer = { readonly kind: 'ok'; readonly tokenSource: TokenSource } | Unusable;

function playbookBearer(auth: AuthSpec, environment: Environment, reach: TokenSource['reach']): Bearer {
  if (auth.token !== null) return fixedBearer(auth.token, 'bearer token of the playbook', reach);
  if (auth.tokenEnv === null) return unusable('AUTHENTICATION', 'auth is a bearer without a token: add token_env.');
  if (!isOwnVariable(auth.tokenEnv) && auth.tokenEnv !== 'GOOGLE_OAUTH_ACCESS_TOKEN')
    return foreignVariable(auth.tokenEnv, false);
  return variableBearer(auth.tokenEnv, environment, reach);
}

function variableBearer(name: string, environment: Environment, reach: TokenSource['reach']): Bearer {
  const token = environment[name] ?? '';
  if (token === '')
    return unusable(
      'AUTHENTICATION',
      `The environment variable ${name}, which holds the bearer token, is ${environment[name] === undefined ? 'not set' : 'empty'}.`,
    );
  return fixedBearer(token, `bearer token of ${name}`, reach);
}

function fixedBearer(token: string, description: string, reach: TokenSource['reach']): Bearer {
  const problem = tokenProblem(token);
  if (problem !== null) return unusable('AUTHENTICATION', `The ${description} can't be used: ${problem}.`);
  return { kind: 'ok', tokenSource: fixedToken(reach, description, token) };
}

async function forCloud(
  request: CredentialRequest,
  auth: AuthSpec,
  caller: CallerCredential | undefined,
): Promise<ResolvedCredential> {
  const { environment, exchange } = request;
  const proxy = readProxy(environment);
  if (proxy !== null && 'code' in proxy) return { kind: 'unusable', why: proxy };
  const impersonate = impersonationChain(request, caller);
  if ('why' in impersonate) return impersonate;
  const login = await findLogin(request, auth, caller);
  if ('why' in login) return login;
  const account = impersonate.at(-1);
  // The quota project in a credential file is the person's own: an impersonated account may not use it.
  const ofFile = login.file?.quotaProject ?? null;
  const named = caller?.quota_project ?? (environment['GOOGLE_CLOUD_QUOTA_PROJECT'] || null);
  const quotaProject = named === 'none' ? null : (named ?? (account === undefined ? ofFile : null));
  if (quotaProject !== null && safeId('project', quotaProject) !== quotaProject) {
    const hint =
      'Check quota_project, GOOGLE_CLOUD_QUOTA_PROJECT and the credential file; "none" sends no quota project.';
    return unusable('QUOTA_PROJECT', 'The quota project is not a project id or number.', hint);
  }
  const tokenSource =
    (account === undefined ? login.bearer : undefined) ??
    googleSource({
      ...login,
      description: account === undefined ? login.description : `${login.description}, acting as ${account}`,
      scopes: caller?.scopes ?? (auth.scopes.length > 0 ? auth.scopes : DEFAULT_SCOPES),
      quotaProject: named === 'none' ? null : ofFile,
      impersonate,
      proxy,
      exchange,
    });
  return { kind: 'ok', tokenSource, quotaProject, proxy, endpoints: CLOUD_ENDPOINTS, target: 'cloud' };
}

function impersonationChain(request: CredentialRequest, caller: CallerCredential | undefined): string[] | Unusable {
  const variable = 'GOOGLE_IMPERSONATE_SERVICE_ACCOUNT';
  const chosen = request.impersonate ?? caller?.impersonate;
  const chain = (chosen ?? (request.environment[variable] || null))?.split(',').map((item) => item.trim()) ?? [];
  if (chain.every((account) => safeId('serviceAccount', account) === account)) return chain;
  const detail = `${chosen === undefined ? variable : 'impersonate'} is not the e-mail address of a service account.`;
  return unusable(
    'AUTHENTICATION',
    detail,
    'Write NAME@PROJECT.iam.gserviceaccount.com, with any delegates before it, separated by commas.',
  );
}

async function findLogin(
  request: CredentialRequest,
  auth: AuthSpec,
  caller: CallerCredential | undefined,
): Promise<Login | Unusable> {
  const type = caller?.type ?? auth.type;
  if (type === 'gcp_adc') return fromDefaults(request.environment);
  if (type === 'service_account') return fromKeyFile(caller);
  if (type !== 'bearer')
    return unusable('AUTHENTICATION', `auth of type ${type} does not work for Google. Use gcp_adc or bearer.`);
  const found = await cloudBearer(request, auth, caller);
  return found.kind === 'ok' ? { description: found.tokenSource.description, bearer: found.tokenSource } : found;
}

async function cloudBearer(
  request: CredentialRequest,
  auth: AuthSpec,
  caller: CallerCredential | undefined,
): Promise<Bearer> {
  if (caller?.token_file !== undefined) return fileBearer(caller.token_file);
  if (caller?.token_env !== undefined) return variableBearer(caller.token_env, request.environment, 'cloud');
  return playbookBearer(auth, request.environment, 'cloud');
}

async function fileBearer(file: string): Promise<Bearer> {
  const description = 'bearer token of token_file';
  const read = async () => {
    const token = await readTokenFile(file);
    const problem = token === null ? "the file can't be read" : tokenProblem(token);
    if (token !== null && problem === null) return { kind: 'token', token } as const;
    return {
      kind: 'failed',
      why: diagnostic('AUTHENTICATION', `The ${description} can't be used: ${problem}.`, { retryable: false }),
    } as const;
  };
  const source = bearerSource('cloud', description, read);
  const first = await source.token();
  return first.kind === 'failed' ? { kind: 'unusable', why: first.why } : { kind: 'ok', tokenSource: source };
}

async function fromKeyFile(caller: CallerCredential | undefined): Promise<Login | Unusable> {
  if (caller === undefined)
    return unusable('AUTHENTICATION', "A playbook can't name a key file. Add a credential to your config.yaml.");
  if (caller.key_file === undefined)
    return unusable('AUTHENTICATION', 'A credential of type service_account needs key_file.');
  const result = await readKeyFile(caller.key_file);
  if (result.kind === 'missing') return unusable('AUTHENTICATION', 'The credential file (key_file) does not exist.');
  return result.kind === 'unusable' ? result : { description: 'service account key', file: result.file };
}

async function fromDefaults(environment: Environment): Promise<Login | Unusable> {
  const result = await readDefaultCredentials(environment);
  if (result.kind === 'unusable') return result;
  if (result.kind === 'read')
    return { description: `application default credentials (${result.file.type})`, file: result.file };
  if (environment['METADATA_SERVER_DETECTION'] !== 'none' && (await hasMetadataServer()))
    return { description: 'metadata server' };
  return unusable(
    'AUTHENTICATION',
    'There are no application default credentials: no GOOGLE_APPLICATION_CREDENTIALS, no gcloud login, no metadata server.',
    'gcloud auth application-default login',
  );
}
