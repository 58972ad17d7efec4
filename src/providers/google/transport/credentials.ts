import { causeOf, type Diagnostic } from '../../../core/diagnostics.ts';
import { CLOUD_ENDPOINTS, namedUrls } from '../../../core/steps/service-short-names.ts';
import type { AuthSpec, EndpointSpec } from '../../../core/steps/step.ts';
import { baseUrlProblem } from '../../../core/text/urls.ts';
import { type EnvVars, sha256Hex } from '../../../core/values/value.ts';
import { type HttpProxy, readProxy } from '../../../http/proxy.ts';
import {
  bearerSource,
  DEFAULT_SCOPES,
  fixedToken,
  type GoogleCredential,
  googleSource,
  hasMetadataServer,
  type Login,
  type TokenSource,
} from './auth.ts';
import { readDefaultCredentials, readKeyFile, readTokenFile, unusable } from './credential-files.ts';
import type { Reach } from './endpoints.ts';
import { commandLine, SIGN_IN, safeId } from './gcloud-command.ts';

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
  readonly environment: EnvVars;
  /** The value of --impersonate. */
  readonly impersonate?: string | null;
  /** The command's earlier sign-ins. An equal credential shares their tokens. */
  readonly signIns?: Map<string, TokenSource> | undefined;
  /** Sends token exchanges. Only tests set it. */
  readonly exchange?: typeof fetch;
}

interface Usable {
  readonly kind: 'ok';
  readonly tokenSource: TokenSource;
  readonly quotaProject: string | null;
  /** Nobody chose it: `gcloud auth application-default login` writes gcloud's current project into the login file. */
  readonly isQuotaOfLogin?: boolean;
  readonly proxy: HttpProxy | null;
  readonly endpoints: EndpointSpec;
}

export type ResolvedCredential = Usable | { readonly kind: 'unusable'; readonly why: Diagnostic };

/** infra's own variables. A playbook may not send them as a token. */
const RESERVED: readonly string[] = ['INFRA_EVENTLOG', 'INFRA_EVENTLOG_TOKEN', 'INFRA_YC', 'INFRA_ALLOW_ENDPOINT'];

/** Picks a step's credential and endpoints. It may read files and probe for a metadata server, but fetches no token. */
export async function resolveCredential(request: CredentialRequest): Promise<ResolvedCredential> {
  const { auth, endpoint, credentials } = request;
  try {
    if (auth === null) {
      const detail =
        'The step has no auth block, and there is no ambient fallback: add auth to the step or to defaults.';
      throw unusable('AUTH_REQUIRED', detail);
    }
    const names = Object.keys(credentials);
    // A caller who has configured no credentials signs in by the auth block alone, whatever name it gives.
    const name = names.length === 0 ? null : auth.credential;
    if (name !== null && !names.includes(name))
      throw unusable(
        'UNKNOWN_CREDENTIAL',
        `The credential ${name} is not among the configured ones: ${names.join(', ')}.`,
      );
    if (endpoint !== null) return await forEndpoint(request, auth, endpoint);
    return await forCloud(request, auth, name === null ? undefined : credentials[name]);
  } catch (error) {
    return { kind: 'unusable', why: causeOf(error) };
  }
}

async function forEndpoint(request: CredentialRequest, auth: AuthSpec, endpoints: EndpointSpec): Promise<Usable> {
  const origins = namedUrls(endpoints).map((base) => allowedOrigin(base, request.allowedEndpoints));
  if (auth.type !== 'bearer' || (auth.token === null && auth.tokenEnv === null)) {
    const detail = `An endpoint gets only a bearer token given in the playbook (token, or token_env with an INFRA_* name), and auth is ${auth.type}.`;
    throw unusable('CREDENTIAL_MISDIRECTED', detail);
  }
  const tokenSource = await checked(playbookBearer(auth, request.environment, 'anywhere'));
  const proxy = origins.some((origin) => origin.startsWith('https:')) ? readProxy(request.environment) : null;
  return { kind: 'ok', tokenSource, proxy, quotaProject: null, endpoints };
}

function allowedOrigin(base: string, allowed: readonly string[]): string {
  const problem = baseUrlProblem(base);
  if (problem !== null) throw unusable('ENDPOINT_NOT_ALLOWED', `An address of the endpoint can't be used: ${problem}.`);
  const { origin } = new URL(base);
  if (allowed.some((item) => URL.parse(item)?.origin === origin)) return origin;
  const hint = commandLine('--allow-endpoint', origin);
  throw unusable('ENDPOINT_NOT_ALLOWED', `The playbook's endpoint ${origin} is not allowed.`, hint);
}

async function forCloud(request: CredentialRequest, auth: AuthSpec, caller?: CallerCredential): Promise<Usable> {
  const { environment, exchange } = request;
  if (environment['NODE_TLS_REJECT_UNAUTHORIZED'] === '0') {
    const detail =
      'NODE_TLS_REJECT_UNAUTHORIZED=0 is set: certificates would not be verified, so no real credential is used.';
    throw unusable('CREDENTIAL_MISDIRECTED', detail, 'unset NODE_TLS_REJECT_UNAUTHORIZED');
  }
  const proxy = readProxy(environment);
  const impersonate = impersonationChain(request.impersonate ?? caller?.impersonate, environment);
  const login = await findLogin(environment, auth, caller);
  const account = impersonate.at(-1);
  // The quota project in a credential file is the person's own: an impersonated account may not use it.
  const ofFile = login.file?.quota_project_id ?? null;
  const named = caller?.quota_project ?? (environment['GOOGLE_CLOUD_QUOTA_PROJECT'] || null);
  const quotaProject = named === 'none' ? null : (named ?? (account === undefined ? ofFile : null));
  if (quotaProject !== null && safeId('project', quotaProject) !== quotaProject) {
    const hint =
      'Check quota_project, GOOGLE_CLOUD_QUOTA_PROJECT and the credential file; "none" sends no quota project.';
    throw unusable('QUOTA_PROJECT', 'The quota project is not a project id or number.', hint);
  }
  const tokenSource =
    (account === undefined ? login.bearer : undefined) ??
    sharedSource(request.signIns ?? new Map(), {
      ...login,
      description: account === undefined ? login.description : `${login.description}, acting as ${account}`,
      scopes: caller?.scopes ?? (auth.scopes.length > 0 ? auth.scopes : DEFAULT_SCOPES),
      quotaProject: named === 'none' ? null : ofFile,
      impersonate,
      proxy,
      exchange,
    });
  const isQuotaOfLogin = named === null && login.file?.type === 'authorized_user';
  return { kind: 'ok', tokenSource, quotaProject, isQuotaOfLogin, proxy, endpoints: CLOUD_ENDPOINTS };
}

/** Signs in once for equal credentials, such as those of the log's bucket and of the steps. */
function sharedSource(signIns: Map<string, TokenSource>, credential: GoogleCredential): TokenSource {
  const { description, file, bearer, scopes, impersonate, quotaProject } = credential;
  const key = sha256Hex(JSON.stringify([description, file, bearer?.issued(), scopes, impersonate, quotaProject]));
  return signIns.getOrInsertComputed(key, () => googleSource(credential));
}

function impersonationChain(chosen: string | undefined, environment: EnvVars): readonly string[] {
  const variable = 'GOOGLE_IMPERSONATE_SERVICE_ACCOUNT';
  const chain = (chosen ?? (environment[variable] || null))?.split(',').map((item) => item.trim()) ?? [];
  if (chain.every((account) => safeId('serviceAccount', account) === account)) return chain;
  const detail = `${chosen === undefined ? variable : 'impersonate'} is not the e-mail address of a service account.`;
  const hint = 'Write NAME@PROJECT.iam.gserviceaccount.com, with any delegates before it, separated by commas.';
  throw unusable('AUTHENTICATION', detail, hint);
}

async function findLogin(environment: EnvVars, auth: AuthSpec, caller?: CallerCredential): Promise<Login> {
  const type = caller?.type ?? auth.type;
  if (type === 'gcp_adc') return defaultLogin(environment);
  if (type === 'bearer') {
    const bearer = await checked(callerBearer(caller, environment) ?? playbookBearer(auth, environment, 'cloud'));
    return { description: bearer.description, bearer };
  }
  if (type !== 'service_account')
    throw unusable('AUTHENTICATION', `auth of type ${type} does not work for Google. Use gcp_adc or bearer.`);
  if (caller === undefined)
    throw unusable(
      'AUTHENTICATION',
      "A playbook can't name a key file. Add a credential to ~/.config/infra/config.yaml.",
    );
  if (caller.key_file === undefined)
    throw unusable('AUTHENTICATION', 'A credential of type service_account needs key_file.');
  return { description: 'service account key', file: await readKeyFile(caller.key_file) };
}

async function defaultLogin(environment: EnvVars): Promise<Login> {
  const file = await readDefaultCredentials(environment);
  if (file !== null) return { description: `application default credentials (${file.type})`, file };
  if (environment['METADATA_SERVER_DETECTION'] !== 'none' && (await hasMetadataServer()))
    return { description: 'metadata server' };
  const detail =
    'There are no application default credentials: no GOOGLE_APPLICATION_CREDENTIALS, no gcloud login, no metadata server.';
  throw unusable('AUTHENTICATION', detail, SIGN_IN);
}

function callerBearer(caller: CallerCredential | undefined, environment: EnvVars): TokenSource | null {
  const { token_file: file, token_env: variable } = caller ?? {};
  if (file !== undefined) return bearerSource('cloud', 'bearer token of token_file', () => readTokenFile(file));
  return variable === undefined ? null : variableBearer(variable, environment, 'cloud');
}

function playbookBearer({ token, tokenEnv: name }: AuthSpec, environment: EnvVars, reach: Reach): TokenSource {
  if (token !== null) return fixedToken(reach, 'bearer token of the playbook', token);
  if (name === null) throw unusable('AUTHENTICATION', 'auth is a bearer without a token: add token_env.');
  const isMeantForPlaybooks = /^INFRA_[A-Z0-9_]+$/.test(name) && !RESERVED.includes(name);
  if (isMeantForPlaybooks || (reach === 'cloud' && name === 'GOOGLE_OAUTH_ACCESS_TOKEN'))
    return variableBearer(name, environment, reach);
  const also = reach === 'cloud' ? ', or GOOGLE_OAUTH_ACCESS_TOKEN' : '';
  const detail = `A playbook's token_env can't be ${name}. Use an INFRA_* variable that infra does not read itself${also}.`;
  throw unusable('CREDENTIAL_MISDIRECTED', detail);
}

function variableBearer(name: string, environment: EnvVars, reach: Reach): TokenSource {
  const token = environment[name];
  if (token) return fixedToken(reach, `bearer token of ${name}`, token);
  const state = token === undefined ? 'not set' : 'empty';
  throw unusable('AUTHENTICATION', `The environment variable ${name}, which holds the bearer token, is ${state}.`);
}

/** Refuses a malformed or unreadable bearer token before the first call. */
async function checked(bearer: TokenSource): Promise<TokenSource> {
  const first = await bearer.token();
  if (first.kind === 'failed') throw unusable('AUTHENTICATION', first.why.detail);
  return bearer;
}
