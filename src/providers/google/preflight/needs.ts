import { mapLeaves } from '../../../core/secret.ts';
import { objectOf, textAt } from '../../../core/value.ts';
import type { PlannedWrite } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import type { Resource } from '../generic/resource.ts';
import { splitFullName } from '../iam/requests.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiRequest } from '../transport/client.ts';
import { permissionFor, wordsOf } from './permission-names.ts';
import { existing, genericResource, isContainer, type Place, type Places } from './places.ts';
import { knownPermission } from './roles.ts';

/** A permission that a write needs. Undefined: infra does not know which one Google checks. */
export interface Need {
  readonly permission: string | undefined;
  readonly place: Place;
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
    const own = requests.map((request) => ({ permission: methodPermission(write, resource, request), place }));
    return [
      ...own,
      ...furtherNeeds(write, resource, place, places),
      ...accountsUsed(write, resource, requests, places),
    ];
  }
  const listed = kind.permissions[change === 'create' || change === 'delete' ? change : 'update'];
  const own = (listed.length === 0 ? [undefined] : listed).map((permission) => ({ permission, place }));
  if (kind.order.needsAccessTo === undefined || change === 'delete') return own;
  const account = places.of(kind.order.needsAccessTo(desired));
  return [...own, { permission: 'billing.resourceAssociations.create', place: account }];
}

/** The plan has read the policy, so only its write is in question. */
function policyPermission({ desired }: PlannedWrite, { created: [creator] }: Place): string | undefined {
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
  if (rules.part !== undefined) return listed ?? permissionFor(service, words.slice(0, -1), 'update');
  // A kind lists its permissions where they can't be derived. Compute's differ between a global and a regional resource.
  return (service === 'compute' || verb !== usual ? derived(verb) : undefined) ?? listed ?? derived(usual);
}

/** A second permission that a kind's create needs, in the place that the field names, or else in its own. */
const ALSO_NEEDED: Readonly<Record<string, { readonly permission: string; readonly field?: string }>> = {
  'compute.firewalls': { permission: 'compute.networks.updatePolicy', field: 'network' },
  'compute.routes': { permission: 'compute.networks.updatePolicy', field: 'network' },
  'compute.subnetworks': { permission: 'compute.networks.updatePolicy', field: 'network' },
  'dns.managedZones.rrsets': { permission: 'dns.changes.create' },
  'pubsub.subscriptions': { permission: 'pubsub.topics.attachSubscription', field: 'topic' },
};

function furtherNeeds(write: PlannedWrite, { fields, collection }: Resource, own: Place, places: Places): Need[] {
  const also = ALSO_NEEDED[write.declaration.action.resourceType];
  if (also === undefined || write.change !== 'create') return [];
  const { permission, field = '' } = also;
  const name = relativeName(textAt(fields, field));
  const named = places.of(`//${collection.service}.googleapis.com/${name}`, write.desired[field]);
  return [{ permission, place: named.container === null ? own : named }];
}

/** In these APIs, whoever names the account that a resource runs as must be allowed to act as it. */
const RUNS_AS = /^(cloudfunctions|cloudscheduler|composer|compute|container|eventarc|pubsub|run|workflows)$/;
const ACCOUNT_FIELD = /(^|\.)serviceAccount(Email|s\.\d+\.email)?$/;
const OWN_ACCOUNT = /[\w-]+@([a-z][a-z\d-]+)\.iam\.gserviceaccount\.com$/;

function accountsUsed(
  write: PlannedWrite,
  resource: Resource,
  requests: readonly ApiRequest[],
  places: Places,
): Need[] {
  if (write.change === 'delete' || !RUNS_AS.test(resource.collection.service)) return [];
  const names = new Set<string>();
  for (const { body } of requests)
    mapLeaves(objectOf(body), (leaf, keys) => {
      const [email, project] = (ACCOUNT_FIELD.test(keys.join('.')) && OWN_ACCOUNT.exec(String(leaf))) || [];
      if (email !== undefined) names.add(`//iam.googleapis.com/projects/${project}/serviceAccounts/${email}`);
      return leaf;
    });
  return [...names].map((name) => ({ permission: 'iam.serviceAccounts.actAs', place: places.of(name) }));
}
