import type { IncomingHttpHeaders } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { backoff } from '../../core/backoff.ts';
import type { HttpClient } from '../../http/client.ts';
import type { HttpProxy } from '../../http/proxy.ts';

export const EHDB_LIMITS = {
  /** Includes the TLS handshake. */
  connectMs: 10_000,
  /** For one request as a whole. */
  requestMs: 60_000,
  bodyBytes: 64 * 1024 * 1024,
  /** The server gives 1000 at most. */
  pageRows: 1000,
};

/** The clock and randomness of retries; tests replace them. A sleep ends early when the signal aborts. */
const SYSTEM_TIMING = {
  sleep: (ms: number, signal?: AbortSignal): Promise<void> => pause(ms, undefined, { signal }).catch(() => undefined),
  random: Math.random,
};

export interface EhdbServer {
  /** The URL of the log, without `after` and `limit`. Nothing secret is in it. */
  readonly endpoint: URL;
  /** Sent as bearer to this server only; never printed. */
  readonly token: string | null;
  readonly userAgent: string;
  readonly limits: Readonly<typeof EHDB_LIMITS>;
  readonly proxy?: HttpProxy | null;
  readonly timing?: typeof SYSTEM_TIMING;
  readonly signal?: AbortSignal | undefined;
}

export type Exchange =
  | { readonly kind: 'answered'; readonly status: number; readonly headers: IncomingHttpHeaders; readonly body: Buffer }
  /** No complete response. `isTransient`: a retry may help. */
  | { readonly kind: 'lost'; readonly why: string; readonly isTransient: boolean };

const MAX_TRIES = 5;
const LONGEST_ASKED_MS = 30_000;
const TRANSIENT_STATUS: ReadonlySet<number> = new Set([429, 500, 502, 503, 504]);

/** Retries transient failures. Redirects are not followed: the token goes nowhere else. */
export async function getPage(server: EhdbServer, http: HttpClient, after: number): Promise<Exchange> {
  const { endpoint, limits, timing = SYSTEM_TIMING, signal } = server;
  const url = new URL(endpoint);
  url.searchParams.set('after', String(after));
  url.searchParams.set('limit', String(limits.pageRows));
  for (let tries = 1; ; tries += 1) {
    if (signal?.aborted === true) return interruptedBy(signal);
    const exchange = await getOnce(server, http, url);
    const isTransient = exchange.kind === 'lost' ? exchange.isTransient : TRANSIENT_STATUS.has(exchange.status);
    if (!isTransient || tries === MAX_TRIES) return exchange;
    await timing.sleep(Math.max(askedDelay(exchange), backoff(tries, timing.random)), signal);
  }
}

async function getOnce(
  { token, userAgent, limits, signal }: EhdbServer,
  http: HttpClient,
  url: URL,
): Promise<Exchange> {
  const headers: Record<string, string> = { accept: 'application/json', 'user-agent': userAgent };
  if (token !== null) headers['authorization'] = `Bearer ${token}`;
  const answer = await http.send({ url, method: 'GET', headers, body: null, signal });
  if (answer.kind === 'answered') return answer;
  if (signal?.aborted === true) return interruptedBy(signal);
  const { kind, text, isPermanent } = answer.trouble;
  if (kind === 'timeout' && answer.kind === 'lost')
    return lost(`no whole response came within ${limits.requestMs} ms`, false);
  return lost(text, kind !== 'invalid' && !isPermanent);
}

function interruptedBy({ reason }: AbortSignal): Exchange {
  const isLate = reason instanceof DOMException && reason.name === 'TimeoutError';
  return lost(isLate ? 'the time given by --timeout is over' : 'the run was interrupted', false);
}

function lost(why: string, isTransient: boolean): Exchange {
  return { kind: 'lost', why, isTransient };
}

/** Milliseconds that the server asks to wait, bounded. */
function askedDelay(exchange: Exchange): number {
  if (exchange.kind === 'lost') return 0;
  const asked = String(exchange.headers['retry-after'] ?? '');
  return /^\d{1,6}$/.test(asked) ? Math.min(Number(asked) * 1000, LONGEST_ASKED_MS) : 0;
}
