// By kind: whether other resources can use an unmanaged one, and which family it is in.
import { type JsonObject, lazily, objectOf, textAt } from '../../../core/values/value.ts';
import { USED_KINDS_BESIDE_SEARCH } from './cloudasset/cloudasset.ts';
import { references } from './references.ts';

/** An image family passes over its deprecated images. */
export function familyNameOf(kind: string, live: JsonObject): string | undefined {
  const family = kind === 'compute.images' ? textAt(live, 'family') : '';
  const state = textAt(objectOf(live['deprecated']), 'state') || 'ACTIVE';
  return family !== '' && state === 'ACTIVE' ? `family/${family}` : undefined;
}

/** A few fields can name these kinds, but their users are people and programs. */
const ENTRY_POINTS = /^compute\.(instances|forwardingRules)$|\.(clusters|nodePools|services|functions|environments)$/;

const referredKinds = lazily(
  () => new Set(Object.values(references.byKind).flatMap((rows) => Object.values(rows()).flatMap(({ to }) => to))),
);

export function isUsedByResources(kind: string, holdsData: boolean): boolean {
  return (holdsData || referredKinds().has(kind)) && !ENTRY_POINTS.test(kind);
}

const PARTS_OF_BALANCERS =
  /^compute\.(backend(Services|Buckets)|urlMaps|target(\w+Proxies|Pools|Instances)|(h|https?H)ealthChecks|ssl(Certificates|Policies)|networkEndpointGroups)$/;

/** Only other resources can use these. A program can use any other kind, and no list shows that. */
export function cloudKnowsUsers(kind: string): boolean {
  return /^compute\.(disks|addresses|networks|subnetworks)$/.test(kind) || PARTS_OF_BALANCERS.test(kind);
}

/** Programs take these by their bare ids, and their clients add the project. */
export const NAMED_IN_VARIABLES = [
  'bigquery.datasets',
  'cloudtasks.queues',
  'pubsub.subscriptions',
  'pubsub.topics',
  'secretmanager.secrets',
];

/** Matches `SERVICE/NAME` of the resources that use nothing, whoever has made them. */
export const USES_NOTHING = /^serviceusage\/|\/(versions|cryptoKeyVersions)\/[^/]+$/;

/** A list of tables lacks the query of a view, and the sources of an external table. */
export function isListedInPart(kind: string, item: JsonObject): boolean {
  return kind === 'bigquery.datasets.tables' && item['type'] !== 'TABLE';
}

/** No search finds these users, and each parent has a list of its own. So only a finding of a `used` kind asks for them. */
export const USERS_BY_PARENT = [
  { kind: 'storage.buckets.notificationConfigs', parent: 'storage.buckets', used: ['pubsub.topics'] },
];

/** Undefined if such a resource may use anything. */
export function kindsUsedBy(kind: string): readonly string[] | undefined {
  return USED_KINDS_BESIDE_SEARCH[kind];
}

/** Nobody grants on the left-out machines and rules of a manager, and a dataset may have thousands of tables. */
export const COMES_IN_BULK = /^compute\.|^bigquery\.datasets\.tables$/;

export const ACCOUNT_KIND = 'iam.serviceAccounts';
export const POOL_KIND = 'iam.workloadIdentityPools';

/** A live grant uses these, wherever it is. */
export const USED_BY_GRANTS = ['iam.roles', POOL_KIND, `${POOL_KIND}.providers`];

const IS_PROGRAM = /^serviceAccount:|^principal(Set)?:\/\/iam\.googleapis\.com\//;
const IS_FEDERATED = /^principal(Set)?:\/\/iam\.googleapis\.com\/|^serviceAccount:[^@]+\.id\.goog\[/;
/** A custom role may have any permission. */
const ACTS_AS =
  /^roles\/(owner|editor|iam\.(workloadIdentityUser|serviceAccount(User|(OpenId)?TokenCreator)))$|^(projects|organizations)\//;

export const isProgram = (member: string) => IS_PROGRAM.test(member);

/** An identity of a pool, or a Kubernetes account. */
export const isFederated = (member: string) => IS_FEDERATED.test(member);

/** Whether this grant on a service account, or on its project, lets a federated identity or an account act as it. */
export function letsProgramActAs({ role, member }: { readonly role: string; readonly member: string }): boolean {
  return isProgram(member) && ACTS_AS.test(role);
}
