import { DiagnosticError, detailText, failure } from '../../core/diagnostics.ts';
import type { ReadOptions } from '../../eventlog/rows/read-log.ts';
import { SharedLog } from '../../eventlog/shared/shared-log.ts';
import { endpointOf } from '../../eventlog/stores/bucket-errors.ts';
import { cloudStorage, type TokenSupply } from '../../eventlog/stores/cloud-storage.ts';
import type { StoreLocation } from '../../eventlog/stores/location.ts';
import { type ObjectStore, TryAgain } from '../../eventlog/stores/object-store.ts';
import { HttpClient } from '../../http/client.ts';
import { readProxy } from '../../http/proxy.ts';
import type { TokenSource } from '../../providers/google/transport/auth.ts';
import type { Listener } from '../caller.ts';
import { parseDuration } from '../flag-values.ts';
import type { Flags } from '../flags.ts';
import type { System } from '../system/system.ts';
import { VERSION } from '../version.ts';
import { noteStorageStandIn } from './emulator-variables.ts';

/** A command's token sources by credential, which the log's bucket shares with the steps. */
export type SignIns = Map<string, TokenSource>;

interface Caller {
  readonly host: Pick<System, 'env' | 'jobTokens' | 'user' | 'hostname' | 'now'>;
  readonly flags: Pick<Flags, 'actor' | 'impersonate'>;
  readonly signIns?: SignIns;
  readonly listener?: Listener;
}

interface LogOptions extends ReadOptions {
  readonly cacheFolder: string;
  readonly deadline?: AbortSignal;
  /** The further origins that may get a job's token. */
  readonly allowedEndpoints?: readonly string[];
}

const TTL_MS = { usual: 60_000, least: 3000, most: 86_400_000 };
/** A stored plan is the largest object. */
const LARGEST_OBJECT_BYTES = 500 << 20;

/** Signs in, but asks the store nothing yet. */
export async function openSharedLog(
  call: Caller,
  location: StoreLocation,
  { allowedEndpoints = [], ...options }: LogOptions,
): Promise<SharedLog> {
  const { host, flags } = call;
  const actor = { user: flags.actor ?? host.user, host: host.hostname };
  return new SharedLog({
    ...options,
    ttlMs: leaseTtl(host),
    store: await openStore(call, location, allowedEndpoints),
    context: { execution_id: host.now() * 1000, actor, infra: VERSION, target: 'cloud' },
    now: () => host.now(),
  });
}

function leaseTtl({ env }: Caller['host']): number {
  const text = env['INFRA_LEASE_TTL'];
  if (!text) return TTL_MS.usual;
  try {
    const ttlMs = parseDuration(text);
    if (ttlMs >= TTL_MS.least && ttlMs <= TTL_MS.most) return ttlMs;
  } catch {
    // The error below names the variable.
  }
  throw failure('USAGE', 'INFRA_LEASE_TTL must be a duration of at least 3s and at most 24h, such as 60s.');
}

async function openStore(
  call: Caller,
  location: StoreLocation,
  allowedEndpoints: readonly string[],
): Promise<ObjectStore> {
  const { env, jobTokens } = call.host;
  if (location.store === 'postgres')
    return (await import('../../eventlog/stores/postgres.ts')).openPostgres(location, env);
  const http = new HttpClient({ bodyBytes: LARGEST_OBJECT_BYTES }, readProxy(env));
  if (location.store === 's3') {
    const { openS3 } = await import('../../eventlog/stores/s3.ts');
    return openS3(location, http, { env, bearer: jobTokens?.s3, allowedEndpoints });
  }
  const standIn = storageStandIn(call);
  return cloudStorage(location, http, standIn === null ? { token: await callersToken(call) } : { standIn });
}

/** The server that takes the place of Cloud Storage for logs and states, or null. */
export function storageStandIn({ host, listener }: Caller): string | null {
  const standIn = endpointOf(host.env['STORAGE_EMULATOR_HOST'], 'STORAGE_EMULATOR_HOST');
  if (standIn !== null && listener !== undefined) noteStorageStandIn(listener, standIn);
  return standIn;
}

/** A playbook's `auth` has no say in who reads the log. */
export async function callersToken({ host, flags, signIns }: Caller): Promise<TokenSupply> {
  const { resolveCredential } = await import('../../providers/google/transport/credentials.ts');
  const tokenEnv = host.env['GOOGLE_OAUTH_ACCESS_TOKEN'] ? 'GOOGLE_OAUTH_ACCESS_TOKEN' : null;
  const credential = await resolveCredential({
    auth: { type: tokenEnv === null ? 'gcp_adc' : 'bearer', credential: null, scopes: [], token: null, tokenEnv },
    endpoint: null,
    credentials: {},
    allowedEndpoints: [],
    environment: host.env,
    impersonate: flags.impersonate,
    signIns,
  });
  if (credential.kind === 'unusable') throw new DiagnosticError([{ ...credential.why, severity: 'error' }]);
  return tokenSupply(credential.tokenSource);
}

export function tokenSupply(tokenSource: TokenSource): TokenSupply {
  return async (refused) => {
    const result = await (refused === undefined ? tokenSource.token() : tokenSource.refresh(refused));
    if (result.kind === 'token') return result.token;
    throw result.why.retryable ? new TryAgain(detailText(result.why)) : new DiagnosticError([result.why]);
  };
}
