import type { PolicyFunction } from '../../../../core/policies/catalogue.ts';
import { containsText } from '../../../../core/text/search.ts';
import type { ServicePolicies } from '../../definition/service-policies.ts';
import { normalizeMember, PUBLIC_MEMBERS } from '../../iam/members.ts';
import { isGooglesAccount, isNamedLikeAgent } from '../../iam/service-agents.ts';

/** Google's type for grants, and the kind that can make any of them. */
export const ALLOW_POLICY = 'iam.googleapis.com/AllowPolicy';
export const ANY_GRANT = 'google.iam.bindings';

/** A function of a string and a list, which is true if the test holds for any element. */
function anyOf(test: (text: string, other: string) => boolean): PolicyFunction {
  return (text, others) => {
    if (typeof text !== 'string' || !Array.isArray(others) || others.some((other) => typeof other !== 'string'))
      throw new Error('it takes a string and a list of strings.');
    return others.some((other) => test(text, String(other)));
  };
}

/** Google ignores the case of an address, so `user:eve@GMAIL.com` ends with `@gmail.com`. */
function ofMembers(test: (member: string, part: string) => boolean): PolicyFunction {
  return anyOf((member, part) =>
    member.includes('@') || member.startsWith('domain:')
      ? test(member.toLowerCase(), part.toLowerCase())
      : test(member, part),
  );
}

/** The principal types that a member may have. Only Google's directory tells a Workspace account from a consumer's. */
function typesOf(member: string): readonly string[] {
  if (PUBLIC_MEMBERS.includes(member)) return ['PublicPrincipals'];
  if (/^user:.*@g(oogle)?mail\.com$/.test(member)) return ['ConsumerPrincipal'];
  if (/^group:.*@googlegroups\.com$/.test(member)) return ['ConsumerGroup'];
  if (member.startsWith('user:')) return ['WorkspacePrincipal', 'ConsumerPrincipal'];
  if (member.startsWith('group:')) return ['WorkspaceGroup'];
  if (member.startsWith('domain:')) return ['Domain'];
  if (/^project(Owner|Editor|Viewer):/.test(member)) return ['ProjectRoleReference'];
  const [, set, pool] = /^principal(Set)?:.*\/work(force|loadIdentity)Pools\//.exec(member) ?? [];
  if (pool !== undefined) return [`${pool === 'force' ? 'Workforce' : 'Workload'}PoolPrincipal${set ?? ''}`];
  if (!/^serviceAccount:.*@/.test(member)) return [];
  if (isGooglesAccount(member)) return ['ServiceAgent'];
  return isNamedLikeAgent(member) ? ['ServiceAgent', 'ServiceAccount'] : ['ServiceAccount'];
}

const hasType = anyOf((type, wanted) => wanted === `iam.googleapis.com/${type}`);

const memberTypeMatches: PolicyFunction = (member = null, wanted = null) => {
  const answers = new Set(typesOf(normalizeMember(String(member))).map((type) => hasType(type, wanted)));
  if (answers.size !== 1) throw new Error("only Google's directory knows the type of this member.");
  return answers.has(true);
};

const memberInPrincipalSet: PolicyFunction = (member) => {
  if (PUBLIC_MEMBERS.includes(String(member))) return false;
  throw new Error("only Google's directory knows the members of an organisation. Use MemberSubjectEndsWith.");
};

export const policies: ServicePolicies = {
  functions: {
    RoleNameMatches: anyOf((role, name) => role === name),
    RoleNameStartsWith: anyOf((role, start) => role.startsWith(start)),
    RoleNameEndsWith: anyOf((role, end) => role.endsWith(end)),
    RoleNameContains: anyOf(containsText),
    MemberSubjectMatches: ofMembers((member, name) => member === name),
    MemberSubjectStartsWith: ofMembers((member, start) => member.startsWith(start)),
    MemberSubjectEndsWith: ofMembers((member, end) => member.endsWith(end)),
    MemberTypeMatches: memberTypeMatches,
    MemberInPrincipalSet: memberInPrincipalSet,
  },
};
