// The roles on a project: which services they reach, and which ones Google gives by itself.
import type { Grant } from '../iam/policy.ts';
import { isServiceAgent } from '../iam/service-agents.ts';
import { ACCOUNT_KIND, isProgram, letsProgramActAs } from './unmanaged-uses.ts';

const BASIC_ROLE = /^roles\/(owner|editor|viewer|admin|writer|reader)$/;

/** Common roles that reach other services than their own, with the prefixes of those services' permissions. */
const FURTHER_ROLES: readonly (readonly [RegExp, readonly string[]])[] = [
  [
    /^roles\/firebase\.(admin|editor|viewer|develop(Admin|Viewer)|sdkAdminServiceAgent)$/,
    ['datastore', 'firebasedatabase', 'storage'],
  ],
  [/^roles\/(cloudbuild\.builds\.builder|composer\.worker)$/, ['artifactregistry', 'pubsub', 'source', 'storage']],
  [/^roles\/(dataflow|dataproc)\.worker$/, ['storage']],
];

export function predefinedRoleReaches(role: string, prefix: string): boolean {
  if (BASIC_ROLE.test(role) || role.startsWith(`roles/${prefix}.`)) return true;
  return FURTHER_ROLES.some(([roles, prefixes]) => roles.test(role) && prefixes.includes(prefix));
}

/** It is among Google's agents, but runs the project's own builds. */
const BUILD_ACCOUNT = /@cloudbuild\.gserviceaccount\.com$/;

/** Each matches `ROLE MEMBER`. */
const DEFAULT_GRANTS = [
  /^roles\/\S+serviceAgent /i,
  /^roles\/editor \S+@(cloudservices|containerregistry\.iam)\./,
  /^roles\/cloudbuild\.builds\.builder \S+@cloudbuild\./,
];

/** Whether Google gives this agent such a role on the agent's own project. */
export function isDefaultGrantOfAgent({ role, member }: Pick<Grant, 'role' | 'member'>): boolean {
  return DEFAULT_GRANTS.some((pattern) => pattern.test(`${role} ${member}`));
}

/** Whether the member may be a program that uses a resource of this kind. Every project has its agents' default roles. */
export function pointsToProgram(grant: Grant, kind: string): boolean {
  const isGoogles = isServiceAgent(grant.member) && !BUILD_ACCOUNT.test(grant.member);
  if (isGoogles && isDefaultGrantOfAgent(grant)) return false;
  return kind === ACCOUNT_KIND ? letsProgramActAs(grant) : isProgram(grant.member);
}
