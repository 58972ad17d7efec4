import type { JsonObject } from '../../../core/values/value.ts';
import { nameSegments } from '../names.ts';
import { type Answer, mapAnswer, type Reads } from '../read-kit/cached-reads.ts';
import { CONVENTIONS, type GrantsInField } from '../tables/conventions.ts';
import { ownerOf } from '../tables/names.ts';
import type { ApiRequest } from '../transport/client.ts';
import { type PolicyMethods, policyMethods } from './methods.ts';
import { hasConditions, isDowngraded } from './policy.ts';

// A policy's resource is a container (`projects/p`) or a full name (`//pubsub.googleapis.com/projects/p/topics/t`).

export function isContainer(resource: string): boolean {
  return resource !== '' && ownerOf(resource) === resource;
}

/** Any lower version hides conditions. */
const POLICY_VERSION = 3;

const CONTAINER_HOST =
  /^\/\/cloud(?:resourcemanager|billing)\.googleapis\.com\/(?=(?:organizations|folders|projects|billingAccounts)\/[^/]+$|folders\/by-display-name\/)/;

/** The canonical form of a resource in URNs. Takes full names, self links and `gs://` URLs. */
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

/** A resource whose policy takes no conditions may refuse the version that has them. */
function usualVersion(resource: string): number {
  return CONVENTIONS.some(({ plainPolicies }) => plainPolicies?.test(resource)) ? 1 : POLICY_VERSION;
}

export function policyRead(resource: string, version = usualVersion(resource)): ApiRequest {
  const inField = grantsInField(resource);
  if (inField !== undefined) return inField.read(resource);
  const { get, versionParameter } = methodsOf(resource);
  if (versionParameter !== null) return { ...get, query: { [versionParameter]: String(version) } };
  return get.method === 'GET' ? get : { ...get, body: { options: { requestedPolicyVersion: version } } };
}

export function readPolicy(resource: string, reads: Reads): Promise<Answer<JsonObject>> {
  const shape = { etag: 'string', version: 'number', bindings: 'list' } as const;
  const read = async (version: number) =>
    mapAnswer(await reads.get(policyRead(resource, version), shape), (body) => policyIn(body, resource));
  return reads.cached(`policy ${resource}`, async () => {
    const version = usualVersion(resource);
    const answer = await read(version);
    const hidesConditions = version < POLICY_VERSION && answer.kind === 'ok' && isDowngraded(answer.value);
    return hidesConditions ? read(POLICY_VERSION) : answer;
  });
}

export function wasPolicyRead(resource: string, reads: Reads): boolean {
  return reads.isCached(`policy ${resource}`);
}

/** The policy in the response to `policyRead` or `policyWrite`. */
export function policyIn(answer: JsonObject, resource: string): JsonObject {
  return grantsInField(resource)?.policyIn(answer, resource) ?? answer;
}

/** Only containers get a mask of `fields`: many other APIs refuse one. */
export function policyWrite(resource: string, members: JsonObject, fields: readonly string[] = []): ApiRequest {
  const inField = grantsInField(resource);
  if (inField !== undefined) return inField.write(resource, members);
  const { set } = methodsOf(resource);
  const isConditional = members['version'] === POLICY_VERSION || hasConditions(members);
  const policy = { ...members, version: isConditional ? POLICY_VERSION : usualVersion(resource) };
  const mask =
    fields.length === 0 || resource.startsWith('//') ? {} : { updateMask: [...new Set(fields), 'etag'].join(',') };
  return { ...set, body: set.method === 'PUT' ? policy : { policy, ...mask } };
}

export function isPolicyWrite(path: string): boolean {
  return /[:/]setIamPolicy$/.test(path) || CONVENTIONS.some(({ policyWrites }) => policyWrites?.test(path));
}
