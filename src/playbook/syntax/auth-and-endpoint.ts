// A tool's `auth` and `endpoint`: who calls, and where the calls go.

import * as z from 'zod/mini';
import { authTypesOf, CLOUD_NAMES, isCloudName, VOCABULARIES } from '../../core/cloud-names.ts';
import {
  allServicesAt,
  isGoogleHost,
  isShortName,
  NO_URLS,
  SHORT_NAMES,
  serviceAt,
} from '../../core/steps/service-short-names.ts';
import type { AuthSpec, EndpointSpec } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { isJsonObject, lazily, once } from '../../core/values/value.ts';
import { valueType } from '../yaml/key-table.ts';
import { checkShape, type Field } from '../yaml/parse-with-schema.ts';
import { child, entryOf } from '../yaml/tree.ts';

const TYPES = CLOUD_NAMES.flatMap(authTypesOf);
const TYPES_HINT = `types: ${TYPES.join(', ')}`;
/** These keys choose an identity. Only the caller may do that, because a playbook can be untrusted. */
const CALLERS_KEYS = ['impersonate', 'quota_project', 'key_file', 'token_file', 'profile'];
/** infra's own settings, which a playbook must not send anywhere as a token. */
const OWN_VARIABLE = /^INFRA_(EVENTLOG|EVENTLOG_TOKEN|YC|ALLOW_ENDPOINT|CONFIG|CONFIG_HOME|ACTOR)$/;
const TOKEN_VARIABLE = /^(INFRA_[A-Z0-9_]{1,200}|GOOGLE_OAUTH_ACCESS_TOKEN)$/;

const authSchema = lazily(() => {
  const text = z.string().check(z.minLength(1));
  const optional = z.optional(text);
  const scopes = z.optional(z.array(text));
  // `checkAuth` checks the type, because it can say where other types belong.
  const type = z.string().check(z.meta({ enum: TYPES }));
  return z.strictObject({ type, credential: optional, scopes, token: optional, token_env: optional });
});

export const AUTH = valueType("a credential's name or a mapping", () =>
  z.union([z.string(), z.partial(authSchema(), { type: true })]),
);

/** A string is the name of a credential. */
export function readAuth({ key, value, node, findings }: Field, provider: string): AuthSpec | null {
  const written = typeof value === 'string' && value !== '' ? { credential: value } : value;
  if (!isJsonObject(written)) {
    const hint = 'auth: { type: gcp_adc, credential: <name> }';
    return findings.invalid(`auth must be ${AUTH.expected}.`, node, hint);
  }
  const forbidden = CALLERS_KEYS.filter((name) => Object.hasOwn(written, name));
  for (const name of forbidden) {
    const detail = `auth.${name} chooses whose authority is used. A playbook may not set it.`;
    const hint =
      'put it under credentials.<name> in ~/.config/infra/config.yaml and name that with `credential: <name>`';
    findings.invalid(detail, entryOf(node, name) ?? node, hint);
  }
  if (forbidden.length > 0) return null;
  const isNamed = typeof written['credential'] === 'string' && Object.keys(written).length === 1;
  if (written['type'] === undefined && !isNamed) return findings.missing(key, 'type', node, TYPES_HINT);
  const typed = isNamed && isCloudName(provider) ? { type: VOCABULARIES[provider].login.type, ...written } : written;
  const field = { key, value: typed, node, findings };
  const auth = checkShape(authSchema(), field);
  if (auth === null) return null;
  const { type, credential = null, scopes = [], token = null, token_env: tokenEnv = null } = auth;
  const spec = { type, credential, scopes, token, tokenEnv };
  return isNamed ? spec : checkAuth(spec, field);
}

function checkAuth(auth: AuthSpec, { node, findings }: Field): AuthSpec | null {
  const { type, token, tokenEnv } = auth;
  if (!TYPES.includes(type)) {
    const hint = `${TYPES_HINT}; others come from ~/.config/infra/config.yaml under a credential's name`;
    return findings.invalid(`There is no auth type "${type}" in a playbook.`, node, didYouMean(type, TYPES) ?? hint);
  }
  if (type !== 'bearer' && (token !== null || tokenEnv !== null))
    return findings.invalid(`token and token_env belong to the type bearer, not to ${type}.`, node);
  if (type === 'bearer' && (token === null) === (tokenEnv === null))
    return findings.invalid('A bearer has either a token_env or a token.', node, 'token_env: INFRA_<NAME>');
  if (tokenEnv !== null && (!TOKEN_VARIABLE.test(tokenEnv) || OWN_VARIABLE.test(tokenEnv))) {
    const hint = 'use INFRA_<NAME>, which infra itself does not read, or GOOGLE_OAUTH_ACCESS_TOKEN';
    return findings.invalid('token_env does not name a variable that a playbook may take a token from.', node, hint);
  }
  const hint = 'use token_env: INFRA_<NAME>';
  if (token !== null) findings.add('INLINE_TOKEN', 'The playbook contains a bearer token.', node, { hint });
  return auth;
}

const ENDPOINT_KEYS = `${SHORT_NAMES.join(', ')}, or a host such as pubsub.googleapis.com`;

const NOT_A_URL = 'must be an http or https URL';
const HAS_LOGIN = 'has a user or a password in its URL';

const urlSchema = lazily(() => {
  const parse = (text: string) => URL.parse(text);
  const url = z
    .custom<URL>((parsed) => parsed instanceof URL && /^https?:$/.test(parsed.protocol), NOT_A_URL)
    .check(
      z.refine(({ username, password }) => username === '' && password === '', HAS_LOGIN),
      z.refine(({ search, hash }) => search === '' && hash === '', "can't have a query or a fragment"),
    );
  return z.pipe(z.pipe(z.string(NOT_A_URL), z.transform<string, unknown>(parse)), url);
});

export const ENDPOINT = valueType(`a base URL or a mapping of ${ENDPOINT_KEYS}`, () => {
  const byShortName = Object.fromEntries(SHORT_NAMES.map((name) => [name, z.optional(urlSchema())]));
  return z.union([urlSchema(), z.catchall(z.object(byShortName), urlSchema())]);
});

/** One base URL for all services, or a map with a URL for each. */
export function readEndpoint(field: Field): EndpointSpec | null {
  const { value, node, findings } = field;
  if (typeof value === 'string') {
    const base = readUrl(field);
    return base === null ? null : allServicesAt(base);
  }
  if (!isJsonObject(value)) return findings.invalid(`endpoint must be ${ENDPOINT.expected}.`, node);
  const urls: Record<string, string | null> = {};
  for (const [key, url] of Object.entries(value))
    urls[key] = readServiceUrl(key, { key: `endpoint.${key}`, value: url, node: child(node, key) ?? node, findings });
  return Object.values(urls).includes(null) ? null : { ...NO_URLS, ...urls };
}

function readServiceUrl(service: string, field: Field): string | null {
  if (!isShortName(service) && !isGoogleHost(service)) {
    const hint = didYouMean(service, SHORT_NAMES) ?? `keys: ${ENDPOINT_KEYS}`;
    return field.findings.add('UNKNOWN_KEY', `endpoint has no key "${service}".`, field.node, { hint });
  }
  const base = readUrl(field);
  // A URL with a path is the whole address; an origin gets the path of the real host.
  return base !== null && base === new URL(base).origin ? serviceAt(base, service) : base;
}

/** Thousands of steps may share one endpoint. */
const parseUrl = once((value: unknown) => urlSchema().safeParse(value));

function readUrl({ key, value, node, findings }: Field): string | null {
  const result = parseUrl(value);
  if (result.success) return result.data.href.replace(/\/{1,100}$/, '');
  const message = result.error.issues[0]?.message;
  return findings.invalid(`${key} ${message}.`, node, message === HAS_LOGIN ? 'remove them, and use `auth`' : null);
}
