import type { IncomingHttpHeaders } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import type { Dispatcher } from 'undici';
import { systemCode } from '../problems.ts';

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
  readonly timing?: typeof SYSTEM_TIMING;
  readonly signal?: AbortSignal | undefined;
}

export type Exchange =
  | { readonly kind: 'answered'; readonly status: number; readonly headers: IncomingHttpHeaders; readonly body: Buffer }
  /** No complete answer. `isTransient`: a retry may help. */
  | { readonly kind: 'lost'; readonly why: string; readonly isTransient: boolean };

const MAX_TRIES = 5;
const BASE_MS = 500;
const CAP_MS = 30_000;
const TRANSIENT_STATUS: ReadonlySet<number> = new Set([429, 500, 502, 503, 504]);

/** Loads undici only here: verbs that read a file don't pay for it. The caller destroys the agent. */
export async function openAgent({ limits }: EhdbServer): Promise<Dispatcher> {
  const { Agent } = await import('undici');
  const connect = { timeout: limits.connectMs, rejectUnauthorized: true };
  return new Agent({ headersTimeout: 0, bodyTimeout: 0, connect });
}

/** Retries transient failures. Redirects are not followed: the token goes nowhere else. */
export async function getPage(server: EhdbServer, agent: Dispatcher, after: number): Promise<Exchange> {
  const { endpoint, limits, timing = SYSTEM_TIMING, signal } = server;
  const url = new URL(endpoint);
  url.searchParams.set('after', String(after));
  url.searchParams.set('limit', String(limits.pageRows));
  for (let tries = 1; ; tries += 1) {
    if (signal?.aborted === true) return interruptedBy(signal);
    const exchange = await getOnce(server, agent, url);
    const isTransient = exchange.kind === 'lost' ? exchange.isTransient : TRANSIENT_STATUS.has(exchange.status);
    if (!isTransient || tries === MAX_TRIES) return exchange;
    // Full jitter: between 0 and the exponential bound.
    const backoff = timing.random() * Math.min(CAP_MS, BASE_MS * 2 ** tries);
    await timing.sleep(Math.max(askedDelay(exchange), backoff), signal);
  }
}

async function getOnce(server: EhdbServer, agent: Dispatcher, { origin, pathname, search }: URL): Promise<Exchange> {
  const { token, userAgent, limits, signal: interrupt } = server;
  const headers: Record<string, string> = { accept: 'application/json', 'user-agent': userAgent };
  if (token !== null) headers['authorization'] = `Bearer ${token}`;
  // Not AbortSignal.any with AbortSignal.timeout: Node 20 may collect the timeout, and a silent server would hang us.
  const controller = new AbortController();
  const { signal } = controller;
  const abort = (): void => controller.abort();
  const timer = setTimeout(abort, limits.requestMs);
  interrupt?.addEventListener('abort', abort);
  try {
    const answer = await agent.request({ origin, path: pathname + search, method: 'GET', headers, signal });
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of answer.body) {
      size += chunk.length;
      if (size > limits.bodyBytes) return lost(`the answer is longer than ${limits.bodyBytes} bytes`, false);
      chunks.push(chunk);
    }
    return { kind: 'answered', status: answer.statusCode, headers: answer.headers, body: Buffer.concat(chunks) };
  } catch (error) {
    if (interrupt?.aborted === true) return interruptedBy(interrupt);
    return signal.aborted ? lost(`no whole answer came within ${limits.requestMs} ms`, false) : troubleOf(error);
  } finally {
    clearTimeout(timer);
    interrupt?.removeEventListener('abort', abort);
  }
}

function interruptedBy({ reason }: AbortSignal): Exchange {
  const isLate = reason instanceof DOMException && reason.name === 'TimeoutError';
  return lost(isLate ? 'the time given by --timeout is over' : 'the run was interrupted', false);
}

function lost(why: string, isTransient: boolean): Exchange {
  return { kind: 'lost', why, isTransient };
}

const CAUSES: Readonly<Record<string, string>> = {
  UND_ERR_CONNECT_TIMEOUT: 'connecting timed out',
  UND_ERR_SOCKET: 'the connection was closed before the answer was whole',
  UND_ERR_RES_CONTENT_LENGTH_MISMATCH: 'the answer is not as long as it says',
  ECONNREFUSED: 'the connection was refused',
  ECONNRESET: 'the connection was reset',
  ENOTFOUND: 'its name is not known (DNS)',
  EAI_AGAIN: 'its name could not be resolved (DNS)',
};
/** DNS and certificate errors that a retry won't fix. */
const LASTING = /^ENOTFOUND$|CERT|TLS|SSL|SIGNATURE|ALTNAME/;

/** Reports only the error's code, because a library's message may quote the request. */
function troubleOf(error: unknown): Exchange {
  const code = systemCode(error instanceof AggregateError ? error.errors[0] : error) ?? '';
  const known = /^[A-Z0-9_]{1,64}$/.test(code) ? ` (${code})` : '';
  return lost(CAUSES[code] ?? `the connection failed${known}`, !LASTING.test(code));
}

/** Milliseconds that the server asks to wait, bounded. */
function askedDelay(exchange: Exchange): number {
  if (exchange.kind === 'lost') return 0;
  const asked = String(exchange.headers['retry-after'] ?? '');
  return /^\d{1,6}$/.test(asked) ? Math.min(Number(asked) * 1000, CAP_MS) : 0;
}
