import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { getResponse, HttpResponse, type HttpResponseResolver, http, type RequestHandler } from 'msw';
import { afterEach } from 'vitest';
import { fixedToken } from '../../../../src/providers/google/transport/auth.ts';
import type { ApiCall, GoogleClient } from '../../../../src/providers/google/transport/client.ts';
import type { GoogleClientOptions } from '../../../../src/providers/google/transport/http-client.ts';
import { createGoogleClient } from '../../../../src/providers/google/transport/http-client.ts';
import type { Timing } from '../../../../src/providers/google/transport/timing.ts';

export interface SeenRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
  readonly clientPort: number | undefined;
}

export interface Loopback {
  readonly origin: string;
  readonly seen: SeenRequest[];
  /** Closes the port; connections are refused from then on. */
  stop(): Promise<void>;
}

const closers: (() => Promise<void>)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0)) await close();
});

export function atEnd(close: () => Promise<void>): void {
  closers.push(close);
}

/** Answers requests with the resolvers in turn; the last one repeats. */
export function serve(...script: readonly HttpResponseResolver[]): Promise<Loopback> {
  return serveHandlers(
    ...script.map((resolver, index) => http.all('*', resolver, { once: index < script.length - 1 })),
  );
}

/** Serves msw handlers on loopback, because undici's dispatcher bypasses msw's interceptors. */
export async function serveHandlers(...handlers: RequestHandler[]): Promise<Loopback> {
  const seen: SeenRequest[] = [];
  const server = createServer(async (incoming, outgoing) => {
    const { method = '', url = '', headers, socket } = incoming;
    const body = await text(incoming);
    seen.push({ method, url, headers, body, clientPort: socket.remotePort });
    const pairs = Object.entries(headers).map(([name, value]): [string, string] => [name, String(value)]);
    const request = new Request(`http://${headers.host}${url}`, { method, headers: pairs, body: body || null });
    await reply((await getResponse(handlers, request)) ?? new Response('no handler', { status: 501 }), outgoing);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const stop = () =>
    new Promise<void>((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  atEnd(stop);
  return { origin: `http://127.0.0.1:${port}`, seen, stop };
}

async function reply(response: Response, outgoing: ServerResponse): Promise<void> {
  if (response.type === 'error') return void outgoing.destroy();
  outgoing.writeHead(response.status, Object.fromEntries(response.headers));
  for await (const chunk of response.body ?? []) outgoing.write(chunk);
  outgoing.end();
}

export function json(status: number, body: unknown, headers: Record<string, string> = {}): HttpResponseResolver {
  return raw(status, JSON.stringify(body), { 'content-type': 'application/json; charset=UTF-8', ...headers });
}

export function raw(status: number, body: string, headers: Record<string, string> = {}): HttpResponseResolver {
  return () => new HttpResponse(body || null, { status, headers: { 'content-type': 'text/html', ...headers } });
}

/** Cuts the connection instead of answering. */
export const reset: HttpResponseResolver = () => HttpResponse.error();

/** Never answers. */
export const silence: HttpResponseResolver = () => new Promise<never>(() => {});

/** Interrupts the run instead of answering. */
export function interrupt(controller: AbortController): HttpResponseResolver {
  return (info) => {
    controller.abort();
    return silence(info);
  };
}

export interface ErrorDetail {
  readonly [key: string]: unknown;
}

export function errorBody(code: number, status: string, message: string, ...details: readonly ErrorDetail[]) {
  return { error: { code, message, status, ...(details.length === 0 ? {} : { details }) } };
}

export function refuse(
  code: number,
  status: string,
  message: string,
  ...details: readonly ErrorDetail[]
): HttpResponseResolver {
  return json(code, errorBody(code, status, message, ...details));
}

export function errorInfo(reason: string, metadata: Record<string, string> = {}): ErrorDetail {
  return { '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason, domain: 'googleapis.com', metadata };
}

export function precondition(type: string, subject = '', description = ''): ErrorDetail {
  return {
    '@type': 'type.googleapis.com/google.rpc.PreconditionFailure',
    violations: [{ type, subject, description }],
  };
}

export const ok = json(200, { name: 'projects/1' });

/** A clock that moves only when somebody sleeps; every sleep is written down. */
export interface FakeTiming extends Timing {
  readonly slept: number[];
  advance(ms: number): void;
}

/** `random` is constant: 1 gives the upper bound of every jitter. */
export function fakeTiming(random = 1): FakeTiming {
  const slept: number[] = [];
  let now = 1_000_000;
  return {
    slept,
    now: () => now,
    advance: (ms) => {
      now += ms;
    },
    random: () => random,
    sleep: async (ms, signal) => {
      if (ms <= 0 || signal?.aborted === true) return;
      slept.push(Math.round(ms));
      now += ms;
      await new Promise((resolve) => setImmediate(resolve));
    },
  };
}

export const TOKEN = 'canary-token-0123456789abcdef';

export function clientFor(server: Loopback, options: Partial<GoogleClientOptions> = {}): GoogleClient {
  const client = createGoogleClient({
    endpoints: { crm: `${server.origin}/v3`, billing: `${server.origin}/v1`, serviceusage: `${server.origin}/v1` },
    credential: fixedToken('anywhere', 'test token', TOKEN),
    quotaProject: null,
    userAgent: 'infra/0.0.0',
    timing: fakeTiming(),
    ...options,
  });
  atEnd(() => client.close());
  return client;
}

export const READ: ApiCall = { service: 'crm', method: 'GET', path: 'projects/p1', repeatability: 'read' };
export const ENABLE: ApiCall = {
  service: 'serviceusage',
  method: 'POST',
  path: 'projects/p1/services/run.googleapis.com:enable',
  body: {},
  repeatability: 'idempotent',
};
export const CREATE: ApiCall = {
  service: 'crm',
  method: 'POST',
  path: 'projects',
  body: { projectId: 'p1' },
  repeatability: 'once',
};
export const MOVE: ApiCall = {
  service: 'crm',
  method: 'POST',
  path: 'projects/p1:move',
  body: { destinationParent: 'folders/2' },
  repeatability: 'once',
};
