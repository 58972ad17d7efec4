import type { AuthClient } from 'google-auth-library';
import { advice, type Hint, onRealCloud } from '../../../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, objectOf } from '../../../core/values/value.ts';
import { isUntrustedCertificate } from '../../../http/client.ts';
import { CERTIFICATE_HINT, type HttpProxy, PROXY_HINT } from '../../../http/proxy.ts';
import { accountOf, type CredentialFile, signInAgain } from './credential-files.ts';
import type { Reach } from './endpoints.ts';
import { safeId } from './gcloud-command.ts';
import { vendorText } from './scrub-error-text.ts';

export type TokenResult =
  { readonly kind: 'token'; readonly token: string } | { readonly kind: 'failed'; readonly why: Diagnostic };

/** Supplies access tokens. It never throws, and its diagnostics never contain a token. */
export interface TokenSource {
  readonly reach: Reach;
  /** In words, for `doctor`: `bearer token`, `application default credentials (authorized_user)`. Nothing secret. */
  readonly description: string;
  /** The e-mail address of the service account whose tokens these are, where it is known. */
  readonly account?: string | undefined;
  /** The tokens are known to come from a person's own login. */
  readonly isPerson?: boolean;
  /** The current token, renewed shortly before it expires. */
  token(): Promise<TokenResult>;
  /** Replaces a refused token, or fails if there is no new one. Concurrent callers share one refresh. */
  refresh(refused: string): Promise<TokenResult>;
  /** Every token handed out so far, for redaction. */
  issued(): readonly string[];
}

export const DEFAULT_SCOPES: readonly string[] = ['https://www.googleapis.com/auth/cloud-platform'];

/** Time limits for a token exchange and for detecting a metadata server. */
const EXCHANGE_MS = 30_000;
const PROBE_MS = 4_000;

/** Why a token can't be sent in a header, or null. Never quotes the token. */
function tokenProblem(token: string): string | null {
  if (token === '') return 'it is empty';
  return /^[\x21-\x7e]{1,16384}$/.test(token) ? null : 'it contains spaces, control or non-ASCII characters';
}

/** A ready-made token. `read` gives null for an unreadable file. After a 401 it is called again, to see a rotated token. */
export function bearerSource(reach: Reach, description: string, read: () => Promise<string | null>): TokenSource {
  const issued = new Set<string>();
  let current: Promise<TokenResult> | null = null;
  const failed = (problem: string): TokenResult => ({
    kind: 'failed',
    why: diagnostic('AUTHENTICATION', `The ${description} ${problem}.`, { retryable: false }),
  });
  const load = async (): Promise<TokenResult> => {
    const text = await read();
    const problem = text === null ? "the file can't be read" : tokenProblem(text);
    if (text === null || problem !== null) return failed(`can't be used: ${problem}`);
    issued.add(text);
    return { kind: 'token', token: text };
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
    if (after.kind === 'failed' || after.token !== refused) return after;
    return failed("was refused (HTTP 401), and infra can't refresh it: it has expired or is not valid");
  };
  return { reach, description, issued: () => [...issued], token, refresh };
}

export function fixedToken(reach: Reach, description: string, token: string): TokenSource {
  return bearerSource(reach, description, async () => token);
}

/** Who signs in. With neither a file nor a bearer token, it is the account of the metadata server. */
export interface Login {
  readonly description: string;
  readonly file?: CredentialFile;
  readonly bearer?: TokenSource;
}

export interface GoogleCredential extends Login {
  readonly scopes: readonly string[];
  /** The service account to act as, after its delegates; empty without impersonation. */
  readonly impersonate: readonly string[];
  /** For the call that asks for the impersonated account's token. */
  readonly quotaProject: string | null;
  readonly proxy: HttpProxy | null;
  /** Sends token exchanges. Only tests set it. */
  readonly exchange: typeof fetch | undefined;
}

/** A token is not used this close to its expiry. */
const LAST_MOMENTS_MS = 10_000;
/** A token is renewed this early, or after half its life if that is shorter. */
const RENEWAL_LEAD_MS = 300_000;
/** While the old token is good, a call waits this long for its renewal. */
const RENEWAL_WAIT_MS = 2_000;
/** The time without exchanges after a definite refusal, or after a failed renewal of a token that is still good. */
const QUIET_MS = 30_000;
/** A 403 may mean that a grant is still propagating, so it is final only after this many in a row. */
const DEFINITE_403S = 3;

/**
 * Tokens from google-auth-library, which is loaded on first use. It renews a token early and
 * throws if that fails, so the token is also kept here, and serves until it expires or Google refuses it.
 */
export function googleSource(credential: GoogleCredential): TokenSource {
  const issued = new Set<string>();
  let client: Promise<AuthClient> | null = null;
  let kept: { readonly token: string; readonly expiresAt: number } | null = null;
  let failure: { readonly result: TokenResult; readonly at: number; readonly isDefinite: boolean } | null = null;
  let forbiddenInARow = 0;
  let pending: Promise<TokenResult> | null = null;

  const stillGood = (): TokenResult | null =>
    kept !== null && Date.now() < kept.expiresAt - LAST_MOMENTS_MS ? { kind: 'token', token: kept.token } : null;

  const obtain = async (): Promise<TokenResult> => {
    try {
      client ??= openClient(credential);
      const opened = await client;
      const { token } = await within(EXCHANGE_MS, opened.getAccessToken());
      if (typeof token !== 'string' || tokenProblem(token) !== null)
        throw new Error('the token endpoint gave no token');
      issued.add(token);
      const expiresAt = opened.credentials.expiry_date || Number.POSITIVE_INFINITY;
      // A federated token may last only five minutes, and would be due for renewal as soon as it arrives.
      if (token !== kept?.token || expiresAt !== kept.expiresAt)
        opened.eagerRefreshThresholdMillis = Math.min(
          RENEWAL_LEAD_MS,
          Math.max(LAST_MOMENTS_MS, (expiresAt - Date.now()) / 2),
        );
      kept = { token, expiresAt };
      failure = null;
      forbiddenInARow = 0;
      return { kind: 'token', token };
    } catch (error) {
      client = null;
      const why = exchangeFailure(error, credential, [...issued]);
      forbiddenInARow = statusOf(error) === 403 ? forbiddenInARow + 1 : 0;
      const mayPass = why.retryable === true || (forbiddenInARow > 0 && forbiddenInARow < DEFINITE_403S);
      failure = { result: { kind: 'failed', why }, at: Date.now(), isDefinite: !mayPass };
      return stillGood() ?? failure.result;
    }
  };
  const token = async (): Promise<TokenResult> => {
    const good = stillGood();
    const recent = failure !== null && Date.now() < failure.at + QUIET_MS ? failure : null;
    if (good !== null && (recent !== null || pending !== null)) return good;
    if (recent?.isDefinite) return recent.result;
    pending ??= obtain().finally(() => {
      pending = null;
    });
    return good === null ? pending : within(RENEWAL_WAIT_MS, pending).catch(() => good);
  };
  return {
    reach: 'cloud',
    description: credential.description,
    account: credential.impersonate.at(-1) ?? accountOf(credential.file),
    isPerson: objectOf(credential.file)['type'] === 'authorized_user',
    issued: () => [...issued],
    token,
    refresh: async (refused) => {
      // An exchange in flight may still return the refused token.
      while (pending !== null && kept?.token === refused) await pending;
      if (kept?.token === refused) {
        client = null;
        kept = null;
      }
      return token();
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
    return new GoogleAuth({ credentials: { ...file }, scopes, projectId: NO_PROJECT, clientOptions }).getClient();
  if (bearer === undefined) return new Compute({ scopes, ...clientOptions });
  const result = await bearer.token();
  if (result.kind === 'failed') throw new Error(detailText(result.why));
  return new OAuth2Client({ credentials: { access_token: result.token }, ...clientOptions });
}

/** Whether a metadata server responds; bounded, and never an error. */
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
  const { promise: expiry, reject } = Promise.withResolvers<never>();
  using _timer = setTimeout(() => reject(new OutOfTime(`no response within ${ms} ms`)), ms);
  return await Promise.race([promise, expiry]);
}

/** A gaxios error carries the request with its secrets, so only its status, code and scrubbed message are kept. */
function exchangeFailure(error: unknown, credential: GoogleCredential, issued: readonly string[]): Diagnostic {
  const secrets = [...issued, ...(credential.bearer?.issued() ?? []), ...secretsOf(credential.file ?? {})];
  const message = vendorText(error instanceof Error ? error.message : 'unknown failure', secrets, 300);
  const status = statusOf(error);
  const isTransient = status === null ? isNetwork(error) : status >= 500 || status === 429;
  const head = `No access token could be obtained (${credential.description})`;
  return diagnostic('AUTHENTICATION', `${head}: ${status === null ? '' : `HTTP ${status}: `}${message}`, {
    hint: hintFor(error, message, credential),
    retryable: isTransient && !isUntrustedCertificate(error),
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
  // Of a proxy's refusal, the library keeps only Node's message, which ends in the status line.
  const isOfProxy = 'code' in error && error.code === 'ERR_PROXY_TUNNEL';
  const status = isOfProxy ? Number(/HTTP\/[\d.]+ (\d+)/.exec(error.message)?.[1]) : 'status' in error && error.status;
  return typeof status === 'number' && status >= 300 && status < 600 ? status : null;
}

function hintFor(error: unknown, message: string, { proxy, impersonate, file }: GoogleCredential): Hint | null {
  if (isUntrustedCertificate(error)) return CERTIFICATE_HINT;
  if (proxy !== null && (isNetwork(error) || statusOf(error) === 407)) return PROXY_HINT;
  if (/unable to impersonate/i.test(message) && !message.includes('invalid_grant')) {
    const account = safeId('serviceAccount', impersonate[0]);
    const grant = onRealCloud(
      `gcloud iam service-accounts add-iam-policy-binding ${account} --member=MEMBER --role=roles/iam.serviceAccountTokenCreator`,
    );
    return impersonate.length > 1
      ? advice`Each delegate needs this role on the next account, and you on the first: ${grant}`
      : grant;
  }
  return signInAgain(file);
}

const PUBLIC_KEYS = ['type', 'universe_domain', 'project_id', 'quota_project_id', 'client_email'];

/** The strings of a credential file that could be secrets. */
function secretsOf(file: object): readonly string[] {
  return Object.entries(file).flatMap(([key, value]) => {
    if (typeof value !== 'string') return isJsonObject(value) ? secretsOf(value) : [];
    return value.length >= 8 && !PUBLIC_KEYS.includes(key) && !value.startsWith('https://') ? [value] : [];
  });
}
