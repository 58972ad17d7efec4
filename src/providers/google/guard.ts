import { type Hint, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, onePerDetail, withLead } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import type { GuardSpec } from '../../core/steps/step.ts';
import {
  displayObject,
  isMap,
  type Json,
  objectOf,
  textAt,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { actionNamed, RULE_BOOK } from './actions.ts';
import type { ResourceDefinition } from './definition/define-resource.ts';
import { organizationOfMember } from './iam/members.ts';
import { splitFullName } from './iam/requests.ts';
import { nameSegments } from './names.ts';
import { mapAnswer, type Reads } from './read-kit/cached-reads.ts';

const PINNABLE = /(?:organizations|billingAccounts)\/[^/:\s]+/g;
const PINNABLE_START = new RegExp(`^${PINNABLE.source}`, 'g');

/** Refuses any mention of an organisation or billing account other than the pinned one. */
export function checkGuardOffline(
  guard: GuardSpec,
  declaration: Declaration,
  desired: ValueObject,
): readonly InputProblem[] {
  const pinned: Readonly<Record<string, string | null>> = {
    organizations: guard.requireOrg,
    billingAccounts: guard.requireBillingAccount,
  };
  const check = (values: NamedPlaces, pattern: RegExp) =>
    Object.keys(values).flatMap((key) =>
      matchesIn(values[key], pattern).flatMap((name): readonly InputProblem[] => {
        const [collection = '', id] = name.split('/');
        if (pinned[collection] == null || pinned[collection] === id) return [];
        const detail = `The step refers to ${name}, but the guard pins ${collection}/${pinned[collection]}.`;
        return [{ path: [key], code: 'GUARD', detail, hint: 'Correct the input or the guard.' }];
      }),
    );
  const places = { ...declaration.options, ...namedPlaces(declaration, desired) };
  // A custom role and a principal set can name an organisation, too.
  return [...check(places, PINNABLE_START), ...check(grantedIn(declaration, desired), PINNABLE)];
}

/**
 * An authoritative step exists to remove undeclared members, so the guard does not check which organisation they are
 * from.
 */
function grantedIn({ isByAuthority }: Declaration, { role, member }: ValueObject): NamedPlaces {
  return isByAuthority ? {} : { role, member };
}

function matchesIn(value: Value | undefined, pattern: RegExp): readonly string[] {
  if (isMap(value)) return Object.values(value).flatMap((item) => matchesIn(item, pattern));
  return typeof value === 'string' ? [...new Set(value.match(pattern))] : [];
}

type NamedPlaces = ReturnType<ResourceDefinition['places']>;

function namedPlaces({ action }: Declaration, desired: ValueObject): NamedPlaces {
  return actionNamed(action.name)?.resource?.places(desired) ?? desired;
}

const PLACE = /^(?:(?:folders|organizations)\/\d+|(?:projects|billingAccounts)\/[^/]+)(?=\/|$)/;
/** The outermost resource in the name of a generic kind. */
const ROOT = /^(?:locations\/global\/)?\w+(?:\/[^/]+)?/;

/** The places that the live pass checks for a step: its own, the live parent, and the owners of its role and members. */
export function placesOf(declaration: Declaration, desired: ValueObject, actual: Json): readonly string[] {
  const named = Object.values(namedPlaces(declaration, desired));
  if (declaration.action.generic !== undefined) return named.flatMap((name) => ROOT.exec(String(name))?.[0] ?? []);
  const { role, member } = grantedIn(declaration, desired);
  const names = [role, organizationOfMember(String(member)), objectOf(actual)['parent'], ...named];
  const places = names.flatMap((name) => (typeof name === 'string' ? (PLACE.exec(name)?.[0] ?? []) : []));
  const granted = splitFullName(textAt(desired, 'resource'));
  return granted === null ? places : [...new Set([...places, ROOT.exec(granted.name)?.[0] ?? granted.name])];
}

/**
 * The place that a step creates. The guard checks its parent instead. So this is null if the step shows no parent, or
 * the create would not be checked at all.
 */
export function createdPlace(declaration: Declaration, desired: ValueObject): string | null {
  const kind = actionNamed(declaration.action.name)?.resource;
  if (declaration.action.generic === undefined)
    return kind?.traits?.isContainer && 'parent' in desired
      ? (kind.policyOf?.(displayObject(desired), null) ?? null)
      : null;
  const [name, places] = [kind?.order.name?.(desired) ?? null, namedPlaces(declaration, desired)];
  return 'parent' in places || places['name'] !== name ? name : null;
}

const MAX_DEPTH = 24;

/** Checks that each place is in the pinned organisation. A failed read gives a warning, and any other problem an error. */
export async function checkGuardLive(
  guard: GuardSpec,
  places: readonly string[],
  reads: Reads,
): Promise<readonly Diagnostic[]> {
  const { requireOrg, requireOrgDisplayName, requireBillingAccount } = guard;
  if (requireOrg === null && requireOrgDisplayName === null) return [];
  const hasBoth = requireOrg !== null && requireOrgDisplayName !== null;
  const accounts = requireBillingAccount === null ? [] : [`billingAccounts/${requireBillingAccount}`];
  const problems = await Promise.all([
    hasBoth ? nameProblem(`organizations/${requireOrg}`, requireOrgDisplayName, reads) : null,
    ...[...new Set([...accounts, ...places])].map((place) => placeProblem(place, guard, reads)),
  ]);
  return onePerDetail(problems.filter((found) => found !== null));
}

const outside = (detail: string) => diagnostic('GUARD', detail);
const unread = (detail: Hint) => diagnostic('GUARD', detail, { severity: 'warning' });

async function placeProblem(place: string, guard: GuardSpec, reads: Reads): Promise<Diagnostic | null> {
  const { requireOrg, requireOrgDisplayName: name, requireBillingAccount: account } = guard;
  const pinned = requireOrg === null ? `an organisation called "${name}"` : `organizations/${requireOrg}`;
  const top = await organizationOf(place, guard, reads);
  if (typeof top !== 'string') return withLead(`${place} can't be verified as part of ${pinned}:`, top);
  // The pinned billing account need not belong to an organisation.
  if (top === '' && account !== null && place === `billingAccounts/${account}`) return null;
  if (top !== '' && requireOrg === null) return nameProblem(top, name ?? '', reads);
  return top === pinned
    ? null
    : outside(`${place} belongs to ${top || 'no organisation'}, but the guard pins ${pinned}.`);
}

async function nameProblem(organization: string, wanted: string, reads: Reads): Promise<Diagnostic | null> {
  const answer = await reads.organization(organization);
  if (answer.kind === 'failed')
    return unread(sentence`The name of ${organization} can't be verified: ${answer.why.detail}`);
  const name = textAt(answer.value, 'displayName');
  if (name === wanted) return null;
  return {
    ...outside(`${organization} is called "${name}", but the guard pins "${wanted}".`),
    cause: 'organization_name',
  };
}

/** The name of a deny policy starts with its container, URL-encoded. */
const ATTACHED = /^policies\/cloudresourcemanager\.googleapis\.com%2F(organizations|folders|projects)%2F/i;

export async function ancestryOf(place: string, guard: GuardSpec, reads: Reads): Promise<readonly string[]> {
  const ancestry: string[] = [];
  await organizationOf(place, guard, reads, ancestry);
  return ancestry;
}

/**
 * The organisation, '' if there is none, or why it is not known. A sub-account belongs where its master does. The name
 * of each resource on the way is added to `ancestry`.
 */
async function organizationOf(
  place: string,
  guard: GuardSpec,
  reads: Reads,
  ancestry: string[] = [],
): Promise<string | Diagnostic> {
  let name = place.replace(ATTACHED, '$1/');
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    if (name === '' || /^organizations\/\d+$/.test(name)) return name;
    if (name.startsWith('customers/')) return organizationOfCustomer(name.slice('customers/'.length), guard, reads);
    const answer = await readOf(name, reads);
    if (answer === null) return outside(`its ancestor ${name} is of an unknown kind.`);
    if (answer.kind === 'failed') return unread(answer.why.detail);
    ancestry.push(textAt(answer.value, 'name'));
    name = name.startsWith('b/')
      ? `projects/${answer.value['projectNumber']}`
      : textAt(answer.value, 'parent') || textAt(answer.value, 'masterBillingAccount');
  }
  return outside('it is nested too deep, or in itself.');
}

/**
 * Groups belong to a Cloud Identity customer. An organisation names its customer, but a customer does not name its
 * organisation.
 */
async function organizationOfCustomer(
  id: string,
  { requireOrg }: GuardSpec,
  reads: Reads,
): Promise<string | Diagnostic> {
  const search = { service: 'crm', method: 'GET', path: 'organizations:search' } as const;
  const answer =
    requireOrg === null
      ? await reads.list(search, 'organizations')
      : mapAnswer(await reads.organization(`organizations/${requireOrg}`), (pinned) => [pinned]);
  if (answer.kind === 'failed') return unread(answer.why.detail);
  const owner = answer.value.find((organization) => textAt(organization, 'directoryCustomerId') === id);
  return owner === undefined ? outside(`${id} is not the customer id of that organisation.`) : textAt(owner, 'name');
}

function readOf(name: string, reads: Reads): ReturnType<Reads['folder']> | null {
  if (name.startsWith('folders/') || name.startsWith('projects/')) return reads.container(name);
  if (name.startsWith('billingAccounts/')) return reads.billingAccount(name);
  const { name: service, roots } = RULE_BOOK.services.find((one) => one.roots?.names.test(name)) ?? {};
  if (roots === undefined) return null;
  return reads.get({
    service: `${service}.googleapis.com`,
    method: 'GET',
    path: `${roots.version}/${nameSegments(name)}`,
  });
}
