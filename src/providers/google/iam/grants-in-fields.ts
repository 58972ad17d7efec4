import type { FieldGrant } from '../../../core/changes/field-dangers.ts';
import { isAtOrBelow } from '../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { implies } from '../../kit/access-narrowing.ts';
import { isDescriptive } from '../../kit/dangers.ts';

/** The objects among a resource's fields that give a `role` to somebody. */
interface GrantObjects {
  /** The top-level lists of such objects. Default: the resource itself is one. */
  readonly lists?: readonly string[];
  /** The keys that may name the member. The first one that is set counts. */
  readonly member: readonly string[];
}

/** A function finds the grants of a kind whose members and roles are in different fields. */
export type GrantFields = GrantObjects | ((fields: JsonObject) => readonly FieldGrant[]);

export const EVERYBODY = ['allUsers', 'allAuthenticatedUsers'];

export function fieldGrants(rule: GrantFields, fields: JsonObject): readonly FieldGrant[] {
  if (typeof rule === 'function') return rule(fields);
  const { lists, member: keys } = rule;
  const entries = lists?.flatMap((list) => listOf(fields[list]).map(objectOf)) ?? [fields];
  return entries.flatMap((entry) => {
    const { role, resource, condition = null } = entry;
    const member = keys.map((key) => entry[key]).find((value) => typeof value === 'string');
    if (typeof role !== 'string' || member === undefined) return [];
    const isPublic = EVERYBODY.includes(member);
    return { member, role, resource: typeof resource === 'string' ? resource : null, condition, isPublic };
  });
}

/** Whether the field may give somebody a role. */
export function holdsGrants(rule: GrantFields, path: string): boolean {
  const lists = typeof rule === 'function' ? undefined : rule.lists;
  return lists?.some((list) => isAtOrBelow(path, list)) ?? !isDescriptive(path);
}

/** The roles of access lists, and those of a group's members, weakest first. */
const LIST_ROLES = ['READER', 'WRITER', 'OWNER'];
export const GROUP_ROLES = ['MEMBER', 'MANAGER', 'OWNER'];

export function includesGrant(held: FieldGrant, grant: FieldGrant): boolean {
  const rankOf = ({ role }: FieldGrant) => (grant.isMembership ? GROUP_ROLES : LIST_ROLES).indexOf(role);
  const conditionOf = ({ condition }: FieldGrant) => textAt(objectOf(condition), 'expression');
  const hasRole = held.role === grant.role || (rankOf(grant) >= 0 && rankOf(held) >= rankOf(grant));
  return hasRole && implies(conditionOf(grant), conditionOf(held));
}
