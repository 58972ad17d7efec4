import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { baseUrlOf, cloudUrl } from '../../../core/services.ts';
import type { EndpointSpec } from '../../../core/step.ts';
import { isLoopback } from '../../../core/urls.ts';
import type { ApiCall } from './client.ts';

/** `cloud`: a real credential, for Google's API hosts only. `anywhere`: a token that the caller meant for an endpoint. */
export type Reach = 'cloud' | 'anywhere';

/** The URL of a call without its query, or the reason why the credential must not be sent there. */
export function callUrl({ service, path }: ApiCall, endpoints: EndpointSpec, reach: Reach): URL | Diagnostic {
  const base = baseUrlOf(endpoints, service);
  if (base === null) {
    const detail = `The step's endpoint names no address for ${service}: calls to that service are refused, they never go to the real cloud instead.`;
    return diagnostic('ENDPOINT_NOT_ALLOWED', detail);
  }
  const problem = baseUrlProblem(base);
  if (problem !== null)
    return diagnostic('ENDPOINT_NOT_ALLOWED', `The address of ${service} can't be used: ${problem}.`);
  if (reach === 'cloud' && !isCloud(endpoints)) {
    const detail =
      "A real credential goes to Google's API hosts only; another address is called with a bearer token given in the playbook.";
    return diagnostic('CREDENTIAL_MISDIRECTED', detail);
  }
  // Parsing resolves `..`, so a path that escapes the base URL comes out changed.
  const wanted = `${new URL(base).href.replace(/\/+$/, '')}/${path}`;
  const url = parseUrl(wanted);
  if (url?.href === wanted && path !== '' && !/^\/|\/\/|[?#]/.test(path)) return url;
  const detail = "A part of the resource's name would lead the request to another address; nothing was sent.";
  return diagnostic('INVALID_VALUE', detail);
}

/** Whether every base URL that is given is exactly Google's own. */
export function isCloud(endpoints: EndpointSpec): boolean {
  return Object.entries(endpoints).every(([service, url]) => url === null || url === cloudUrl(service));
}

/** Why a base URL can't be used at all; null where it can. */
export function baseUrlProblem(base: string): string | null {
  const url = parseUrl(base);
  if (url === null) return 'it is not a URL';
  if (url.username !== '' || url.password !== '') return 'it carries a user name or password';
  if (url.search !== '' || url.hash !== '') return 'it carries a query or a fragment';
  if (url.protocol === 'https:') return null;
  if (url.protocol !== 'http:') return 'only https is accepted, and http on loopback';
  return isLoopback(url.hostname) ? null : 'plain http is accepted on loopback only';
}

export function parseUrl(text: string): URL | null {
  try {
    return new URL(text);
  } catch {
    return null;
  }
}
