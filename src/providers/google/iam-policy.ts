import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { normalizeMember, sameMember } from './members.ts';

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
  const part = (key: string) => (typeof condition[key] === 'string' ? condition[key] : '');
  return JSON.stringify([part('title'), part('description'), part('expression')]);
}

function fits(binding: Json, grant: Grant): binding is JsonObject {
  return (
    isJsonObject(binding) &&
    binding['role'] === grant.role &&
    conditionKey(binding['condition']) === conditionKey(grant.condition ?? undefined)
  );
}

function holds(binding: JsonObject, member: string): boolean {
  return membersOf(binding).some((item) => typeof item === 'string' && sameMember(item, member));
}

/** Whether the member has the role under this condition, in any of the policy's bindings. */
export function hasGrant(policy: JsonObject, grant: Grant): boolean {
  return bindingsOf(policy).some((binding) => fits(binding, grant) && holds(binding, grant.member));
}

/** Adds the grant. Returns the same policy if it has the grant already. */
export function addGrant(policy: JsonObject, grant: Grant): JsonObject {
  if (hasGrant(policy, grant)) return policy;
  const bindings = bindingsOf(policy);
  const at = bindings.findIndex((binding) => fits(binding, grant));
  const fresh = {
    role: grant.role,
    members: [grant.member],
    ...(grant.condition === null ? {} : { condition: grant.condition }),
  };
  if (at === -1) return { ...policy, bindings: [...bindings, fresh] };
  return {
    ...policy,
    bindings: bindings.map((binding, index) =>
      index === at && isJsonObject(binding) ? { ...binding, members: [...membersOf(binding), grant.member] } : binding,
    ),
  };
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
  return bindingsOf(policy).some(
    (binding) => isJsonObject(binding) && typeof binding['role'] === 'string' && binding['role'].includes('_withcond_'),
  );
}

export function policyDowngraded(resource: string): Diagnostic {
  return diagnostic(
    'POLICY_DOWNGRADED',
    `The policy of ${resource} came with roles named *_withcond_*: its conditions were lost on the way, and writing it back would erase them.`,
  );
}

/** Roles that let their holder set a policy, by the kind of resource. */
const SETTERS: Readonly<Record<string, readonly string[]>> = {
  organizations: ['roles/owner', 'roles/resourcemanager.organizationAdmin', 'roles/iam.securityAdmin'],
  folders: [
    'roles/owner',
    'roles/resourcemanager.folderAdmin',
    'roles/resourcemanager.folderIamAdmin',
    'roles/iam.securityAdmin',
  ],
  projects: ['roles/owner', 'roles/resourcemanager.projectIamAdmin', 'roles/iam.securityAdmin'],
  billingAccounts: ['roles/billing.admin', 'roles/owner', 'roles/iam.securityAdmin'],
};

/** Whether any binding still lets someone set the policy. The permissions of custom roles are not known here. */
export function isSettable(policy: JsonObject, resource: string): boolean {
  const setters = SETTERS[resource.split('/')[0] ?? ''] ?? [];
  return bindingsOf(policy).some(
    (binding) =>
      isJsonObject(binding) &&
      setters.includes(String(binding['role'])) &&
      membersOf(binding).some((item) => typeof item === 'string' && !item.startsWith('deleted:')),
  );
}

/** Whether the grant lets its member set the policy. */
export function grantsSetting(grant: Grant, resource: string): boolean {
  return (SETTERS[resource.split('/')[0] ?? ''] ?? []).includes(grant.role);
}

/** Two grants have the same key if Google treats them as one. */
export function grantKey(grant: Grant): string {
  return JSON.stringify([grant.role, normalizeMember(grant.member), conditionKey(grant.condition ?? undefined)]);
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
  /** The step's result: its own entry, never the whole policy. */
  readonly result: JsonObject;
  readonly grant?: Grant;
}
