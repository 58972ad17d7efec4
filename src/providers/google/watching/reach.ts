// The programs whose roles on a project reach the service of one of its resources.

import { detailText } from '../../../core/diagnostics.ts';
import type { Reach } from '../../../core/documents/clean-up-cautions.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { listedGrantsOf } from '../iam/policy.ts';
import { readPolicy } from '../iam/requests.ts';
import { customPermissions } from '../iam/roles.ts';
import { preflightRulesOf } from '../preflight/service-rules.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { pointsToProgram, predefinedRoleReaches } from '../services/project-roles.ts';
import { subjectOfFact } from './audit-subjects.ts';

export async function findReach(resource: Identified, knownHome: string | undefined, reads: Reads): Promise<Reach> {
  const subject = subjectOfFact(resource);
  const home = knownHome ?? subject?.home;
  if (subject === null || !home) return { kind: 'unread', why: 'its project is not known.' };
  const policy = await readPolicy(home, reads);
  if (policy.kind === 'failed') return { kind: 'unread', why: detailText(policy.why) };
  const prefix = preflightRulesOf(subject.service).permissionPrefix ?? subject.service;
  const itself = subject.names.map((name) => `serviceAccount:${lastId(name)}`);
  const grants = listedGrantsOf(policy.value)
    .filter(({ member }) => !itself.includes(member))
    .filter((grant) => pointsToProgram(grant, resource.resourceType));
  const verdicts = await Promise.all(grants.map(({ role }) => reaches(role, prefix, reads)));
  return { kind: 'read', home, grants: grants.filter((_, at) => verdicts[at]) };
}

/** `prefix` begins the service's permissions and its roles. A custom role that can't be read counts. */
async function reaches(role: string, prefix: string, reads: Reads): Promise<boolean> {
  if (role.startsWith('roles/')) return predefinedRoleReaches(role, prefix);
  const permissions = await customPermissions(role, reads);
  return permissions?.some((permission) => permission.startsWith(`${prefix}.`)) ?? true;
}
