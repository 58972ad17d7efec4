import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { HttpClient, type HttpRequest, type Limits } from '../../src/http/client.ts';
import { startLimitWhen } from '../support/time-limits.ts';

async function serving(listener: RequestListener, limits: Partial<Limits> = {}) {
  const paths: unknown[] = [];
  const server = createServer((request, response) => {
    paths.push(request.url);
    listener(request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = new HttpClient(limits, null);
  onTestFinished(async () => {
    await client.close();
    server.close();
  });
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/topics?page=2`);
  const send = (more: Partial<HttpRequest> = {}) =>
    client.send({ url, method: 'POST', headers: {}, body: null, ...more });
  return { send, paths };
}

test('a refusal is a response like any other, with its status, headers and body', async () => {
  const { send } = await serving(async (request, response) => {
    response.writeHead(429, { 'retry-after': '3' }).end(await text(request));
  });
  expect(await send({ body: 'echo' })).toMatchObject({
    kind: 'answered',
    status: 429,
    headers: { 'retry-after': '3' },
    body: Buffer.from('echo'),
  });
});

test('a redirect is not followed', async () => {
  const { send, paths } = await serving((_request, response) => response.writeHead(307, { location: '/other' }).end());
  expect(await send()).toMatchObject({ kind: 'answered', status: 307 });
  expect(paths).toEqual(['/topics?page=2']);
});

test('a request whose connection is cut may have arrived, and is not sent again', async () => {
  const { send, paths } = await serving((request) => request.socket.destroy());
  expect(await send()).toMatchObject({ kind: 'lost', trouble: { kind: 'connection' } });
  expect(paths).toHaveLength(1);
});

test('a request without a response in time may have arrived', async () => {
  const { send, paths } = await serving(() => undefined, { requestMs: 37 });
  startLimitWhen(37, () => paths.length > 0);
  expect(await send()).toMatchObject({ kind: 'lost', trouble: { kind: 'timeout' } });
});

test('a response beyond the limit is given up', async () => {
  const { send } = await serving((_request, response) => response.end('12345'), { bodyBytes: 4 });
  expect(await send()).toMatchObject({ kind: 'lost', trouble: { kind: 'invalid' } });
});

test('an interrupt sends nothing, also while the connection pool opens', async () => {
  const { send, paths } = await serving((_request, response) => response.end());
  const abort = new AbortController();
  const opening = send({ signal: abort.signal });
  abort.abort();
  const unsent = { kind: 'unsent', trouble: { kind: 'interrupted' } };
  expect([await opening, await send({ signal: abort.signal })]).toMatchObject([unsent, unsent]);
  expect(paths).toEqual([]);
});

test.each([
  ['AbortError', 'the run was interrupted'],
  ['TimeoutError', 'the time given by --timeout was over'],
])('a request in flight that ends by %s is lost, because %s', async (name, why) => {
  const abort = new AbortController();
  const { send } = await serving(() => abort.abort(new DOMException('', name)));
  expect(await send({ signal: abort.signal })).toEqual({ kind: 'lost', trouble: { kind: 'interrupted', text: why } });
});

test('only HTTP/1.1 is offered', async () => {
  const offered: string[] = [];
  const server = createTlsServer({ ALPNCallback: ({ protocols }) => void offered.push(...protocols) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = new HttpClient({}, null);
  onTestFinished(async () => {
    await client.close();
    server.close();
  });
  const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  await client.send({ url, method: 'GET', headers: {}, body: null });
  expect(offered).toEqual(['http/1.1']);
});
