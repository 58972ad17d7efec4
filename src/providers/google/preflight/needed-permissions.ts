import { ResolvedSecrets } from '../../../core/secrets/secret-sources.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import type { PlannedWrite } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { mergeBehind } from '../generic/merge/comparison.ts';
import type { Resource } from '../generic/model/resource.ts';
import { splitFullName } from '../iam/requests.ts';
import { containerService } from '../names.ts';
import { ACT_AS, accountsIn } from '../services/iam/acting-as.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiRequest } from '../transport/client.ts';
import { collectionsIn, permissionFor } from './permission-names.ts';
import { existing, genericResource, isContainer, type Need, type ResourceScope, type ScopeFinder } from './places.ts';
import { knownPermission } from './roles.ts';
import { PAYLOAD_ACCESS, preflightRulesOf } from './service-rules.ts';
import { useNeeds } from './use-needs.ts';

/**
 * The permissions for a write's requests, and for the secret payloads that it reads. The plan has made all other reads
 * already.
 */
export function needsOf(write: PlannedWrite, places: ScopeFinder): readonly Need[] {
  return [...requestNeeds(write, places), ...payloadNeeds(write, places)];
}

/** `apply` reads a payload back for each step that uses it, even one that it has just generated. */
function payloadNeeds({ declaration: { secrets }, desired, change }: PlannedWrite, places: ScopeFinder): Need[] {
  if (secrets === undefined || change === 'delete' || PAYLOAD_ACCESS === undefined) return [];
  const { service, permission } = PAYLOAD_ACCESS;
  const stored = new ResolvedSecrets(secrets, desired).versions.map((version) =>
    places.of(`//${service}.googleapis.com/${version.replace(/\/versions\/[^/]+$/, '')}`),
  );
  const planned = [...secrets.values()]
    .flatMap(({ refs }) => refs.filter(({ isPayload }) => isPayload))
    .flatMap(({ address }) => places.writeAt(address) ?? [])
    .filter(({ declaration }) => declaration.action.service === service);
  return [...stored, ...planned.map((version) => places.around(version))].map((place) => ({ permission, place }));
}

function requestNeeds(write: PlannedWrite, places: ScopeFinder): readonly Need[] {
  const { declaration, desired, change } = write;
  const kind = kindOf(declaration);
  const place = places.around(write);
  if (kind.policyEdit !== undefined) return [{ permission: policyPermission(write, place), place }];
  if (isContainer(write)) return kind.requests(write).flatMap((request) => containerNeeds(write, request, places));
  const resource = genericResource(write);
  if (resource !== null) {
    const ruled = ruledNeeds(write, resource, places);
    if (ruled !== undefined) return ruled;
    const requests = kind.requests(write);
    const own = requests.map((request): Need => {
      const other = otherMethodsOf(write).find(({ path }) => path.test(request.path));
      if (other === undefined) return { permission: methodPermission(write, resource, request), place };
      const name = relativeName(request.path.replace(/^.*?\/(?=projects\/)|\/\w+$/g, ''));
      return {
        permission: other.permission,
        place: places.of(`//${resource.collection.service}.googleapis.com/${name}`),
      };
    });
    return [
      ...own,
      ...furtherNeeds(write, resource, requests, places),
      ...accountsUsed(write, resource, requests, places),
      ...useNeeds(write, resource, requests, places),
    ];
  }
  const listed = kind.permissions[usualVerb(write)];
  const own = (listed.length === 0 ? [undefined] : listed).map((permission) => ({ permission, place }));
  if (kind.order.needsAccessTo === undefined || change === 'delete') return own;
  const account = places.of(kind.order.needsAccessTo(desired));
  return [...own, { permission: 'billing.resourceAssociations.create', place: account }];
}

export function otherMethodsOf({ declaration: { action } }: PlannedWrite) {
  return preflightRulesOf(action.resourceType).otherMethods?.[action.resourceType] ?? [];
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
    if (own !== undefined) return permissionFor(own.service, collectionsIn(own.pattern), 'setIamPolicy');
    return knownPermission(permission.replace(/\w+$/, 'setIamPolicy'));
  }
  const { service, name } = splitFullName(written) ?? { service: containerService(written), name: written };
  return permissionFor(service, collectionsIn(name), 'setIamPolicy');
}

function containerNeeds(write: PlannedWrite, request: ApiRequest, places: ScopeFinder): readonly Need[] {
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
  const words = collectionsIn(collection.pattern);
  const method = Object.keys(own).find((suffix) => request.path.endsWith(suffix));
  const hasCreate = !isSingleton || rules.create.setUp !== undefined;
  const isCreate = write.change === 'create' && hasCreate && method === undefined && request.method !== 'PATCH';
  const isUnbinding = rules.deletion.unbinds !== undefined && request.method === 'PATCH';
  const ofChange = write.change === 'delete' && !isUnbinding ? 'delete' : isCreate ? 'create' : 'update';
  // The update of a key creates and deletes keys.
  const usual = rules.secrets.issued === undefined || request.method === 'GET' ? ofChange : USUAL_VERBS[request.method];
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
  places: ScopeFinder,
): Need[] {
  const verb = usualVerb(write);
  const { resourceType } = write.declaration.action;
  const isSent = (field: RegExp) => requests.some(({ body }) => field.test(JSON.stringify(body ?? {})));
  return (preflightRulesOf(resourceType).alsoNeeded?.[resourceType] ?? [])
    .filter(({ on, ifSent }) => on.includes(verb) && (verb !== 'update' || ifSent === undefined || isSent(ifSent)))
    .filter(({ ifSwitched }) => ifSwitched === undefined || isSwitched(write, resource, ifSwitched))
    .map(({ permission, field = '' }) => {
      const name = relativeName(textAt(resource.fields, field));
      const named = places.of(`//${resource.collection.service}.googleapis.com/${name}`, write.desired[field]);
      return { permission, place: named.container === null ? places.around(write) : named };
    });
}

/** A value that is unknown until apply counts as on. */
function isSwitched({ observation }: PlannedWrite, { fields }: Resource, key: string): boolean {
  const { live = {}, applied = {} } = observation === null ? {} : mergeBehind(observation).input;
  const isDeclared = key in fields || key in objectOf(applied);
  return isDeclared && Boolean(fields[key]) !== Boolean(objectOf(live)[key]);
}

/** The needs by the service's own rule. Undefined if the service has none for this kind. */
function ruledNeeds(write: PlannedWrite, { fields }: Resource, places: ScopeFinder): readonly Need[] | undefined {
  const { resourceType } = write.declaration.action;
  const needs = preflightRulesOf(resourceType).ownNeeds?.[resourceType]?.({
    verb: usualVerb(write),
    desired: write.desired,
    fields,
    live: write.observation?.actual ?? {},
    permissionOn: (service, name, method) => permissionFor(service, collectionsIn(name), method),
  });
  return needs?.map(({ permission, on, declared }) => ({ permission, place: places.of(on, declared) }));
}

function accountsUsed(
  write: PlannedWrite,
  resource: Resource,
  requests: readonly ApiRequest[],
  places: ScopeFinder,
): Need[] {
  const { runsAsAccount, runsNewCode } = preflightRulesOf(resource.collection.service);
  if (write.change === 'delete' || runsAsAccount !== true) return [];
  const sent = requests.flatMap(({ body }) => accountsIn(objectOf(body)));
  const keepsAccount = sent.length === 0 && requests.some(({ path }) => runsNewCode?.test(path));
  const names = new Set(keepsAccount ? accountsKept(write, resource) : sent);
  return [...names].map((name) => ({ permission: ACT_AS, place: places.of(name) }));
}

/**
 * The service accounts that the resource runs as after the write: the declared one, else a live one that no playbook
 * declared. One that was declared before is being removed.
 */
function accountsKept({ observation }: PlannedWrite, { fields }: Resource): readonly string[] {
  const declared = accountsIn(fields);
  if (declared.length > 0 || observation === null) return declared;
  const { live = {}, applied = {} } = mergeBehind(observation).input;
  return accountsIn(applied).length > 0 ? [] : accountsIn(live);
}
