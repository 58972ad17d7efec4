import { expect, it } from 'vitest';
import { proxyFor, readProxy } from '../../src/http/proxy.ts';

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
