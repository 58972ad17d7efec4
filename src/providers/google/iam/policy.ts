import type { FindUndeclared } from '../../../core/changes/baseline.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Observation } from '../../../core/steps/action-spec.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import { implies } from '../../kit/access-narrowing.ts';
import { isDeletedFormOf, normalizeMember, sameMember } from './members.ts';

export interface Grant {
  readonly role: string;
  readonly member: string;
  readonly condition: JsonObject | null;
}

/** Entries of an unknown shape are kept untouched. */
function bindingsOf(policy: JsonObject): readonly Json[] {
  return Array.isArray(policy['bindings']) ? policy['bindings'] : [];
}

function membersOf(binding: JsonObject): readonly Json[] {
  return Array.isArray(binding['members']) ? binding['members'] : [];
}

/** Conditions are compared by title, description and expression. Their `location` does not count. */
function conditionKey(condition: Json | undefined): string {
  if (!isJsonObject(condition)) return '';
  return JSON.stringify(['title', 'description', 'expression'].map((key) => textAt(condition, key)));
}

function fits(binding: Json, grant: Grant): binding is JsonObject {
  if (!isJsonObject(binding) || binding['role'] !== grant.role) return false;
  return conditionKey(binding['condition']) === conditionKey(grant.condition);
}

function holds(binding: JsonObject, member: string): boolean {
  return membersOf(binding).some((item) => typeof item === 'string' && sameMember(item, member));
}

/** Whether the member has the role under this condition, in any of the policy's bindings. */
export function hasGrant(policy: JsonObject, grant: Grant): boolean {
  return bindingsOf(policy).some((binding) => fits(binding, grant) && holds(binding, grant.member));
}

/** All members that have the grant's role under the grant's condition. */
export function membersLike(policy: JsonObject, grant: Grant): readonly string[] {
  return bindingsOf(policy).flatMap((binding) => (fits(binding, grant) ? membersOf(binding).map(String) : []));
}

/** The `deleted:` members under which the policy keeps this grant. */
export function deletedForms(policy: JsonObject, grant: Grant): readonly string[] {
  return membersLike(policy, grant).filter((listed) => isDeletedFormOf(listed, grant.member));
}

/** The grant as the policy lists it: in its `deleted:` form, if the policy has no other. */
export function asListed(policy: JsonObject, grant: Grant): Grant {
  const [member] = hasGrant(policy, grant) ? [] : deletedForms(policy, grant);
  return member === undefined ? grant : { ...grant, member };
}

export function hasConditions(policy: JsonObject): boolean {
  return bindingsOf(policy).some((binding) => isJsonObject(objectOf(binding)['condition']));
}

/** The bindings that give the member the grant's role, under any condition or none. */
export function bindingsOfRole(policy: JsonObject, { role, member }: Grant): readonly JsonObject[] {
  return bindingsOf(policy)
    .map(objectOf)
    .filter((binding) => binding['role'] === role && holds(binding, member));
}

/** Whether the member has the role already wherever the grant's condition holds. */
export function coversGrant(policy: JsonObject, grant: Grant): boolean {
  const expressionOf = (value: Json | undefined) => textAt(objectOf(value), 'expression');
  return bindingsOfRole(policy, grant).some((binding) =>
    implies(expressionOf(grant.condition), expressionOf(binding['condition'])),
  );
}

/** Adds the grant. Returns the same policy if it has the grant already. */
export function addGrant(policy: JsonObject, grant: Grant): JsonObject {
  if (hasGrant(policy, grant)) return policy;
  const bindings = bindingsOf(policy);
  const shared = bindings.find((binding) => fits(binding, grant));
  const { role, member, condition } = grant;
  if (shared === undefined)
    return { ...policy, bindings: [...bindings, { role, members: [member], ...(condition && { condition }) }] };
  const grown = { ...shared, members: [...membersOf(shared), member] };
  return { ...policy, bindings: bindings.with(bindings.indexOf(shared), grown) };
}

/** Removes the grant from every binding, and drops bindings that become empty. */
export function removeGrant(policy: JsonObject, grant: Grant): JsonObject {
  if (!hasGrant(policy, grant)) return policy;
  const bindings = bindingsOf(policy).flatMap((binding) => {
    if (!fits(binding, grant) || !holds(binding, grant.member)) return [binding];
    const members = membersOf(binding).filter((item) => typeof item !== 'string' || !sameMember(item, grant.member));
    return members.length === 0 ? [] : [{ ...binding, members }];
  });
  return { ...policy, bindings };
}

/** Below version 3, Google replaces conditions with made-up role names. Writing such a policy back would lose them. */
export function isDowngraded(policy: JsonObject): boolean {
  return bindingsOf(policy).some((binding) =>
    /_withcond_|_with_conditionalbinding_/.test(textAt(objectOf(binding), 'role')),
  );
}

export function policyDowngraded(resource: string): Diagnostic {
  const detail = `The policy of ${resource} came with roles named *_withcond_*: its conditions were lost on the way, and writing it back would erase them.`;
  return diagnostic('POLICY_DOWNGRADED', detail);
}

const ADMINISTRATOR =
  /^roles\/(?:owner|admin|iam\.(?:admin|securityAdmin)|billing\.admin|resourcemanager\.(?:organization|folder)Admin|[\w.]+IamAdmin)$/;

/** Whether the role is meant for owners and IAM administrators. Google gives none of these to its own accounts. */
export function administersAccess(role: string): boolean {
  return ADMINISTRATOR.test(role);
}

/** Takes the bindings as they are. `grantsIn` checks them first. */
export function listedGrantsOf(policy: JsonObject): readonly Grant[] {
  return bindingsOf(policy)
    .map(objectOf)
    .flatMap((binding) => {
      const condition = isJsonObject(binding['condition']) ? binding['condition'] : null;
      return membersOf(binding).map((member) => ({ role: textAt(binding, 'role'), member: String(member), condition }));
    });
}

/** Two grants have the same key if Google treats them as one. */
export function grantKey(grant: Grant): string {
  return JSON.stringify([grant.role, normalizeMember(grant.member), conditionKey(grant.condition)]);
}

export interface PlacedGrant extends Grant {
  readonly resource: string;
}

/** One step's change to a policy. */
export interface PolicyEdit {
  /** The member of the policy that it changes. */
  readonly field: string;
  readonly apply: (policy: JsonObject) => JsonObject;
  readonly isDone: (policy: JsonObject) => boolean;
  /** Reads an entry that has values. A grant has none: it is either changed already, or as the plan saw it. */
  readonly observe?: (policy: JsonObject) => Observation;
  /** The step's result: its own entry, never the whole policy. */
  readonly result: JsonObject;
  readonly grant?: Grant;
  /** The id of the step's grant if Google stores it for this other member. */
  readonly idAs?: (member: string) => string | null;
  /** For the baseline of an entry that other entries of the policy can weaken. */
  readonly undeclaredIn?: (policy: JsonObject) => FindUndeclared;
}
