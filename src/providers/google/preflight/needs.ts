import { mapLeaves } from '../../../core/secrets/secret.ts';
import { objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { PlannedWrite } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { mergeBehind } from '../generic/merge/comparison.ts';
import type { Resource } from '../generic/model/resource.ts';
import { policyResource, splitFullName } from '../iam/requests.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiRequest } from '../transport/client.ts';
import { permissionFor, wordsOf } from './permission-names.ts';
import { existing, genericResource, isContainer, type Places, type ResourceScope } from './places.ts';
import { knownPermission } from './roles.ts';
import { preflightRulesOf } from './service-rules.ts';

/** A permission that a write needs. Undefined: infra does not know which one Google checks. */
export interface Need {
  readonly permission: string | undefined;
  readonly place: ResourceScope;
}

/** The permissions for the requests of a write. Never one that only reads. */
export function needsOf(write: PlannedWrite, places: Places): readonly Need[] {
  const { declaration, desired, change } = write;
  const kind = kindOf(declaration);
  const place = places.around(write);
  if (kind.policyEdit !== undefined) return [{ permission: policyPermission(write, place), place }];
  const requests = kind.requests(write);
  if (isContainer(write)) return requests.flatMap((request) => containerNeeds(write, request, places));
  const resource = genericResource(write);
  if (resource !== null) {
    if (declaration.action.resourceType === 'cloudresourcemanager.tagBindings')
      return tagBindingNeeds(write, resource, places);
    const own = requests.map((request) => ({ permission: methodPermission(write, resource, request), place }));
    return [
      ...own,
      ...furtherNeeds(write, resource, requests, places),
      ...accountsUsed(write, resource, requests, places),
    ];
  }
  const listed = kind.permissions[usualVerb(write)];
  const own = (listed.length === 0 ? [undefined] : listed).map((permission) => ({ permission, place }));
  if (kind.order.needsAccessTo === undefined || change === 'delete') return own;
  const account = places.of(kind.order.needsAccessTo(desired));
  return [...own, { permission: 'billing.resourceAssociations.create', place: account }];
}

function usualVerb({ change }: PlannedWrite): 'create' | 'update' | 'delete' {
  return change === 'create' || change === 'delete' ? change : 'update';
}

/** The plan has read the policy, so only its write is in question. */
function policyPermission({ desired }: PlannedWrite, { created: [creator] }: ResourceScope): string | undefined {
  const written = textAt(desired, 'resource');
  if (written === '' && creator !== undefined) {
    const [permission = ''] = kindOf(creator.declaration).permissions.create;
    const own = genericResource(creator)?.collection;
    if (own !== undefined) return permissionFor(own.service, wordsOf(own.pattern), 'setIamPolicy');
    return knownPermission(permission.replace(/\w+$/, 'setIamPolicy'));
  }
  const ofContainer = written.startsWith('billingAccounts/') ? 'cloudbilling' : 'cloudresourcemanager';
  const { service, name } = splitFullName(written) ?? { service: ofContainer, name: written };
  return permissionFor(service, wordsOf(name), 'setIamPolicy');
}

function containerNeeds(write: PlannedWrite, request: ApiRequest, places: Places): readonly Need[] {
  const [create = ''] = kindOf(write.declaration).permissions.create;
  const verb = /:(\w+)$/.exec(request.path)?.[1] ?? USUAL_VERBS[request.method];
  const permission = create.replace(/\w+$/, verb);
  const own = { permission, place: places.around(write) };
  if (verb !== 'move') return [own];
  const from = textAt(write.observation?.actual ?? {}, 'parent');
  const parents = [...(from === '' ? [] : [existing(from)]), places.ofField(write, 'parent')];
  return [own, ...parents.map((place) => ({ permission, place }))];
}

const USUAL_VERBS = { GET: 'get', POST: 'create', PUT: 'update', PATCH: 'update', DELETE: 'delete' } as const;

/** A method such as `setLabels` has a permission of its own, or takes that of the update. */
function methodPermission(write: PlannedWrite, resource: Resource, request: ApiRequest): string | undefined {
  const { collection, rules, isSingleton, fields } = resource;
  const { service, own = {} } = collection;
  const words = wordsOf(collection.pattern);
  const method = Object.keys(own).find((suffix) => request.path.endsWith(suffix));
  const isCreate = write.change === 'create' && !isSingleton && method === undefined && request.method !== 'PATCH';
  const usual = write.change === 'delete' ? 'delete' : isCreate ? 'create' : 'update';
  const verb = method?.slice(1) ?? (fields['addressType'] === 'INTERNAL' ? `${usual}Internal` : usual);
  const [listed] = rules.permissions?.[usual] ?? [];
  const derived = (name: string) => permissionFor(service, words, name);
  if (rules.naming.part !== undefined) return listed ?? permissionFor(service, words.slice(0, -1), 'update');
  // A kind lists its permissions where they can't be derived.
  const prefersDerived = preflightRulesOf(service).derivesPermissions === true || verb !== usual;
  return (prefersDerived ? derived(verb) : undefined) ?? listed ?? derived(usual);
}

function furtherNeeds(
  write: PlannedWrite,
  resource: Resource,
  requests: readonly ApiRequest[],
  places: Places,
): Need[] {
  const verb = usualVerb(write);
  const { resourceType } = write.declaration.action;
  const isSent = (field: RegExp) => requests.some(({ body }) => field.test(JSON.stringify(body ?? {})));
  return (preflightRulesOf(resourceType).alsoNeeded?.[resourceType] ?? [])
    .filter(({ on, ifSent }) => on.includes(verb) && (verb !== 'update' || ifSent === undefined || isSent(ifSent)))
    .map(({ permission, field = '' }) => {
      const name = relativeName(textAt(resource.fields, field));
      const named = places.of(`//${resource.collection.service}.googleapis.com/${name}`, write.desired[field]);
      return { permission, place: named.container === null ? places.around(write) : named };
    });
}

/** A binding needs one permission on the tag's value, and one of the tagged resource's own service on that resource. */
function tagBindingNeeds(write: PlannedWrite, { fields }: Resource, places: Places): readonly Need[] {
  const { desired, observation } = write;
  const verb = usualVerb(write);
  const tagged = policyResource(textAt(fields, 'parent'));
  const { service, name } = splitFullName(tagged) ?? { service: 'cloudresourcemanager', name: tagged };
  const words = service === 'cloudresourcemanager' ? ['hierarchyNodes'] : wordsOf(name);
  // A value that is known only by its namespaced name has no place that can be asked.
  const value = textAt(fields, 'tagValue') || textAt(observation?.actual ?? {}, 'tagValue');
  const valueName = `//cloudresourcemanager.googleapis.com/${value}`;
  return [
    {
      permission: permissionFor(service, words, `${verb}TagBinding`),
      place: places.of(tagged, desired['parent']),
    },
    {
      permission: `resourcemanager.tagValueBindings.${verb}`,
      place: places.of(valueName, desired['tagValue'] ?? desired['tagValueNamespacedName']),
    },
  ];
}

const ACCOUNT_FIELD = /(^|\.)serviceAccount(Email|s\.\d+\.email)?$/;
const OWN_ACCOUNT = /[\w-]+@([a-z][a-z\d-]+)\.iam\.gserviceaccount\.com$/;

function accountsUsed(
  write: PlannedWrite,
  resource: Resource,
  requests: readonly ApiRequest[],
  places: Places,
): Need[] {
  const { runsAsAccount, runsNewCode } = preflightRulesOf(resource.collection.service);
  if (write.change === 'delete' || runsAsAccount !== true) return [];
  const sent = requests.flatMap(({ body }) => accountsIn(objectOf(body)));
  const keepsAccount = sent.length === 0 && requests.some(({ path }) => runsNewCode?.test(path));
  const names = new Set(keepsAccount ? accountsKept(write, resource) : sent);
  return [...names].map((name) => ({ permission: 'iam.serviceAccounts.actAs', place: places.of(name) }));
}

/** The declared account, else a live one that no playbook declared. One that was declared before is being removed. */
function accountsKept({ observation }: PlannedWrite, { fields }: Resource): readonly string[] {
  const declared = accountsIn(fields);
  if (declared.length > 0 || observation === null) return declared;
  const { live = {}, applied = {} } = mergeBehind(observation).input;
  return accountsIn(applied).length > 0 ? [] : accountsIn(live);
}

function accountsIn(fields: ValueObject): readonly string[] {
  const names: string[] = [];
  mapLeaves(fields, (leaf, keys) => {
    const [email, project] = (ACCOUNT_FIELD.test(keys.join('.')) && OWN_ACCOUNT.exec(String(leaf))) || [];
    if (email !== undefined) names.push(`//iam.googleapis.com/projects/${project}/serviceAccounts/${email}`);
    return leaf;
  });
  return names;
}
