import type { AuthClient } from 'google-auth-library';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { safeId } from '../gcloud-command.ts';
import type { CredentialFile } from './credential-files.ts';
import { isUntrustedCertificate } from './exchange.ts';
import { CERTIFICATE_HINT, type HttpProxy, PROXY_HINT } from './proxy.ts';
import { scrubber, vendorText } from './vendor-text.ts';

export const DEFAULT_SCOPES: readonly string[] = ['https://www.googleapis.com/auth/cloud-platform'];

/** Time limits for a token exchange and for detecting a metadata server. */
const EXCHANGE_MS = 30_000;
const PROBE_MS = 4_000;

/** Why a token can't be sent in a header, or null. Never quotes the token. */
export function tokenProblem(token: string): string | null {
  if (token === '') return 'it is empty';
  return /^[\x21-\x7e]{1,16384}$/.test(token) ? null : 'it contains spaces, control or non-ASCII characters';
}

/** A ready-made token. After a 401, `read` is called again in case the token file was rotated. */
export function bearerSource(
  reach: TokenSource['reach'],
  description: string,
  read: () => Promise<TokenResult>,
): TokenSource {
  const issued = new Set<string>();
  let current: Promise<TokenResult> | null = null;
  const load = async (): Promise<TokenResult> => {
    const result = await read();
    if (result.kind === 'token') issued.add(result.token);
    return result;
  };
  const token = (): Promise<TokenResult> => {
    current ??= load();
    return current;
  };
  const refresh = async (refused: string): Promise<TokenResult> => {
    const known = current;
    const before = await token();
    if (before.kind === 'token' && before.token !== refused) return before;
    if (current === known) current = null;
    const after = await token();
    if (after.kind === 'token' && after.token === refused) return { kind: 'failed', why: rejected(description) };
    return after;
  };
  return { reach, description, issued: () => [...issued], token, refresh };
}

/** A token known by value. */
export function fixedToken(reach: TokenSource['reach'], description: string, token: string): TokenSource {
  const problem = tokenProblem(token);
  const result: TokenResult =
    problem === null
      ? { kind: 'token', token }
      : { kind: 'failed', why: diagnostic('AUTHENTICATION', `The ${description} can't be used: ${problem}.`) };
  return bearerSource(reach, description, () => Promise.resolve(result));
}

function rejected(description: string): Diagnostic {
  return diagnostic(
    'AUTHENTICATION',
    `The ${description} was refused (HTTP 401), and infra can't refresh it: it has expired or is not valid.`,
    { retryable: false },
  );
}

/** Who signs in. With neither a file nor a bearer token, it is the account of the metadata server. */
export interface Login {
  readonly description: string;
  readonly file?: CredentialFile;
  readonly bearer?: TokenSource;
}

interface GoogleCredential extends Login {
  readonly scopes: readonly string[];
  /** The service account to act as, after its delegates; empty without impersonation. */
  readonly impersonate: readonly string[];
  /** For the call that asks for the impersonated account's token. */
  readonly quotaProject: string | null;
  readonly proxy: HttpProxy | null;
  /** How token exchanges are sent; tests hand in their own. */
  readonly exchange: typeof fetch | undefined;
}

/** Tokens from google-auth-library, which caches and refreshes them. The library is loaded on first use. */
export function googleSource(credential: GoogleCredential): TokenSource {
  const issued = new Set<string>();
  let client: Promise<AuthClient> | null = null;
  let last: string | null = null;
  let failure: TokenResult | null = null;
  let pending: Promise<TokenResult> | null = null;

  const obtain = async (): Promise<TokenResult> => {
    try {
      client ??= openClient(credential);
      const { token } = await within(EXCHANGE_MS, (await client).getAccessToken());
      if (typeof token !== 'string' || tokenProblem(token) !== null)
        throw new Error('the token endpoint gave no token');
      issued.add(token);
      last = token;
      return { kind: 'token', token };
    } catch (error) {
      client = null;
      const result: TokenResult = { kind: 'failed', why: exchangeFailure(error, credential, [...issued]) };
      // A definite refusal is remembered, so that each call does not ask again.
      failure = result.why.retryable === true ? null : result;
      return result;
    }
  };
  const shared = (): Promise<TokenResult> => {
    pending ??= obtain().finally(() => {
      pending = null;
    });
    return pending;
  };
  return {
    reach: 'cloud',
    description: credential.description,
    issued: () => [...issued],
    token: async () => failure ?? shared(),
    refresh: async (refused) => {
      // An exchange in flight may still return the refused token.
      while (pending !== null && last === refused) await pending;
      if (last === refused) client = null;
      return failure ?? shared();
    },
  };
}

/** Given as project so that the library doesn't look for one: it would run gcloud, whose output holds a token. */
const NO_PROJECT = 'none';

async function openClient(credential: GoogleCredential): Promise<AuthClient> {
  const { Impersonated } = await import('google-auth-library');
  const targetPrincipal = credential.impersonate.at(-1);
  if (targetPrincipal === undefined) return signIn(credential, [...credential.scopes]);
  const sourceClient = await signIn(credential, [...DEFAULT_SCOPES]);
  sourceClient.quotaProjectId = credential.quotaProject ?? '';
  return new Impersonated({
    sourceClient,
    targetPrincipal,
    delegates: credential.impersonate.slice(0, -1).map((account) => `projects/-/serviceAccounts/${account}`),
    targetScopes: [...credential.scopes],
    lifetime: 3600,
  });
}

async function signIn({ file, bearer, proxy, exchange }: GoogleCredential, scopes: string[]): Promise<AuthClient> {
  const { Compute, GoogleAuth, OAuth2Client } = await import('google-auth-library');
  const clientOptions = {
    transporterOptions: {
      ...(proxy === null ? {} : { proxy: proxy.url.href, noProxy: [...proxy.exempt] }),
      ...(exchange === undefined ? {} : { fetchImplementation: exchange }),
    },
  };
  if (file !== undefined)
    return new GoogleAuth({ credentials: { ...file.json }, scopes, projectId: NO_PROJECT, clientOptions }).getClient();
  if (bearer === undefined) return new Compute({ scopes, ...clientOptions });
  const result = await bearer.token();
  if (result.kind === 'failed') throw new Error(result.why.detail);
  return new OAuth2Client({ credentials: { access_token: result.token }, ...clientOptions });
}

/** Whether a metadata server answers; bounded, and never an error. */
export async function hasMetadataServer(): Promise<boolean> {
  const { gcpMetadata } = await import('google-auth-library');
  try {
    return await within(PROBE_MS, gcpMetadata.isAvailable());
  } catch {
    return false;
  }
}

class OutOfTime extends Error {}

async function within<T>(ms: number, promise: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const expiry = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new OutOfTime(`no answer within ${ms} ms`)), ms);
  });
  try {
    return await Promise.race([promise, expiry]);
  } finally {
    clearTimeout(timer);
  }
}

/** A gaxios error carries the request with its secrets, so only its status, code and scrubbed message are kept. */
function exchangeFailure(error: unknown, credential: GoogleCredential, issued: readonly string[]): Diagnostic {
  const scrub = scrubber(() => [
    ...issued,
    ...(credential.bearer?.issued() ?? []),
    ...secretsOf(credential.file?.json ?? null),
  ]);
  const message = vendorText(error instanceof Error ? error.message : 'unknown failure', scrub, 300);
  const status = statusOf(error);
  const passing = error instanceof OutOfTime || status === null ? isNetwork(error) : status >= 500 || status === 429;
  const head = `No access token could be obtained (${credential.description})`;
  return diagnostic('AUTHENTICATION', `${head}: ${status === null ? '' : `HTTP ${status}: `}${message}`, {
    hint: hintFor(error, message, credential),
    retryable: passing && !isUntrustedCertificate(error),
  });
}

function isNetwork(error: unknown): boolean {
  if (error instanceof OutOfTime) return true;
  if (!(error instanceof Error && 'code' in error && typeof error.code === 'string')) return false;
  // These codes mean a broken key, not a network failure.
  return !/^ERR_(?:OSSL|CRYPTO|INVALID)/.test(error.code);
}

function statusOf(error: unknown): number | null {
  if (!(error instanceof Error)) return null;
  const status = 'status' in error ? error.status : undefined;
  return typeof status === 'number' && status >= 300 && status < 600 ? status : null;
}

function hintFor(error: unknown, message: string, { proxy, impersonate, file }: GoogleCredential): string | null {
  if (isUntrustedCertificate(error)) return CERTIFICATE_HINT;
  if (proxy !== null && (isNetwork(error) || statusOf(error) === 407)) return PROXY_HINT;
  if (/unable to impersonate/i.test(message) && !message.includes('invalid_grant')) {
    const account = safeId('serviceAccount', impersonate[0]);
    const grant = `gcloud iam service-accounts add-iam-policy-binding ${account} --member=MEMBER --role=roles/iam.serviceAccountTokenCreator`;
    return impersonate.length > 1
      ? `Each delegate needs this role on the next account, and you on the first: ${grant}`
      : grant;
  }
  return file?.type === 'authorized_user' ? 'gcloud auth application-default login' : null;
}

/** The strings of a credential file that could be secrets. */
function secretsOf(file: Readonly<Record<string, unknown>> | null): readonly string[] {
  const public_ = new Set(['type', 'universe_domain', 'project_id', 'quota_project_id', 'client_email']);
  return Object.entries(file ?? {}).flatMap(([key, value]) => {
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return secretsOf({ ...value });
    return typeof value === 'string' && value.length >= 8 && !public_.has(key) && !value.startsWith('https://')
      ? [value]
      : [];
  });
}

export type TokenResult =
  | { readonly kind: 'token'; readonly token: string }
  | { readonly kind: 'failed'; readonly why: Diagnostic };

/** Supplies access tokens. It never throws, and its diagnostics never contain a token. */
export interface TokenSource {
  /** `cloud`: a real credential, for Google's API hosts only. `anywhere`: a token that the caller meant for an endpoint. */
  readonly reach: 'cloud' | 'anywhere';
  /** In words, for `doctor`: `bearer token`, `application default credentials (authorized_user)`. Nothing secret. */
  readonly description: string;
  /** The current token, taken anew shortly before it expires. */
  token(): Promise<TokenResult>;
  /** Replaces a refused token, or fails if there is no new one. Concurrent callers share one refresh. */
  refresh(refused: string): Promise<TokenResult>;
  /** Every token handed out so far: to be scrubbed from texts. */
  issued(): readonly string[];
}
