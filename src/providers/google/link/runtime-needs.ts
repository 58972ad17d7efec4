import { append } from '../../../core/graph.ts';
import type { Owned } from '../../../core/log/fold.ts';
import type { LiveState, NeedSort } from '../../../core/steps/catalogue.ts';
import type { CreationMark } from '../../../core/steps/creation-mark.ts';
import type { Access } from '../../../core/steps/member-access.ts';
import { textsIn } from '../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  lazily,
  listOf,
  objectOf,
  omit,
  textAt,
} from '../../../core/values/value.ts';
import type { LinkedStep } from '../definition/define-resource.ts';
import { DEFAULT_ACCOUNT } from '../definition/field-facts.ts';
import { splitFullName } from '../iam/requests.ts';
import { PROJECT_URN } from '../names.ts';
import { allowsIngress } from '../services/compute/network-access.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { relativeName } from '../tables/names.ts';
import { meantBy } from './name-index.ts';

// A running resource needs more than its fields name: the grants of its service account, the version of its secret,
// the database on its instance.

/** A resource as its fact has it, with the cloud's JSON if it was read. */
export interface Known extends LinkedStep, LiveState {
  readonly urn: string;
  readonly desired: JsonObject;
  readonly resourceId?: string | null;
  readonly creationMark?: CreationMark | undefined;
  readonly memory?: Owned['memory'];
}

/** Live fields that name the resource itself, or its users. */
const NOT_NEEDS = ['name', 'parent', 'selfLink', ...CONVENTIONS.flatMap(({ userFields = [] }) => userFields)];
const ADDRESS_FIELDS = ['address', ...CONVENTIONS.flatMap(({ addressFields = [] }) => addressFields), 'host', 'uri'];
export const IDENTITY_FIELD = /service_?account|identity/i;
export const ACCOUNT = /[\w.-]+@[\w.-]+\.gserviceaccount\.com/g;
const SERVICE_AGENT = /^service-|@(cloudservices|gcp-sa-[\w.-]+)\./;
const LOCATION = /^(projects|folders|organizations)\/[^/]+(\/global|\/(locations|regions|zones)\/[^/]+)?$/;
const IP_ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}\b/;
const ADDRESSES = [IP_ADDRESS, ...CONVENTIONS.flatMap(({ address }) => address ?? [])];
const ADDRESS = new RegExp(ADDRESSES.map(({ source }) => source).join('|'), 'g');

type FindNeeds = (user: Known) => readonly Known[];

/**
 * Indexes `candidates`, and returns the functions that find those which a resource needs in order to work. Except in a
 * destroy, a mere guess keeps no access of others. `all` has the resources of all stacks.
 */
export function needsIndex(
  candidates: readonly Known[],
  all: () => readonly Known[],
  isDestroy: boolean,
): Record<Exclude<NeedSort, 'upkeep' | 'ingress' | 'latest' | 'variable'>, FindNeeds> {
  const isGrant = ({ resource }: Known) => resource?.traits?.isGrant === true;
  const asAccounts = (view: Known, user: Known) => [
    ...accountsOf(view).map((email) => `as ${email}`),
    ...(runsAsDefault(user) ? [`as default of ${projectOf(user)}`] : []),
  ];
  const atAddresses = ({ live, desired }: Known) =>
    live === undefined ? [] : addressesIn(desired).map((one) => `at ${one}`);
  const ownAccounts = lazily(() => new Set(all().flatMap(emailOfAccount)));
  const guessable = (user: Known) =>
    isDestroy ? candidates : candidates.filter((one) => !admitsOnlyOthers(one, user, ownAccounts));
  // A destroy keeps a login as a part of its instance, whoever it is for.
  const isAccess = (one: Known) => isGrant(one) || (!isDestroy && accessOf(one) !== undefined);
  return {
    access: byKeys(
      candidates.filter((one) => isAccess(one) || one.resource?.traits?.membership),
      accessKeysOf,
      asAccounts,
    ),
    parts: byKeys(
      candidates.filter((one) => !isAccess(one)),
      partKeysOf,
      atAddresses,
    ),
    pinned: (user) => (pinsRevision(user) ? guessable(user).filter((one) => pinnedMayNeed(user, one)) : []),
    revision: (user) =>
      servesEarlierRevision(user) || pinsRevision(user)
        ? guessable(user).filter((one) => revisionMayNeed(user, one))
        : [],
  };
}

/** A user needs the candidates under the keys of `wantedBy`, and those inside the resources that it names. */
function byKeys(
  candidates: readonly Known[],
  keysOf: (candidate: Known) => readonly string[],
  wantedBy: (view: Known, user: Known) => readonly string[],
): FindNeeds {
  const index = new Map<string, Known[]>();
  for (const candidate of candidates) for (const key of keysOf(candidate)) append(index, key, candidate);
  return (user) => {
    if (index.size === 0 || user.resource?.order.stage !== 'resource') return [];
    const views = user.live === undefined ? [user] : [user, asLive(user)];
    return views.flatMap((view) => [
      ...wantedBy(view, user).flatMap((key) => index.get(key) ?? []),
      ...namesIn(view).flatMap((name) => meantBy(name, index.get(`in ${relativeName(name)}`))),
    ]);
  };
}

export function withoutUsers(live: JsonObject): JsonObject {
  return omit(live, NOT_NEEDS);
}

/** Whether Google is still carrying out a change that the resource's fields show already. */
export function isRollingOut(live: Json): boolean {
  const fields = objectOf(live);
  if (fields['reconciling'] === true || fields['state'] === 'DEPLOYING') return true;
  return CONVENTIONS.some((api) => api.isRollingOut?.(fields));
}

/** A grant, a membership or a login is found by the account that it is for. */
function accessKeysOf(candidate: Known): readonly string[] {
  const { resource, desired } = candidate;
  const joined = resource?.traits?.membership?.(desired).member;
  if (typeof joined === 'string') return [`as ${joined.toLowerCase()}`];
  const email = resource?.traits?.isGrant ? memberAccount(candidate) : (accessOf(candidate)?.member ?? null);
  if (email === null) return [];
  // The email has only the project's number, so the grant's own project stands in for the account's.
  if (DEFAULT_ACCOUNT.test(email)) return [`as ${email}`, `as default of ${projectOf(candidate)}`];
  const holder = splitFullName(textAt(desired, 'resource'))?.name;
  // A service agent acts for the resources that use the grant's resource: it reads their key, or joins their subnet.
  return [`as ${email}`, ...(holder !== undefined && SERVICE_AGENT.test(email) ? [`in ${holder}`] : [])];
}

/** A part is found by the resource that it is inside, or by its address. */
function partKeysOf({ resource, desired, urn, live }: Known): readonly string[] {
  const containers =
    resource?.containers(urn, desired).filter((name) => !LOCATION.test(name) && !name.startsWith(PROJECT_URN)) ?? [];
  const addresses = addressesIn(ADDRESS_FIELDS.map((key) => objectOf(live)[key] ?? null));
  return [...containers.map((name) => `in ${name}`), ...addresses.map((one) => `at ${one}`)];
}

function memberAccount({ desired }: Known): string | null {
  return /^serviceAccount:(.+)/.exec(textAt(desired, 'member'))?.[1]?.toLowerCase() ?? null;
}

/** The live fields in place of the recorded ones. They also have Google's defaults, such as the service account. */
export function asLive(user: Known): Known {
  return { ...user, desired: { ...user.desired, ...withoutUsers(objectOf(user.live)) } };
}

/** A resource needs the contents of what it names, but not its siblings inside its own `parent`. */
function namesIn({ resource, desired }: Known): readonly string[] {
  const parent = relativeName(textAt(desired, 'parent'));
  const { references, uses } = resource?.order ?? {};
  return [...(references?.(desired) ?? []), ...(uses?.(desired) ?? [])].filter((name) => relativeName(name) !== parent);
}

/** The accounts that a resource acts as. One that an access list names is not among them. */
function accountsOf({ desired }: Known): readonly string[] {
  return identitiesIn(desired).flatMap((text) => text.toLowerCase().match(ACCOUNT) ?? []);
}

/** A machine asks for Compute's default account by that word. A service or function gets it if it names no other. */
function runsAsDefault({ resource, desired, live = null }: Known): boolean {
  const named = [desired, live].flatMap(identitiesIn);
  return named.includes('default') || (resource?.order.revisions !== undefined && named.every((text) => text === ''));
}

function identitiesIn(value: Json): readonly string[] {
  if (!isJsonObject(value)) return listOf(value).flatMap(identitiesIn);
  return Object.entries(value).flatMap(([key, inner]) =>
    IDENTITY_FIELD.test(key) ? textsIn(inner) : identitiesIn(inner),
  );
}

function addressesIn(value: Json): readonly string[] {
  return JSON.stringify(value).match(ADDRESS) ?? [];
}

function servesEarlierRevision({ resource, live }: Known): boolean {
  const revisions = resource?.order.revisions;
  return live !== undefined && revisions !== undefined && (isRollingOut(live) || revisions.hasFailed(objectOf(live)));
}

function pinsRevision({ resource, desired, live, pinning }: Known): boolean {
  const rule = resource?.order.revisions?.pinning;
  if (rule === undefined) return false;
  if (pinning === undefined) return rule.pinsEarlier(desired, live, false);
  return rule.pinsEarlier(pinning.declared, live ?? desired, pinning.isOutdated);
}

const projectOf = ({ resource, desired }: Known) => resource?.order.project?.(desired);

function accessOf({ resource, desired }: Known): Access | undefined {
  return resource?.traits?.accessList === undefined ? resource?.traits?.accessIn?.(desired)[0] : undefined;
}

function emailOfAccount({ resourceId }: Known): readonly string[] {
  return /\/serviceAccounts\/([^/]+)$/.exec(resourceId ?? '')?.slice(1) ?? [];
}

/** Whether the candidate lets only others in than an earlier revision of `user`, which may run as any owned account. */
function admitsOnlyOthers(candidate: Known, user: Known, ownAccounts: () => ReadonlySet<string>): boolean {
  const access = accessOf(candidate);
  if (access === undefined) return allowsIngress(candidate.resource?.type ?? '', candidate.desired);
  const { member, sort } = access;
  if (sort !== 'account') return sort !== 'agent';
  const isDefault = DEFAULT_ACCOUNT.test(member) || member.startsWith(`${projectOf(user)}@appspot.`);
  const wasUsed = user.memory?.former_accounts?.some((account) => account.endsWith(member));
  return !(isDefault || wasUsed || mayActAs(asLive(user), member) || ownAccounts().has(member));
}

/** A revision can name anything in a variable. */
function pinnedMayNeed(user: Known, other: Known): boolean {
  const isInProject = projectOf(user) === projectOf(other);
  if (other.resource?.traits?.isGrant) {
    const email = memberAccount(other);
    return email !== null && (isInProject || mayActAs(user, email));
  }
  const shared = user.resource?.order.revisions?.pinning?.mayNameElsewhere;
  return isInProject || shared?.test(other.resource?.type ?? '') === true;
}

/** An earlier revision may have run as another account of the project. */
function mayActAs(user: Known, email: string): boolean {
  const isOfProject = email.endsWith(`@${projectOf(user)}.iam.gserviceaccount.com`);
  const isOfGoogle = user.resource?.order.revisions?.pinning?.googleAccounts.test(email) === true;
  return isOfProject || isOfGoogle || accountsOf(user).includes(email);
}

/**
 * Whether an earlier revision may need the candidate. Neither the fact nor the live fields have to show what that
 * revision names.
 */
function revisionMayNeed(user: Known, candidate: Known): boolean {
  if (projectOf(user) !== projectOf(candidate)) return false;
  const { resource } = candidate;
  if (resource?.traits?.isGrant) return memberAccount(candidate) !== null;
  return user.resource?.order.revisions?.mayName.test(resource?.type ?? '') === true;
}
