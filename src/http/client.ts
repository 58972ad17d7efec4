import type { IncomingHttpHeaders } from 'node:http';
import { Readable } from 'node:stream';
import type { buildConnector, Dispatcher } from 'undici';
import { type ByteParts, sizeOfParts } from '../core/values/bytes.ts';
import { CERTIFICATE_HINT, type HttpProxy, openTunnel, PROXY_HINT, ProxyError, proxyFor } from './proxy.ts';

/**
 * The reason why an exchange failed, without user data. A `garbled` response is worth a retry, an `invalid` one is not.
 */
export interface Trouble {
  /** `error-page`: the request was refused, but not by the API. */
  readonly kind: 'connection' | 'timeout' | 'interrupted' | 'garbled' | 'invalid' | 'error-page';
  readonly text: string;
  readonly hint?: string;
  /** Retrying can't help: the caller's setup has to change. */
  readonly isPermanent?: boolean;
}

export interface Unanswered {
  /** `unsent`: no byte of the request left this machine. `lost`: some may have. */
  readonly kind: 'unsent' | 'lost';
  readonly trouble: Trouble;
}

export interface Answered<Body> {
  readonly kind: 'answered';
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Body;
}

const DEFAULT_LIMITS = {
  /** TLS included. */
  connectMs: 10_000,
  /** Covers a request and its whole response. */
  requestMs: 60_000,
  bodyBytes: 64 * 1024 * 1024,
  /** The most connections to one host. */
  connections: 32,
};

export type Limits = Readonly<typeof DEFAULT_LIMITS>;

/** An upload gets the extra time that it takes on a line this slow. */
const SLOWEST_BYTES_PER_MS = 100;

export interface HttpRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
  /** Bytes are an upload, which gets more time than a string. */
  readonly body: ByteParts | Buffer | string | null;
  readonly signal?: AbortSignal | undefined;
}

/** Sends requests over a keep-alive pool. It follows no redirect, and always verifies certificates. */
export class HttpClient {
  readonly #limits: Limits;
  readonly #proxy: HttpProxy | null;
  /** One connection pool for each origin. */
  readonly #agents = new Map<string, Promise<Dispatcher>>();
  readonly #openingTunnels = new Set<AbortController>();

  constructor(limits: Partial<Limits>, proxy: HttpProxy | null) {
    this.#limits = { ...DEFAULT_LIMITS, ...limits };
    this.#proxy = proxy;
  }

  async send({ url, method, headers, body, signal }: HttpRequest): Promise<Answered<Buffer> | Unanswered> {
    if (signal?.aborted === true) return { kind: 'unsent', trouble: INTERRUPTED };
    const { origin, pathname, search } = url;
    const agent = this.#agents.getOrInsertComputed(origin, () => this.#openAgent(url));
    const { uploadBytes, ...payload } = payloadOf(body, headers);
    const uploadMs = Math.round(uploadBytes / SLOWEST_BYTES_PER_MS);
    const limits = { ...this.#limits, requestMs: this.#limits.requestMs + uploadMs };
    return exchange(await agent, { origin, path: pathname + search, method, ...payload }, limits, signal);
  }

  /** Aborts the requests that are still in flight. */
  async close(): Promise<void> {
    const agents = await Promise.all(this.#agents.values());
    this.#agents.clear();
    for (const tunnel of this.#openingTunnels) tunnel.abort();
    await Promise.all(agents.map((agent) => agent.destroy()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /**
   * Loads undici only here: commands that send nothing don't pay for it. Its index takes 20 ms more than the agent
   * alone, and installs a global dispatcher, which the `fetch` of a program that imports infra would then use.
   */
  async #openAgent(target: URL): Promise<Dispatcher> {
    const { default: Agent } = await import('undici/lib/dispatcher/agent.js');
    const proxy = proxyFor(target, this.#proxy);
    return new Agent({
      connections: this.#limits.connections,
      // With HTTP/2, one lost connection would make many writes uncertain.
      allowH2: false,
      headersTimeout: 0,
      bodyTimeout: 0,
      connect:
        proxy === null ? { timeout: this.#limits.connectMs, rejectUnauthorized: true } : this.#through(proxy, target),
    });
  }

  #through(proxy: URL, target: URL): buildConnector.connector {
    return (_options, done) => {
      const tunnel = new AbortController();
      const timer = setTimeout(() => tunnel.abort(), this.#limits.connectMs);
      this.#openingTunnels.add(tunnel);
      openTunnel(proxy, target, tunnel.signal)
        .finally(() => {
          clearTimeout(timer);
          this.#openingTunnels.delete(tunnel);
        })
        .then(
          (socket) => done(null, socket),
          (error: Error) => done(error, null),
        );
    };
  }
}

function payloadOf(body: HttpRequest['body'], headers: IncomingHttpHeaders) {
  if (body === null || typeof body === 'string') return { body, headers, uploadBytes: 0 };
  if (Buffer.isBuffer(body)) return { body, headers, uploadBytes: body.length };
  const uploadBytes = sizeOfParts(body);
  return { body: Readable.from(body), headers: { ...headers, 'content-length': String(uploadBytes) }, uploadBytes };
}

export const INTERRUPTED: Trouble = { kind: 'interrupted', text: 'the run was interrupted' };
const TIME_UP: Trouble = { kind: 'interrupted', text: 'the time given by --timeout was over' };

/** Whether the run timed out, as opposed to being interrupted. */
export function isTimeUp(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true && signal.reason instanceof Error && signal.reason.name === 'TimeoutError';
}

function exchange(agent: Dispatcher, request: Dispatcher.DispatchOptions, limits: Limits, signal?: AbortSignal) {
  return new Promise<Answered<Buffer> | Unanswered>((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    let head: Pick<Answered<Buffer>, 'status' | 'headers'> = { status: 0, headers: {} };
    let started: Dispatcher.DispatchController | null = null;
    let isOver = false;

    const finish: typeof resolve = (result) => {
      isOver = true;
      clearTimeout(timer);
      signal?.removeEventListener('abort', interrupt);
      resolve(result);
    };
    const fail = (trouble: Trouble) => finish({ kind: started === null ? 'unsent' : 'lost', trouble });
    const giveUp = (trouble: Trouble) => {
      fail(trouble);
      started?.abort(new Error(trouble.text));
    };
    const interrupt = () => giveUp(isTimeUp(signal) ? TIME_UP : INTERRUPTED);
    const expire = () => giveUp({ kind: 'timeout', text: `no response within ${limits.requestMs} ms` });
    const timer = setTimeout(expire, limits.requestMs);
    signal?.addEventListener('abort', interrupt, { once: true });
    // A signal that aborted while the pool opened fires no event any more.
    if (signal?.aborted === true) return interrupt();

    agent.dispatch(request, {
      // undici calls this just before writing to the socket, so an abort here sends nothing.
      onRequestStart: (controller) => {
        started = controller;
        if (isOver) controller.abort(new Error('given up before sending'));
      },
      onResponseStart: (_controller, status, headers) => {
        head = { status, headers };
      },
      onResponseData: (_controller, chunk) => {
        size += chunk.length;
        if (size <= limits.bodyBytes) chunks.push(chunk);
        else giveUp({ kind: 'invalid', text: `the response is longer than ${limits.bodyBytes} bytes` });
      },
      onResponseEnd: () => finish({ kind: 'answered', body: Buffer.concat(chunks), ...head }),
      onResponseError: (_controller, error) => fail(troubleOf(error)),
    });
  });
}

const KNOWN_CAUSES: Readonly<Record<string, string>> = {
  UND_ERR_CONNECT_TIMEOUT: 'connecting timed out',
  ABORT_ERR: 'connecting timed out',
  ECONNREFUSED: 'the connection was refused',
  ECONNRESET: 'the connection was reset',
  ENOTFOUND: 'the host name is not known (DNS)',
  EAI_AGAIN: 'the host name could not be resolved (DNS)',
  UND_ERR_SOCKET: 'the connection was closed before the response was complete',
  EPIPE: 'the connection was closed while sending',
};

/** Reports only the error's code, because a library's message may quote the request. */
function troubleOf(error: Error): Trouble {
  const code = codeOf(error);
  if (isUntrustedCertificate(error)) {
    const text = `the TLS certificate is not trusted (${code})`;
    return { kind: 'connection', text, hint: CERTIFICATE_HINT, isPermanent: true };
  }
  if (error instanceof ProxyError) {
    const text = code === '' ? error.message : `${error.message}: ${KNOWN_CAUSES[code] ?? code}`;
    const isPermanent = [401, 403, 405, 407].includes(error.status ?? 0);
    return { kind: 'connection', text, hint: PROXY_HINT, isPermanent };
  }
  const text = KNOWN_CAUSES[code] ?? (code === '' ? 'the connection failed' : `the connection failed (${code})`);
  return { kind: code.endsWith('_TIMEOUT') ? 'timeout' : 'connection', text };
}

export function isUntrustedCertificate(error: unknown): boolean {
  return error instanceof Error && /CERT|^UNABLE_TO_VERIFY/.test(codeOf(error));
}

function codeOf(error: Error): string {
  const code = 'code' in error ? error.code : undefined;
  if (typeof code === 'string' && /^[A-Z0-9_]{1,64}$/.test(code)) return code;
  const first = error instanceof AggregateError ? error.errors[0] : error.cause;
  return first instanceof Error ? codeOf(first) : '';
}
