// A tool's `auth` and `endpoint`: who calls, and where the calls go.

import * as z from 'zod/mini';
import { didYouMean } from '../core/nearest.ts';
import { allServicesAt, isGoogleHost, isShortName, NO_URLS, SHORT_NAMES, serviceAt } from '../core/services.ts';
import type { AuthSpec, EndpointSpec } from '../core/step.ts';
import { isJsonObject, type Json } from '../core/value.ts';
import type { Findings } from './yaml/findings.ts';
import { checkShape, lazily } from './yaml/shape.ts';
import type { TreeNode } from './yaml/tree.ts';

const TYPES = ['gcp_adc', 'bearer', 'yc_profile'];
const KEYS = ['type', 'credential', 'scopes', 'token', 'token_env'];
/** These keys choose an identity. Only the caller may do that, because a playbook can be untrusted. */
const CALLERS_KEYS = ['impersonate', 'quota_project', 'key_file', 'token_file', 'profile'];
/** infra's own settings, which a playbook must not send anywhere as a token. */
const OWN_VARIABLES = new Set([
  'INFRA_EVENTLOG',
  'INFRA_EVENTLOG_TOKEN',
  'INFRA_YC',
  'INFRA_ALLOW_ENDPOINT',
  'INFRA_CONFIG',
  'INFRA_CONFIG_HOME',
  'INFRA_ACTOR',
]);
const TOKEN_VARIABLE = /^(INFRA_[A-Z0-9_]{1,200}|GOOGLE_OAUTH_ACCESS_TOKEN)$/;

const schema = lazily(() => {
  const text = z.string().check(z.minLength(1));
  return z.strictObject({
    type: z.string(),
    credential: z.optional(text),
    scopes: z.optional(z.array(text)),
    token: z.optional(text),
    token_env: z.optional(text),
  });
});

/** Reads a step's rendered `auth`. A text is the name of a credential. */
export function readAuth(value: Json, node: TreeNode, provider: string, findings: Findings): AuthSpec | null {
  const written = typeof value === 'string' && value !== '' ? { credential: value } : value;
  if (!isJsonObject(written)) {
    findings.add('INVALID_VALUE', "auth must be a credential's name or a mapping.", node, {
      hint: 'auth: { type: gcp_adc, credential: <name> }',
    });
    return null;
  }
  if (refuseCallersKeys(written, node, findings)) return null;
  const isNamed = typeof written['credential'] === 'string' && Object.keys(written).length === 1;
  if (written['type'] === undefined && !isNamed) {
    findings.add('MISSING_KEY', 'auth lacks the key "type".', node, { hint: `types: ${TYPES.join(', ')}` });
    return null;
  }
  const typed = isNamed ? { type: provider === 'yandex' ? 'yc_profile' : 'gcp_adc', ...written } : written;
  const auth = checkShape(schema, typed, node, KEYS, 'auth', findings);
  if (auth === null) return null;
  const spec: AuthSpec = {
    type: auth.type,
    credential: auth.credential ?? null,
    scopes: auth.scopes ?? [],
    token: auth.token ?? null,
    tokenEnv: auth.token_env ?? null,
  };
  return checkAuth(spec, node, findings) ? spec : null;
}

function refuseCallersKeys(value: Readonly<Record<string, Json>>, node: TreeNode, findings: Findings): boolean {
  const found = CALLERS_KEYS.filter((key) => Object.hasOwn(value, key));
  for (const key of found) {
    const place = node.kind === 'map' ? (node.entries.get(key) ?? node) : node;
    const detail = `auth.${key} chooses whose authority is used. A playbook may not set it.`;
    findings.add('INVALID_VALUE', detail, place, {
      hint: 'put it under credentials.<name> in your own config.yaml and name that with `credential: <name>`',
    });
  }
  return found.length > 0;
}

function checkAuth(auth: AuthSpec, node: TreeNode, findings: Findings): boolean {
  const refuse = (detail: string, hint: string | null = null): false => {
    findings.add('INVALID_VALUE', detail, node, { hint });
    return false;
  };
  if (!TYPES.includes(auth.type)) {
    return refuse(
      `There is no auth type "${auth.type}" in a playbook.`,
      didYouMean(auth.type, TYPES) ??
        `types: ${TYPES.join(', ')}; others come from your own config.yaml under a credential's name`,
    );
  }
  if (auth.type !== 'bearer') {
    const tokens = auth.token !== null || auth.tokenEnv !== null;
    return !tokens || refuse(`token and token_env belong to the type bearer, not to ${auth.type}.`);
  }
  if ((auth.token === null) === (auth.tokenEnv === null))
    return refuse('A bearer has either a token_env or a token.', 'token_env: INFRA_<NAME>');
  if (auth.tokenEnv !== null && (!TOKEN_VARIABLE.test(auth.tokenEnv) || OWN_VARIABLES.has(auth.tokenEnv))) {
    return refuse(
      'token_env does not name a variable that a playbook may take a token from.',
      'use INFRA_<NAME>, which infra itself does not read, or GOOGLE_OAUTH_ACCESS_TOKEN',
    );
  }
  if (auth.token !== null)
    findings.add('INLINE_TOKEN', 'The playbook contains a bearer token.', node, {
      hint: 'use token_env: INFRA_<NAME>',
    });
  return true;
}

const ENDPOINT_KEYS = `${SHORT_NAMES.join(', ')}, or a host such as pubsub.googleapis.com`;

/** Reads `endpoint`: one base URL for all services, or a map with a URL for each. */
export function readEndpoint(value: Json, node: TreeNode, findings: Findings): EndpointSpec | null {
  if (typeof value === 'string') {
    const base = readUrl(value, 'endpoint', node, findings);
    return base === null ? null : allServicesAt(base);
  }
  if (isJsonObject(value)) return readServices(value, node, findings);
  findings.add('INVALID_VALUE', `endpoint must be a base URL or a mapping of ${ENDPOINT_KEYS}.`, node);
  return null;
}

function readServices(value: Readonly<Record<string, Json>>, node: TreeNode, findings: Findings): EndpointSpec | null {
  const spec: Record<string, string> = {};
  let valid = true;
  for (const [key, url] of Object.entries(value)) {
    const place = (node.kind === 'map' ? node.entries.get(key)?.value : undefined) ?? node;
    if (!isShortName(key) && !isGoogleHost(key)) {
      findings.add('UNKNOWN_KEY', `endpoint has no key "${key}".`, place, {
        hint: didYouMean(key, SHORT_NAMES) ?? `keys: ${ENDPOINT_KEYS}`,
      });
      valid = false;
      continue;
    }
    const base = readUrl(url, `endpoint.${key}`, place, findings);
    if (base === null) valid = false;
    // A URL with a path is the whole address; an origin gets the path of the real host.
    else spec[key] = base === new URL(base).origin ? serviceAt(base, key) : base;
  }
  return valid ? { ...NO_URLS, ...spec } : null;
}

/** Accepts an http(s) URL without credentials, query or fragment, and strips trailing slashes. */
function readUrl(value: Json, what: string, node: TreeNode, findings: Findings): string | null {
  const url = typeof value === 'string' && URL.canParse(value) ? new URL(value) : null;
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:')) {
    findings.add('INVALID_VALUE', `${what} must be an http or https URL.`, node);
    return null;
  }
  if (url.username !== '' || url.password !== '') {
    findings.add('INVALID_VALUE', `${what} has a user or a password in its URL.`, node, {
      hint: 'remove them, and use `auth`',
    });
    return null;
  }
  if (url.search !== '' || url.hash !== '') {
    findings.add('INVALID_VALUE', `${what} can't have a query or a fragment.`, node);
    return null;
  }
  return url.href.replace(/\/{1,100}$/, '');
}
