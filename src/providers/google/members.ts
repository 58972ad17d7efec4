import type { FormatProblem } from '../kit/inputs.ts';
import { hasWildcard } from './validation.ts';

export type PolicyHolder = 'organization' | 'folder' | 'project' | 'billing_account' | 'resource';

const ADDRESS_PREFIXES = ['user', 'serviceAccount', 'group'];
const PRINCIPAL_PREFIXES = ['principal', 'principalSet', 'principalHierarchy'];
const PUBLIC_MEMBERS = ['allUsers', 'allAuthenticatedUsers'];
const CONVENIENCE_PREFIXES = ['projectOwner', 'projectEditor', 'projectViewer'];
const KNOWN_PREFIXES = [...ADDRESS_PREFIXES, 'domain', ...PRINCIPAL_PREFIXES, 'deleted'];
const BASIC_ROLES = new Set(['roles/owner', 'roles/editor', 'roles/viewer']);
const GROUP_HOSTS = ['googlegroups.com'];
const WORKLOAD = /^[^@\s]+\.svc\.id\.goog\[[^/\]\s]+\/[^\]\s]+\]$/i;
/** Loose patterns: no server accepts a member that fails them. */
const ADDRESS = /^[^@\s\p{Cc}]+@[^@\s\p{Cc}]+$/u;
const DOMAIN = /^[^@\s\p{Cc}]+$/u;
const isHost = (host: string) =>
  host.includes('.') && host.split('.').every((label) => /^(?!-)[\p{L}\p{N}-]+(?<!-)$/u.test(label));
/** Characters that need quotes in an email address. Google's accounts never have them. */
const QUOTED = /[<>()[\],;:"\\]/;

/** Google ignores the case of addresses and domains, but not that of type prefixes and `principal:` identifiers. */
export function normalizeMember(member: string): string {
  if (PUBLIC_MEMBERS.includes(member)) return member;
  const [prefix = '', ...rest] = member.split(':');
  if (rest.length === 0 || PRINCIPAL_PREFIXES.includes(prefix)) return member;
  if (prefix === 'deleted') return `${prefix}:${normalizeMember(rest.join(':'))}`;
  return `${prefix}:${rest.join(':').toLowerCase()}`;
}

export function sameMember(a: string, b: string): boolean {
  return a === b || (a.toLowerCase() === b.toLowerCase() && normalizeMember(a) === normalizeMember(b));
}

export function isBasicRole(role: string): boolean {
  return BASIC_ROLES.has(role);
}

/** A problem that is not `certain` is only a warning with an endpoint. */
export interface MemberProblem extends FormatProblem {
  readonly certain: boolean;
}

/** Checks the member of a new grant. Only Google creates `deleted:` members, so they are refused. */
export function memberProblem(member: string, holder: PolicyHolder): MemberProblem | null {
  if (PUBLIC_MEMBERS.includes(member)) {
    return holder === 'project' ? certainly(`${member} can't be granted a role on a project.`) : null;
  }
  const [prefix = '', ...rest] = member.split(':');
  const value = rest.join(':');
  if (prefix === 'deleted') return certainly(`"${member}" is a deleted principal; nothing can be granted to it.`);
  if (CONVENIENCE_PREFIXES.includes(prefix))
    return holder === 'resource'
      ? null
      : certainly(`"${member}" has a meaning in policies of buckets and data sets only.`);
  if (!KNOWN_PREFIXES.includes(prefix) || value === '') return unknownPrefix(member, prefix);
  const misshapen = shapeProblem(member, prefix, value);
  if (misshapen !== null) return misshapen;
  if (prefix === 'domain')
    return isHost(value) ? null : likely(`"${member}" must name a domain such as domain:example.com.`);
  if (PRINCIPAL_PREFIXES.includes(prefix))
    return value.startsWith('//')
      ? poolMemberProblem(member)
      : likely(`"${member}" must continue with //, such as ${prefix}://iam.googleapis.com/...`);
  return addressProblem(member, prefix, value);
}

/** Checks only the shape, because any member of a policy may be removed. */
export function removableMemberProblem(member: string): MemberProblem | null {
  if (PUBLIC_MEMBERS.includes(member)) return null;
  const [prefix = '', ...rest] = member.split(':');
  const known = KNOWN_PREFIXES.includes(prefix) || CONVENIENCE_PREFIXES.includes(prefix);
  const value = rest.join(':');
  if (!known || value === '') return unknownPrefix(member, prefix);
  return prefix === 'deleted' ? deletedProblem(member, value) : shapeProblem(member, prefix, value);
}

/** The form is `deleted:<member>?uid=<number>`. */
function deletedProblem(member: string, rest: string): MemberProblem | null {
  const [, prefix = '', value = '', uid] = /^([^:]*):(.*?)(\?uid=\d+)?$/.exec(rest) ?? [];
  if (PRINCIPAL_PREFIXES.includes(prefix)) return null;
  if (!ADDRESS_PREFIXES.includes(prefix)) return unknownPrefix(member, 'deleted');
  return uid === undefined
    ? certainly(`"${member}" must end with the number of the account, such as deleted:user:ada@example.com?uid=123.`)
    : shapeProblem(member, prefix, value);
}

/** Checks that the value fits its type prefix. */
function shapeProblem(member: string, prefix: string, value: string): MemberProblem | null {
  if (prefix === 'domain' && !DOMAIN.test(value))
    return certainly(`"${member}" must name a domain such as domain:example.com.`);
  const isWorkload = prefix === 'serviceAccount' && WORKLOAD.test(value);
  return !ADDRESS_PREFIXES.includes(prefix) || isWorkload || ADDRESS.test(value)
    ? null
    : certainly(`"${member}" must name an e-mail address.`);
}

/** Google's own syntax does not count: a whole pool, a Kubernetes account in brackets, or `?uid=`. */
export function hasMemberWildcard(member: string): boolean {
  const literal = member.startsWith('principalSet:')
    ? member.replace(/\/\*$/, '')
    : member.replace(/\.svc\.id\.goog\[[^\][*?]+\]$/, '').replace(/\?uid=\d+$/, '');
  return hasWildcard(literal);
}

const POOL_MEMBER =
  /^(principal|principalSet):\/\/iam\.googleapis\.com\/projects\/([^/]+)\/locations\/global\/workloadIdentityPools\/([^/]+)\/(.+)$/;

function poolMemberProblem(member: string): MemberProblem | null {
  if (!/workloadIdentityPools?\//i.test(member)) return null;
  const [, prefix, project = '', pool = '', who = ''] = POOL_MEMBER.exec(member) ?? [];
  // Pools that Google manages (GKE) have selectors of their own, such as namespace/<name>.
  const isSet = /^(\*$|group\/.|attribute\.[^/]+\/.)/.test(who) || pool.endsWith('.goog');
  const fits = who.startsWith('subject/')
    ? prefix === 'principal'
    : isSet && (prefix === 'principalSet' || pool.endsWith('.goog'));
  if (!fits)
    return {
      ...likely(`"${member}" is not the full form of a member of a workload identity pool.`),
      hint: 'Write principal://iam.googleapis.com/projects/<number>/locations/global/workloadIdentityPools/<pool>/subject/<subject>. With principalSet:// it ends in <pool>/attribute.<name>/<value>, <pool>/group/<group> or <pool>/*.',
    };
  if (/^[0-9]+$/.test(project)) return null;
  return {
    ...likely(`"${member}" names the pool's project by its id; Google needs the project number.`),
    hint: `\`gcloud projects describe ${project}\` shows the number.`,
  };
}

function addressProblem(member: string, prefix: string, value: string): MemberProblem | null {
  if (prefix === 'serviceAccount' && WORKLOAD.test(value)) return null;
  const [local = '', host = ''] = value.toLowerCase().split('@');
  if (QUOTED.test(local) || !isHost(host)) return likely(`"${member}" must name an e-mail address.`);
  const ofServiceAccount = host === 'gserviceaccount.com' || host.endsWith('.gserviceaccount.com');
  if (prefix === 'serviceAccount' && !ofServiceAccount) {
    return likely(`"${member}" does not name a service account: their addresses end in gserviceaccount.com.`);
  }
  if (prefix !== 'serviceAccount' && ofServiceAccount) {
    return certainly(`"${member}" is the address of a service account.`, `Write serviceAccount:${value}.`);
  }
  if (prefix === 'user' && GROUP_HOSTS.includes(host))
    return certainly(`"${member}" is the address of a group.`, `Write group:${value}.`);
  return null;
}

function unknownPrefix(member: string, prefix: string): MemberProblem {
  const meant = [...KNOWN_PREFIXES, ...PUBLIC_MEMBERS].find((known) => known.toLowerCase() === prefix.toLowerCase());
  if (meant !== undefined && meant !== prefix)
    return certainly(
      `"${member}" has a type prefix in the wrong case.`,
      `Write ${meant}${member.slice(prefix.length)}.`,
    );
  const hint =
    member.includes('@') && !member.includes(':')
      ? `Write user:${member}, group:${member} or serviceAccount:${member}.`
      : undefined;
  return certainly(
    `"${member}" is not a member; expected one of ${[...KNOWN_PREFIXES.slice(0, -1)].join(', ')} followed by a colon and an address or id.`,
    hint,
  );
}

function certainly(detail: string, hint?: string): MemberProblem {
  return hint === undefined ? { detail, certain: true } : { detail, hint, certain: true };
}

function likely(detail: string): MemberProblem {
  return { detail, certain: false };
}

/**
 * Google's service agents, whose grants Google manages. In a pattern, `#` is a number and `*` any text without `@`.
 * Default service accounts (Compute Engine, App Engine, Cloud Build) and log sink writers are not included: the project
 * manages their grants.
 */
export const SERVICE_AGENTS: readonly string[] = [
  'serviceAccount:service-#@*.gserviceaccount.com',
  'serviceAccount:service-org-#@*.gserviceaccount.com',
  'serviceAccount:service-folder-#@*.gserviceaccount.com',
  'serviceAccount:#@cloudservices.gserviceaccount.com',
  'serviceAccount:firebase-service-account@firebase-sa-management.iam.gserviceaccount.com',
];

export function memberMatcher(patterns: readonly string[]): (member: string) => boolean {
  const forms = patterns.map(formOf);
  return (member) => forms.some((form) => form.test(normalizeMember(member)));
}

function formOf(pattern: string): RegExp {
  const literal = normalizeMember(pattern).replace(/[.+?^${}()|[\]\\/-]/g, '\\$&');
  return new RegExp(`^${literal.replaceAll('#', '[0-9]+').replaceAll('*', '[^@]*')}$`);
}
