import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { openTunnel, proxyFor, readProxy } from '../../src/http/proxy.ts';

function routeOf(url: string, NO_PROXY: string): string {
  const proxy = readProxy({ https_proxy: 'proxy.test:3128', NO_PROXY });
  return proxyFor(new URL(url), proxy)?.origin ?? 'direct';
}

it.each(['*', 'cloud.test', '.cloud.test', '*.cloud.test', 'a, API.cloud.test:443', 'https://api.cloud.test'])(
  'NO_PROXY=%s exempts the host',
  (list) => {
    expect(routeOf('https://api.cloud.test/v1', list)).toBe('direct');
  },
);

it.each(['', 'loud.test', 'cloud.test:8443', 'api.cloud', '(,::1,10.0.0.0/8'])('NO_PROXY=%s does not', (list) => {
  expect(routeOf('https://api.cloud.test/v1', list)).toBe('http://proxy.test:3128');
});

it('plain http never goes through a proxy', () => {
  expect(routeOf('http://127.0.0.1:8089/v1', '')).toBe('direct');
});

it('names a variable that is no proxy URL, without its value', () => {
  expect(() => readProxy({ HTTPS_PROXY: 'socks5://me:secret@proxy.test' })).toThrow(
    /^USAGE: HTTPS_PROXY is not an http:\/\/ or https:\/\/ URL\.$/,
  );
});

it('HTTPS_PROXY comes before HTTP_PROXY, unless it is empty', () => {
  const hostOf = (HTTPS_PROXY: string) => readProxy({ HTTPS_PROXY, HTTP_PROXY: 'second.test' })?.url.host;
  expect(['first.test', ''].map(hostOf)).toEqual(['first.test', 'second.test']);
  expect(readProxy({})).toBeNull();
});

it.each([
  ['', undefined],
  ['me:s%40cret@', `Basic ${btoa('me:s@cret')}`],
])('asks for a tunnel with the login "%s", and names a refusal without it', async (login, authorization) => {
  const asked: IncomingMessage[] = [];
  const proxy = createServer().on('connect', (request, socket) => {
    asked.push(request);
    socket.end('HTTP/1.1 407 No\r\n\r\n');
  });
  onTestFinished(() => void proxy.close());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const { signal } = new AbortController();
  const tunnel = openTunnel(new URL(`http://${login}${host}`), new URL('https://api.cloud.test/v1'), signal);
  await expect(tunnel).rejects.toMatchObject({ status: 407, message: `the proxy ${host} returned HTTP 407` });
  expect(asked.map(({ url, headers }) => [url, headers['proxy-authorization']])).toEqual([
    ['api.cloud.test:443', authorization],
  ]);
});
