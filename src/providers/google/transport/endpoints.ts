import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { baseUrlOf, cloudUrl } from '../../../core/steps/service-short-names.ts';
import type { EndpointSpec } from '../../../core/steps/step.ts';
import { baseUrlProblem } from '../../../core/text/urls.ts';
import { once } from '../../../core/values/value.ts';
import type { ApiCall } from './client.ts';

/** `cloud`: a real credential, for Google's API hosts only. `anywhere`: a token that the caller meant for an endpoint. */
export type Reach = 'cloud' | 'anywhere';

const problemOf = once(baseUrlProblem);
const normalised = once((base) => new URL(base).href.replace(/\/+$/, ''));

/** The URL of a call without its query, or the reason why the credential must not be sent there. */
export function callUrl({ service, path }: ApiCall, endpoints: EndpointSpec, reach: Reach): URL | Diagnostic {
  const base = baseUrlOf(endpoints, service);
  if (base === null) {
    const detail = `The step's endpoint names no address for ${service}: calls to that service are refused, they never go to the real cloud instead.`;
    return diagnostic('ENDPOINT_NOT_ALLOWED', detail);
  }
  const problem = problemOf(base);
  if (problem !== null)
    return diagnostic('ENDPOINT_NOT_ALLOWED', `The address of ${service} can't be used: ${problem}.`);
  if (reach === 'cloud' && !isCloud(endpoints)) {
    const detail =
      "A real credential goes to Google's API hosts only; another address is called with a bearer token given in the playbook.";
    return diagnostic('CREDENTIAL_MISDIRECTED', detail);
  }
  // Parsing resolves `..`, so a path that escapes the base URL comes out changed.
  const wanted = `${normalised(base)}/${path}`;
  const url = URL.parse(wanted);
  if (url?.href === wanted && path !== '' && !/^\/|\/\/|[?#]/.test(path)) return url;
  const detail = "A part of the resource's name would lead the request to another address; nothing was sent.";
  return diagnostic('INVALID_VALUE', detail);
}

/** Whether every base URL that is given is exactly Google's own. */
export function isCloud(endpoints: EndpointSpec): boolean {
  return Object.entries(endpoints).every(([service, url]) => url === null || url === cloudUrl(service));
}
