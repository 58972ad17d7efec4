import type { JsonObject } from '../../../core/values/value.ts';
import { nameSegments } from '../names.ts';
import { type Answer, mapAnswer, type Reads } from '../reads/reads.ts';
import { CONVENTIONS, type GrantsInField } from '../tables/conventions.ts';
import type { ApiRequest } from '../transport/client.ts';
import { type PolicyMethods, policyMethods } from './methods.ts';

// A policy's resource is a container (`projects/p`) or a full name (`//pubsub.googleapis.com/projects/p/topics/t`).

/** Any lower version hides conditions. */
const POLICY_VERSION = 3;

const CONTAINER_HOST =
  /^\/\/cloud(?:resourcemanager|billing)\.googleapis\.com\/(?=(?:organizations|folders|projects|billingAccounts)\/[^/]+$|folders\/by-display-name\/)/;

/** The one spelling of a resource that URNs have. Takes full names, self links and `gs://` URLs. */
export function policyResource(written: string): string {
  let name = written.replace(CONTAINER_HOST, '');
  for (const { service, selfLink, fullName } of CONVENTIONS) {
    if (selfLink !== undefined) name = name.replace(selfLink, `//${service}.googleapis.com/`);
    if (fullName !== undefined) name = fullName(name);
  }
  return name;
}

/** The service of a full name, and the name as that API's paths have it. Null for a container. */
export function splitFullName(resource: string): { readonly service: string; readonly name: string } | null {
  for (const { service, shortPaths } of CONVENTIONS)
    if (shortPaths !== undefined && resource.startsWith(shortPaths.full))
      return { service, name: shortPaths.path + resource.slice(shortPaths.full.length) };
  const [, service, name] = /^\/\/(\w+)\.googleapis\.com\/(.+)$/.exec(resource) ?? [];
  return service === undefined || name === undefined ? null : { service, name };
}

export function hasPolicy(fullName: string): boolean {
  const parts = splitFullName(fullName);
  return parts !== null && policyMethods(parts.service, parts.name) !== null;
}

/** Undefined unless the resource keeps its grants in a field of its own, and not in a policy. */
export function grantsInField(resource: string): GrantsInField | undefined {
  return CONVENTIONS.find((one) => one.grantsInField?.has(resource))?.grantsInField;
}

export function takesGrants(fullName: string): boolean {
  return grantsInField(fullName) !== undefined || hasPolicy(fullName);
}

function methodsOf(resource: string): PolicyMethods {
  const parts = splitFullName(resource);
  const known = parts && policyMethods(parts.service, parts.name);
  if (known !== null) return known;
  const isBilling = resource.startsWith('billingAccounts/');
  const ofContainer = isBilling ? 'billing' : 'crm';
  // A full name gets here only while it is unknown, and that request is shown but never sent.
  const service = parts === null ? ofContainer : `${parts.service}.googleapis.com`;
  const path = nameSegments(parts?.name ?? resource);
  return {
    get: { service, method: isBilling ? 'GET' : 'POST', path: `${path}:getIamPolicy` },
    set: { service, method: 'POST', path: `${path}:setIamPolicy` },
    versionParameter: isBilling ? 'options.requestedPolicyVersion' : null,
  };
}

export function policyRead(resource: string): ApiRequest {
  const inField = grantsInField(resource);
  if (inField !== undefined) return inField.read(resource);
  const { get, versionParameter } = methodsOf(resource);
  if (versionParameter !== null) return { ...get, query: { [versionParameter]: String(POLICY_VERSION) } };
  return get.method === 'GET' ? get : { ...get, body: { options: { requestedPolicyVersion: POLICY_VERSION } } };
}

export function readPolicy(resource: string, reads: Reads): Promise<Answer<JsonObject>> {
  const shape = { etag: 'string', version: 'number', bindings: 'list' } as const;
  return reads.cached(`policy ${resource}`, async () =>
    mapAnswer(await reads.get(policyRead(resource), shape), (body) => policyIn(body, resource)),
  );
}

/** The policy in the answer to `policyRead` or `policyWrite`. */
export function policyIn(answer: JsonObject, resource: string): JsonObject {
  return grantsInField(resource)?.policyIn(answer, resource) ?? answer;
}

/** Only containers get a mask of `fields`: many other APIs refuse one. */
export function policyWrite(resource: string, members: JsonObject, fields: readonly string[] = []): ApiRequest {
  const inField = grantsInField(resource);
  if (inField !== undefined) return inField.write(resource, members);
  const { set } = methodsOf(resource);
  const policy = { ...members, version: POLICY_VERSION };
  const mask =
    fields.length === 0 || resource.startsWith('//') ? {} : { updateMask: [...new Set(fields), 'etag'].join(',') };
  return { ...set, body: set.method === 'PUT' ? policy : { policy, ...mask } };
}

export function isPolicyWrite(path: string): boolean {
  return /[:/]setIamPolicy$/.test(path) || CONVENTIONS.some(({ policyWrites }) => policyWrites?.test(path));
}
