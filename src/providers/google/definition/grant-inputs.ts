import type { Expansion } from '../../../core/steps/action-spec.ts';
import { AUTHORITATIVE, isAuthoritative } from '../../../core/steps/authoritative-grants.ts';
import {
  display,
  isMap,
  isUnknown,
  jsonEquals,
  textAt,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { asStatic, choiceField, formatProblem, type LinkProblem, objectField, problem } from '../../kit/inputs.ts';
import {
  hasMemberWildcard,
  memberProblem,
  normalizeMember,
  type PolicyLimits,
  PUBLIC_MEMBERS,
  removableMemberProblem,
} from '../iam/members.ts';
import type { ListInputs } from './define-resource.ts';
import { asOption, type BadList, badList, checkNames, elementKey, identityField, refuseWildcards } from './inputs.ts';

// The role, member and condition of a grant, which are the same on every kind of resource.

const ROLE = /^(?:projects\/[a-z0-9.:-]+\/|organizations\/[0-9]+\/)?roles\/[\w.]+$/;
const BASIC_ROLES = ['roles/owner', 'roles/editor', 'roles/viewer'];

const roleField = identityField('role', {
  format: (role) => {
    const detail = `"${role}" is not a role; expected roles/<name>, projects/<id>/roles/<name> or organizations/<number>/roles/<name>.`;
    // `_withcond_` marks a role in a policy that was read without its conditions. No real role has it.
    return ROLE.test(role) && !role.includes('_withcond_') ? null : { detail };
  },
});
const memberField = identityField('member', { isStatic: false, normalize: (member) => member.trim() });
export const CONDITION_FIELDS = [
  identityField('title'),
  identityField('description', { required: false }),
  identityField('expression'),
];
const conditionField = asStatic(objectField('condition', CONDITION_FIELDS));

export const GRANT_INPUT = [roleField, memberField, conditionField];
/** The `authoritative` input, which only an ensure action takes. */
export const AUTHORITY_INPUT = asOption(choiceField(AUTHORITATIVE, ['roles', 'policy'], { isStatic: true }));

/** A member that comes from another step's result is checked later, in `link/members-from-results.ts`. */
export function grantProblems(values: ValueObject, limits: PolicyLimits): readonly LinkProblem[] {
  const member = textAt(values, 'member');
  const ofMember = member === '' ? null : memberProblem(member, limits);
  const ofCondition = isMap(values['condition']) ? conditionProblems(textAt(values, 'role'), member, limits) : [];
  return ofMember === null ? ofCondition : [formatProblem(['member'], ofMember), ...ofCondition];
}

function conditionProblems(role: string, member: string, { conditionWarning }: PolicyLimits): readonly LinkProblem[] {
  const path = ['condition'];
  if (BASIC_ROLES.includes(role)) return [problem(path, `The basic role ${role} can't be granted under a condition.`)];
  if (PUBLIC_MEMBERS.includes(member)) return [problem(path, `${member} can't be granted a role under a condition.`)];
  return conditionWarning === undefined ? [] : [formatProblem(path, { detail: conditionWarning, isDoubt: true })];
}

export function removalProblems(values: ValueObject): readonly LinkProblem[] {
  const member = textAt(values, 'member');
  const names = ['role', 'resource', 'organization', 'folder', 'project_id', 'billing_account'];
  if (hasMemberWildcard(member)) return refuseWildcards([...names, 'member'])(values);
  const wrong = member === '' ? null : removableMemberProblem(member);
  return [...refuseWildcards(names)(values), ...(wrong === null ? [] : [formatProblem(['member'], wrong)])];
}

export const GRANT_LISTS: ListInputs = {
  keys: ['role', 'roles', 'member', 'members'],
  description:
    '`role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants).',
  split: splitGrants,
};

/** Keeps the product of two long lists from filling the memory before the playbook's own limit is checked. */
const MAX_GRANTS = 250_000;

/** A grant's role input or member input, under the alias that the step uses. */
interface Side {
  readonly name: 'role' | 'member';
  readonly key: string;
  readonly value: Value;
}

type Pair = readonly [role: Value, member: Value];

function splitGrants(input: ValueObject): Expansion | null {
  const [role, member] = [sideOf(input, 'role'), sideOf(input, 'member')];
  for (const { name, key, value } of [role, member]) {
    if (key === name || jsonEquals(display(input[name] ?? value), display(value))) continue;
    const detail = `"${name}" and "${key}" are two names of one input and differ.`;
    return badList([key], detail, 'Keep one of them.', 'INPUT_CONFLICT');
  }
  const map = [role, member].find(({ value }) => isMap(value));
  const grants = map === undefined ? combinations(role, member) : grantsOfMap(map, map === role ? member : role);
  if ('problem' in grants) return grants;
  const hasBracket = [role, member].map(({ value }) => map !== undefined || Array.isArray(value));
  if (!hasBracket.includes(true) && !('roles' in input) && !('members' in input)) return null;
  const { roles: _roles, members: _members, ...rest } = input;
  const parts = new Map<string, { keys: readonly string[]; input: ValueObject }>();
  for (const grant of grants) {
    const names = [elementKey(grant[0]), elementKey(grant[1])] as const;
    const identityOf = (name: string) => `${names[0]} ${normalizeMember(name)}`;
    // Two uses of a module may have the same expression with different values.
    const first = parts.get(identityOf(names[1]))?.input['member'];
    const isNamesake = isUnknown(first) && display(first) !== display(grant[1]);
    const name = isNamesake ? String(display(grant[1])) : names[1];
    const [identity, keys] = [identityOf(name), [names[0], name].filter((_, index) => hasBracket[index])];
    parts.getOrInsert(identity, { keys, input: { ...rest, role: grant[0], member: grant[1] } });
  }
  const empty = isAuthoritative({ input }) ? emptyParts(role, member, rest, parts.size) : [];
  return { parts: [...parts.values(), ...empty], writtenAs: { role: (map ?? role).key, member: (map ?? member).key } };
}

/**
 * In an authoritative step, an empty list means "remove everybody". So each role without members, or an empty policy,
 * gets a step.
 */
function emptyParts(role: Side, member: Side, input: ValueObject, grants: number) {
  const { role: _role, ...rest } = input;
  const nobody = { ...rest, member: [] };
  const isEmpty = (value: Value) => Array.isArray(value) && value.length === 0;
  const listed = isEmpty(member.value) ? [role.value ?? []].flat() : [];
  const roles = isMap(member.value)
    ? Object.keys(member.value).filter((key) => isEmpty((member.value as ValueObject)[key] ?? null))
    : listed;
  const hasBracket = isMap(member.value) || Array.isArray(role.value);
  const parts = [...new Map(roles.map((one) => [elementKey(one), one]))].map(([key, one]) => ({
    keys: hasBracket ? [key] : [],
    input: { ...nobody, role: one },
  }));
  return grants + parts.length === 0 && input[AUTHORITATIVE] !== 'roles' ? [{ keys: [], input: nobody }] : parts;
}

/** Whether the input is that of a step from `emptyParts`. */
export function hasNoMember(input: ValueObject): boolean {
  return isAuthoritative({ input }) && Array.isArray(input['member']) && input['member'].length === 0;
}

function sideOf(input: ValueObject, name: Side['name']): Side {
  const key = (input[`${name}s`] ?? null) === null ? name : `${name}s`;
  return { name, key, value: input[key] ?? null };
}

/** Pairs every role with every member. */
function combinations(role: Side, member: Side): readonly Pair[] | BadList {
  for (const { key, value } of [role, member]) {
    const refusal = Array.isArray(value) ? checkNames(value, [key]) : null;
    if (refusal !== null) return refusal;
  }
  const [roles, members] = [[role.value].flat(), [member.value].flat()];
  if (roles.length * members.length > MAX_GRANTS)
    return badList([member.key], `The step has more than ${MAX_GRANTS} grants.`, 'Grant the roles to a group.');
  return roles.flatMap((one) => members.map((other): Pair => [one, other]));
}

/** `roles: { <member>: [<role>] }` or `members: { <role>: [<member>] }`. */
function grantsOfMap(map: Side, other: Side): readonly Pair[] | BadList {
  if (other.value !== null) {
    const detail = `The map in "${map.key}" gives both roles and members, so "${other.key}" can't be used beside it.`;
    return badList([other.key], detail, `Remove "${other.key}", or make "${map.key}" a list.`, 'INPUT_CONFLICT');
  }
  const grants: Pair[] = [];
  for (const [key, leaves] of Object.entries(map.value as ValueObject)) {
    const path = [map.key, key];
    if (LOOKS_LIKE[map.name].test(key)) {
      const detail = `The keys of "${map.key}" must be ${other.name}s, but ${JSON.stringify(key)} is a ${map.name}.`;
      return badList(path, detail, `Write "${other.name}s" in place of "${map.key}".`);
    }
    const hint = `Turn the map round, under "${other.name}s".`;
    if (key.includes('{{')) return badList(path, 'Templates in the keys of a map are not rendered.', hint);
    const refusal = checkNames(leaves, path);
    if (refusal !== null) return refusal;
    for (const leaf of [leaves].flat()) grants.push(map.name === 'role' ? [leaf, key] : [key, leaf]);
  }
  return grants;
}

const LOOKS_LIKE = {
  role: /^(?:(?:projects|organizations)\/[^/]+\/)?roles\//,
  member: /^(?:[a-zA-Z]+:|all(?:Authenticated)?Users$)/,
};
