import type { Expansion, InputProblem } from '../../core/resource.ts';
import { display, isMap, isUnknown, jsonEquals, type Value, type ValueObject } from '../../core/value.ts';
import { normalizeMember } from './members.ts';

/** Inputs that take a list or a map, and make one step of each element. */
export interface ListInputs {
  readonly keys: readonly string[];
  /** A sentence for docs/actions.md. */
  readonly description: string;
  /** Null: the input is one step as it stands. */
  split(input: ValueObject): Expansion | null;
}

export const SERVICE_LISTS: ListInputs = {
  keys: ['services'],
  description: '`services` takes a list in place of `service_name` and makes one step of each element.',
  split: ({ services, ...rest }) => {
    if (services === undefined) return null;
    const single = ['service_name', 'service'].find((key) => key in rest);
    if (single !== undefined)
      return refuse(['services'], `"services" can't be used together with "${single}".`, 'Keep one of them.');
    const list = isMap(services) && Object.keys(services).length === 0 ? [] : services;
    if (!isList(list))
      return refuse(
        ['services'],
        '"services" must be a list that is known before anything runs.',
        'services: [dns.googleapis.com]',
      );
    const parts = new Map(
      list.map((name) => [keyOf(name), { keys: [keyOf(name)], input: { ...rest, service_name: name } }]),
    );
    return checkTexts(list, ['services']) ?? { parts: [...parts.values()], writtenAs: { service_name: 'services' } };
  },
};

export const GRANT_LISTS: ListInputs = {
  keys: ['role', 'roles', 'member', 'members'],
  description:
    '`role` (or `roles`) and `member` (or `members`) each take a text, a list or a map, and make one step of each grant: see [grants](playbook.md#grants).',
  split: splitGrants,
};

/** Keeps the product of two long lists from filling the memory before the playbook's own limit is checked. */
const MAX_GRANTS = 250_000;

/** One of the two inputs of a grant, under the spelling that the step uses. */
interface Side {
  readonly name: 'role' | 'member';
  readonly key: string;
  readonly value: Value;
}

type Grant = readonly [role: Value, member: Value];

function splitGrants(input: ValueObject): Expansion | null {
  const [role, member] = [sideOf(input, 'role'), sideOf(input, 'member')];
  const twice = [role, member].find(
    ({ name, key, value }) => key !== name && !jsonEquals(display(input[name] ?? value), display(value)),
  );
  if (twice !== undefined) {
    const detail = `"${twice.name}" and "${twice.key}" are two spellings of one input and differ.`;
    return refuse([twice.key], detail, 'Keep one of them.', 'INPUT_CONFLICT');
  }
  const map = [role, member].find(({ value }) => isMap(value));
  const grants = map === undefined ? combinations(role, member) : grantsOfMap(map, map === role ? member : role);
  if ('problem' in grants) return grants;
  const hasBracket = [role, member].map(({ value }) => map !== undefined || isList(value));
  if (!hasBracket.includes(true) && !('roles' in input) && !('members' in input)) return null;
  const { roles: _roles, members: _members, ...rest } = input;
  const parts = new Map<string, { keys: readonly string[]; input: ValueObject }>();
  for (const grant of grants) {
    const identity = `${keyOf(grant[0])} ${normalizeMember(keyOf(grant[1]))}`;
    const keys = grant.filter((_, index) => hasBracket[index]).map(keyOf);
    if (!parts.has(identity)) parts.set(identity, { keys, input: { ...rest, role: grant[0], member: grant[1] } });
  }
  return { parts: [...parts.values()], writtenAs: { role: (map ?? role).key, member: (map ?? member).key } };
}

function sideOf(input: ValueObject, name: Side['name']): Side {
  const key = (input[`${name}s`] ?? null) === null ? name : `${name}s`;
  return { name, key, value: input[key] ?? null };
}

/** Every role for every member. */
function combinations(role: Side, member: Side): readonly Grant[] | Refusal {
  for (const { key, value } of [role, member]) {
    const refusal = isList(value) ? checkTexts(value, [key]) : null;
    if (refusal !== null) return refusal;
  }
  const [roles, members] = [asList(role.value), asList(member.value)];
  if (roles.length * members.length > MAX_GRANTS)
    return refuse([member.key], `The step has more than ${MAX_GRANTS} grants.`, 'Grant the roles to a group.');
  return roles.flatMap((one) => members.map((other): Grant => [one, other]));
}

/** `roles: { <member>: [<role>] }` or `members: { <role>: [<member>] }`. */
function grantsOfMap(map: Side, other: Side): readonly Grant[] | Refusal {
  if (other.value !== null) {
    const detail = `The map in "${map.key}" gives both roles and members, so "${other.key}" can't be used beside it.`;
    return refuse([other.key], detail, `Remove "${other.key}", or make "${map.key}" a list.`, 'INPUT_CONFLICT');
  }
  const grants: Grant[] = [];
  for (const [key, leaves] of Object.entries(map.value as ValueObject)) {
    const path = [map.key, key];
    if (LOOKS_LIKE[map.name].test(key)) {
      const detail = `The keys of "${map.key}" must be ${other.name}s, but ${JSON.stringify(key)} is a ${map.name}.`;
      return refuse(path, detail, `Write "${other.name}s" in place of "${map.key}".`);
    }
    if (key.includes('{{'))
      return refuse(
        path,
        'Templates in the keys of a map are not rendered.',
        `Turn the map round, under "${other.name}s".`,
      );
    const refusal = checkTexts(leaves, path);
    if (refusal !== null) return refusal;
    for (const leaf of asList(leaves)) grants.push(map.name === 'role' ? [leaf, key] : [key, leaf]);
  }
  return grants;
}

const LOOKS_LIKE = {
  role: /^(?:(?:projects|organizations)\/[^/]+\/)?roles\//,
  member: /^(?:[a-zA-Z]+:|all(?:Authenticated)?Users$)/,
};

type Refusal = { readonly problem: InputProblem };

function refuse(
  path: InputProblem['path'],
  detail: string,
  hint: string,
  code: InputProblem['code'] = 'INVALID_VALUE',
): Refusal {
  return { problem: { path, code, detail, hint } };
}

function checkTexts(value: Value, path: readonly string[]): Refusal | null {
  const index = asList(value).findIndex((item) => item === '' || (typeof item === 'object' && !isUnknown(item)));
  if (index === -1) return null;
  const wrong = asList(value)[index] ?? null;
  const detail = `"${path[0]}" has ${JSON.stringify(display(wrong)).slice(0, 60)} where a name is expected.`;
  const hint = isList(wrong) ? 'Join lists with `+` or `| flatten`.' : 'Write each name in quotes, or [] for none.';
  return refuse(isList(value) ? [...path, index] : path, detail, hint);
}

/** The key of a value that waits for a result names that result, so the address is the same before and after apply. */
function keyOf(value: Value): string {
  return (isUnknown(value) ? value.template?.text : undefined) ?? String(display(value));
}

function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

function asList(value: Value): readonly Value[] {
  return isList(value) ? value : [value];
}
