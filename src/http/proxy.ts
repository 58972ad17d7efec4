import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import { failure } from '../core/diagnostics.ts';

/** The caller's proxy, for sign-in and API calls alike. */
export interface HttpProxy {
  /** May hold a password: never print it. */
  readonly url: URL;
  /** Matches the URLs that NO_PROXY exempts. */
  readonly exempt: readonly RegExp[];
}

/** In the order in which google-auth-library reads them. */
const VARIABLES = ['HTTPS_PROXY', 'https_proxy', 'HTTP_PROXY', 'http_proxy'];

export const CERTIFICATE_HINT =
  'If a proxy or a private authority signs the certificate, set NODE_EXTRA_CA_CERTS to the PEM file of that authority.';
export const PROXY_HINT = 'Check HTTPS_PROXY (http://user:password@host:port), or list the host in NO_PROXY.';

export function readProxy(environment: Readonly<Record<string, string | undefined>>): HttpProxy | null {
  const name = VARIABLES.find((variable) => environment[variable]);
  if (name === undefined) return null;
  const value = environment[name]?.trim() ?? '';
  const address = value.includes('://') ? value : `http://${value}`;
  if (!/^https?:/i.test(address) || !URL.canParse(address))
    throw failure('USAGE', `${name} is not an http:// or https:// URL.`, PROXY_HINT);
  const entries = (environment['NO_PROXY'] || environment['no_proxy'] || '').split(/[\s,]+/);
  return { url: new URL(address), exempt: entries.filter((entry) => entry !== '').map(exemption) };
}

/** `example.com`, `.example.com` and `*.example.com` all cover the domain and its subdomains. */
function exemption(entry: string): RegExp {
  if (entry === '*') return /^/;
  const [host = '', port] = entry.replace(/^https?:\/\/|^\*?\.|\/$/g, '').split(/:(?=\d+$)/);
  // A URL leaves the default port out.
  const ports = port === undefined ? '(:\\d+)?' : `:${port}`.replace(/^:443$/, '');
  return new RegExp(`^https?://([^/]*\\.)?${RegExp.escape(host)}${ports}/`, 'i');
}

/** Plain http is for local servers, and never goes through a proxy. */
export function proxyFor(url: URL, proxy: HttpProxy | null): URL | null {
  if (proxy === null || url.protocol !== 'https:') return null;
  return proxy.exempt.some((rule) => rule.test(url.href)) ? null : proxy.url;
}

/** The proxy opened no tunnel. `status` is null if it did not respond. */
export class ProxyError extends Error {
  readonly status: number | null;

  constructor(proxy: URL, status: number | null, cause?: unknown) {
    super(`the proxy ${proxy.host} ${status === null ? 'did not respond' : `returned HTTP ${status}`}`, { cause });
    this.status = status;
  }
}

/** Opens a verified TLS connection to `target` through a CONNECT tunnel, so that the proxy sees no token. */
export async function openTunnel(proxy: URL, target: URL, signal: AbortSignal): Promise<Socket> {
  const { connect } = await import('node:tls');
  const socket = await requestTunnel(proxy, `${target.hostname}:${target.port || 443}`, signal);
  const secure = connect({ socket, ...verified(target) });
  try {
    await once(secure, 'secureConnect', { signal });
    return secure.setNoDelay();
  } catch (error) {
    secure.destroy();
    throw error;
  }
}

async function requestTunnel(proxy: URL, authority: string, signal: AbortSignal): Promise<Socket> {
  const { request } = proxy.protocol === 'https:' ? await import('node:https') : await import('node:http');
  const login = Buffer.from(percentDecode(`${proxy.username}:${proxy.password}`)).toString('base64');
  const headers = { host: authority, ...(proxy.username === '' ? {} : { 'proxy-authorization': `Basic ${login}` }) };
  return new Promise((resolve, reject) => {
    request(proxy.origin, { ...verified(proxy), method: 'CONNECT', path: authority, headers, signal })
      .on('error', (error) => reject(new ProxyError(proxy, null, error)))
      .on('connect', ({ statusCode = 0 }, socket) => {
        if (statusCode === 200) return resolve(socket);
        socket.destroy();
        reject(new ProxyError(proxy, statusCode));
      })
      .end();
  });
}

function verified({ hostname }: URL) {
  const host = hostname.replace(/^\[|\]$/g, '');
  return { host, servername: isIP(host) === 0 ? host : '', rejectUnauthorized: true };
}
