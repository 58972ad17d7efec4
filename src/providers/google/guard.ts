import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/resource.ts';
import type { GuardSpec } from '../../core/step.ts';
import { isJsonObject, isMap, type Json, textAt, type Value, type ValueObject } from '../../core/value.ts';
import { actionNamed, isResource } from './actions.ts';
import { nameSegments } from './define-resource.ts';
import { present } from './inputs.ts';
import { splitFullName } from './policy-requests.ts';
import type { Reads } from './reads.ts';

interface NamedPlace {
  /** The input that names it. */
  readonly key: string;
  /** `organizations/1`, `billingAccounts/X`. */
  readonly name: string;
}

const PINNABLE = '(?:organizations|billingAccounts)/[^/:\\s]+';

function placesIn(values: ValueObject, pattern: RegExp): readonly NamedPlace[] {
  return Object.entries(values).flatMap(([key, value]): readonly NamedPlace[] => {
    if (isMap(value)) return placesIn(value, pattern).map(({ name }) => ({ key, name }));
    return placeNames(value, pattern).map((name) => ({ key, name }));
  });
}

function placeNames(value: Value, pattern: RegExp): readonly string[] {
  return typeof value === 'string' ? [...new Set(value.match(pattern) ?? [])] : [];
}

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
  const { role = null, member = null } = desired;
  const named = [
    ...placesIn({ ...declaration.options, ...namedPlaces(declaration, desired) }, new RegExp(`^${PINNABLE}`, 'g')),
    // A custom role and a principal set can name an organisation, too.
    ...placesIn({ role, member }, new RegExp(PINNABLE, 'g')),
  ];
  return named.flatMap(({ key, name }): readonly InputProblem[] => {
    const [collection = ''] = name.split('/');
    const wanted = pinned[collection] ?? null;
    if (wanted === null || name === `${collection}/${wanted}`) return [];
    return [
      {
        path: [key],
        code: 'GUARD',
        detail: `The step refers to ${name}, but the guard pins ${collection}/${wanted}.`,
        hint: 'Correct the input or the guard.',
      },
    ];
  });
}

function namedPlaces({ action }: Declaration, desired: ValueObject): ValueObject {
  const kind = actionNamed(action.name)?.definition;
  return kind !== undefined && isResource(kind) ? present(kind.places(desired)) : desired;
}

const PLACE = /^(?:(?:folders|organizations)\/\d+|(?:projects|billingAccounts)\/[^/]+)(?=\/|$)/;
/** The outermost resource in the name of a generic kind. */
const ROOT = /^(?:locations\/global\/)?\w+(?:\/[^/]+)?/;
/** Where to read the roots that name their owner in a field. */
const ROOT_APIS: readonly (readonly [root: RegExp, service: string, prefix: string])[] = [
  [/^(tagKeys|tagValues|liens)\//, 'cloudresourcemanager', 'v3'],
  [/^accessPolicies\//, 'accesscontextmanager', 'v1'],
  [/^locations\/global\/(firewall|security)Policies\//, 'compute', 'compute/v1'],
  [/^b\//, 'storage', 'storage/v1'],
];

/** What the guard's live pass checks for a step: its places, the live parent, and the owners of its role and members. */
export function placesOf(declaration: Declaration, desired: ValueObject, actual: Json): readonly string[] {
  if (declaration.action.generic !== undefined)
    return Object.values(namedPlaces(declaration, desired)).flatMap((name) => ROOT.exec(String(name))?.[0] ?? []);
  const { role, member } = desired;
  const people = /\/\/cloudresourcemanager\.googleapis\.com\/(organizations\/\d+)/.exec(String(member))?.[1];
  const names = [
    role,
    people,
    isJsonObject(actual) ? actual['parent'] : null,
    ...Object.values(namedPlaces(declaration, desired)),
  ];
  const places = names.flatMap((name) => (typeof name === 'string' ? (PLACE.exec(name)?.[0] ?? []) : []));
  // A granted resource that another step declares may not exist yet. That step has its own check.
  const granted = declaration.needs.length === 0 ? splitFullName(textAt(desired, 'resource')) : null;
  return granted === null ? places : [...new Set([...places, ROOT.exec(granted.name)?.[0] ?? granted.name])];
}

const MAX_DEPTH = 24;
const ORGANIZATION = /^organizations\/\d+$/;

type Top =
  | { readonly kind: 'organization'; readonly name: string }
  | { readonly kind: 'none' }
  | { readonly kind: 'unknown'; readonly why: string };

/** Checks that each place is in the pinned organisation. A place that can't be verified is refused. */
export async function checkGuardLive(
  guard: GuardSpec,
  places: readonly string[],
  reads: Reads,
): Promise<readonly Diagnostic[]> {
  const { requireOrg, requireOrgDisplayName, requireBillingAccount } = guard;
  if (requireOrg === null && requireOrgDisplayName === null) return [];
  const account = requireBillingAccount === null ? null : `billingAccounts/${requireBillingAccount}`;
  const all = [...new Set([...(account === null ? [] : [account]), ...places])];
  const checks = [
    ...(requireOrg === null || requireOrgDisplayName === null
      ? []
      : [checkName(`organizations/${requireOrg}`, requireOrgDisplayName, reads)]),
    ...all.map((place) => checkPlace(place, guard, place === account, reads)),
  ];
  return onePerText((await Promise.all(checks)).filter((found): found is Diagnostic => found !== null));
}

function onePerText(found: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...new Map(found.map((item) => [item.detail, item])).values()];
}

function guardError(detail: string): Diagnostic {
  return diagnostic('GUARD', detail);
}

async function checkPlace(
  place: string,
  { requireOrg, requireOrgDisplayName }: GuardSpec,
  isPinned: boolean,
  reads: Reads,
): Promise<Diagnostic | null> {
  const pinned =
    requireOrg === null ? `an organisation called "${requireOrgDisplayName}"` : `organizations/${requireOrg}`;
  const top = await topOf(place, reads);
  if (top.kind === 'unknown') return guardError(`${place} can't be verified as part of ${pinned}: ${top.why}`);
  // The pinned billing account need not belong to an organisation.
  if (top.kind === 'none')
    return isPinned ? null : guardError(`${place} belongs to no organisation, but the guard pins ${pinned}.`);
  if (requireOrg === null) return checkName(top.name, requireOrgDisplayName ?? '', reads);
  return top.name === pinned ? null : guardError(`${place} belongs to ${top.name}, but the guard pins ${pinned}.`);
}

async function checkName(organization: string, wanted: string, reads: Reads): Promise<Diagnostic | null> {
  const answer = await reads.organization(organization);
  if (answer.kind === 'failed')
    return guardError(`The name of ${organization} can't be verified: ${answer.why.detail}`);
  const name = textAt(answer.value, 'displayName');
  return name === wanted ? null : guardError(`${organization} is called "${name}", but the guard pins "${wanted}".`);
}

/** Walks up to the organisation. A sub-account belongs where its master account does. */
async function topOf(place: string, reads: Reads): Promise<Top> {
  let name = place;
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    if (name === '') return { kind: 'none' };
    if (ORGANIZATION.test(name)) return { kind: 'organization', name };
    const answer = await readOf(name, reads);
    if (answer === null) return { kind: 'unknown', why: `its ancestor ${name} is of an unknown kind.` };
    if (answer.kind === 'failed') return { kind: 'unknown', why: answer.why.detail };
    name = name.startsWith('b/')
      ? `projects/${answer.value['projectNumber']}`
      : textAt(answer.value, 'parent') || textAt(answer.value, 'masterBillingAccount');
  }
  return { kind: 'unknown', why: 'it is nested too deep, or in itself.' };
}

function readOf(name: string, reads: Reads): ReturnType<Reads['folder']> | null {
  if (name.startsWith('folders/')) return reads.folder(name);
  if (name.startsWith('projects/')) return reads.project(name.slice('projects/'.length));
  if (name.startsWith('billingAccounts/')) return reads.billingAccount(name);
  const [, service, prefix] = ROOT_APIS.find(([root]) => root.test(name)) ?? [];
  if (service === undefined) return null;
  return reads.get({ service: `${service}.googleapis.com`, method: 'GET', path: `${prefix}/${nameSegments(name)}` });
}
