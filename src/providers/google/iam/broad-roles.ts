import type { FieldGrant } from '../../../core/changes/field-dangers.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import POLICY_SETTERS from './policy-setters.json' with { type: 'json' };

// policy-setters.json has the roles of preflight/roles.json that can set a policy on more than a bucket's objects.
// That table is too large to load for each plan.

const BROAD: ReadonlySet<string> = new Set(
  ['owner', 'editor', 'admin', 'writer', ...POLICY_SETTERS].map((name) => `roles/${name}`),
);

/** An access list names the project's owners by default, who gain nothing by it. */
const OF_PROJECT = /^project-?owners/i;

export const isCustomRole = (role: string) => /^(projects|organizations)\/[^/]+\/roles\//.test(role);

/** The same test as that of policy-setters.json, for a custom role's permissions. */
export function setsPolicies(permissions: readonly string[]): boolean {
  const isNarrow = (permission: string) =>
    CONVENTIONS.some(({ narrowPolicySetter }) => narrowPolicySetter === permission);
  return permissions.some((one) => one.endsWith('.setIamPolicy') && !isNarrow(one));
}

export function withBreadth(grant: FieldGrant): FieldGrant {
  const { role, member } = grant;
  const isBroad = BROAD.has(role) || (role === 'OWNER' && !OF_PROJECT.test(member));
  return isBroad ? { ...grant, isBroad } : grant;
}
