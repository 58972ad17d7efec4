import type { Observation } from '../../core/resource.ts';
import { display, isUnknown, type JsonObject, textAt, unknownOf, type ValueObject } from '../../core/value.ts';
import type { Target } from '../lifecycle-provider.ts';
import { accessRead, accessWrite, isDataset, policyOfDataset } from './dataset-access.ts';
import type { ApiRequest, LinkedStep, ResourceDefinition } from './define-resource.ts';
import { type PolicyMethods, policyMethods } from './generic/policies.ts';
import { nameSegments, projectUrn } from './names.ts';
import { ABSENT, isInsidePending, knownPlace, placeUnknown, unreadable } from './observing.ts';
import { type Answer, mapAnswer, type Reads } from './reads.ts';

// A policy's resource is a container (`projects/p`) or a full name (`//pubsub.googleapis.com/projects/p/topics/t`).

/** Any lower version hides conditions. */
const POLICY_VERSION = 3;

const BUCKETS = '//storage.googleapis.com/projects/_/buckets/';

/** The one spelling of a resource that URNs have. Takes full names, self links and `gs://` URLs. */
export function policyResource(written: string): string {
  return written
    .replace(/^https:\/\/\w+\.googleapis\.com\/(compute|storage|bigquery)\/\w+\//, '//$1.googleapis.com/')
    .replace(/^gs:\/\/|^\/\/storage\.googleapis\.com\/(?:b\/|buckets\/|(?=[^/]+$))/, BUCKETS)
    .replace(
      /^\/\/cloud(?:resourcemanager|billing)\.googleapis\.com\/(?=(?:organizations|folders|projects|billingAccounts)\/[^/]+$)/,
      '',
    )
    .replace(/\/projects\/-(\/serviceAccounts\/[^@/]+@([^./]+)\.iam\.gserviceaccount\.com)$/, '/projects/$2$1');
}

/** The service of a full name, and the name as that API's paths have it. Null for a container. */
export function splitFullName(resource: string): { readonly service: string; readonly name: string } | null {
  if (resource.startsWith(BUCKETS)) return { service: 'storage', name: `b/${resource.slice(BUCKETS.length)}` };
  const [, service, name] = /^\/\/(\w+)\.googleapis\.com\/(.+)$/.exec(resource) ?? [];
  return service === undefined || name === undefined ? null : { service, name };
}

export function hasPolicy(fullName: string): boolean {
  const parts = splitFullName(fullName);
  return parts !== null && policyMethods(parts.service, parts.name) !== null;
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
  if (isDataset(resource)) return accessRead(resource);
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
  return isDataset(resource) ? policyOfDataset(answer, resource) : answer;
}

/** Only containers get a mask of `fields`: many other APIs refuse one. */
export function policyWrite(resource: string, members: JsonObject, fields: readonly string[] = []): ApiRequest {
  if (isDataset(resource)) return accessWrite(resource, members);
  const { set } = methodsOf(resource);
  const policy = { ...members, version: POLICY_VERSION };
  const mask =
    fields.length === 0 || resource.startsWith('//') ? {} : { updateMask: [...new Set(fields), 'etag'].join(',') };
  return { ...set, body: set.method === 'PUT' ? policy : { policy, ...mask } };
}

export function isPolicyWrite(path: string): boolean {
  return /[:/]setIamPolicy$|^storage\/\w+\/b\/.+\/iam$/.test(path);
}

type EntryReader = (policy: JsonObject, target: Target, reads: Reads) => Observation | Promise<Observation>;

/** The common part of the kinds that are entries in the policy of `desired.resource`. */
export function policyEntry(permissionPrefix: string, observeEntry: EntryReader) {
  const read = [`${permissionPrefix}.getIamPolicy`];
  const write = [...read, `${permissionPrefix}.setIamPolicy`];
  return {
    service: 'iam',
    permissions: { create: write, update: write, delete: write, read },
    places: ({ resource }) => ({ resource }),
    batchKey: ({ resource = null }) => `iam:${display(resource)}`,
    containers: (_urn, desired) => {
      const [resource, project] = [textAt(desired, 'resource'), policyProject(desired)];
      const holder = resource.startsWith('folders/') ? resource : splitFullName(resource)?.name;
      return [holder, project === '' ? undefined : projectUrn(project)].filter((name) => name !== undefined);
    },
    observe: async (target, reads) => {
      if (isInsidePending(target)) return ABSENT;
      const resource = knownPlace(target, 'resource');
      if (resource === null) return placeUnknown(target, 'resource');
      const policy = await readPolicy(resource, reads);
      return policy.kind === 'failed' ? unreadable(policy, target) : observeEntry(policy.value, target, reads);
    },
  } satisfies Partial<ResourceDefinition>;
}

/** The id of the project that has the resource with this policy, or ''. */
export function policyProject(desired: ValueObject): string {
  return /^(?:\/\/[^/]+\/)?projects\/([a-z0-9][^/]*)/.exec(textAt(desired, 'resource'))?.[1] ?? '';
}

const NAMING_PATH = /^resource(?:\.(?:name|selfLink|id|email))?$/;

/** Turns `resource: "{{ steps.x.resource }}"` into the name of that step's resource. */
export function linkResource(desired: ValueObject, stepAt: (address: string) => LinkedStep | undefined): ValueObject {
  const { resource } = desired;
  const parts = isUnknown(resource) ? resource.parts?.filter((part, index) => index > 0 || part !== 'gs://') : [];
  const [ref] = isUnknown(resource) && parts?.length === 1 ? resource.refs : [];
  const step = ref !== undefined && NAMING_PATH.test(ref.path) ? stepAt(ref.address) : undefined;
  if (ref === undefined || step?.resource == null) return desired;
  const { order, service, nesting } = step.resource;
  if (String(display(resource ?? null)).startsWith('gs://') && order.scheme !== 'gs://') return desired;
  if (nesting !== undefined) return { ...desired, resource: unknownOf([{ ...ref, path: 'resource.name' }]) };
  if (order.stage === 'creation') return { ...desired, resource: `projects/${order.project?.(step.desired)}` };
  const host = `//${service}.googleapis.com/`;
  const name = order.name?.(step.desired) ?? '';
  if (name === '' || name.endsWith('/') || name.includes('(known after'))
    return { ...desired, resource: unknownOf([host, { ...ref, path: 'resource.name' }]) };
  return { ...desired, resource: policyResource(host + name) };
}
