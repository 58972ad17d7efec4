import { isDeletedMember, memberBeforeDeletion } from '../../../core/changes/deleted-members.ts';
import { advice, type Hint, harmless } from '../../../core/command-hints.ts';
import type { FormatProblem } from '../../kit/inputs.ts';
import { hasWildcard } from '../names.ts';

/** The ways in which a resource's policy differs from most. */
export interface PolicyLimits {
  readonly refusesPublic?: boolean;
  /** The policy accepts Google's convenience members, such as `projectOwner:`. */
  readonly takesConvenience?: boolean;
  readonly conditionWarning?: string;
}

const ADDRESS_PREFIXES = ['user', 'serviceAccount', 'group'];
const PRINCIPAL_PREFIXES = ['principal', 'principalSet', 'principalHierarchy'];
export const PUBLIC_MEMBERS = ['allUsers', 'allAuthenticatedUsers'];
const CONVENIENCE_PREFIXES = ['projectOwner', 'projectEditor', 'projectViewer'];
const KNOWN_PREFIXES = [...ADDRESS_PREFIXES, 'domain', ...PRINCIPAL_PREFIXES, 'deleted'];
const WORKLOAD = /^[^@\s]+\.svc\.id\.goog\[[^/\]\s]+\/[^\]\s]+\]$/i;
/** Loose patterns: no server accepts a member that fails them. */
const isAddress = (text: string) => /^[^@\s\p{Cc}]+@[^@\s\p{Cc}]+$/u.test(text);
const isDomain = (text: string) => /^[^@\s\p{Cc}]+$/u.test(text);
const isHost = (host: string) =>
  host.includes('.') && host.split('.').every((label) => /^(?!-)[\p{L}\p{N}-]+(?<!-)$/u.test(label));
/** Characters that need quotes in an email address. Google's accounts never have them. */
const QUOTED = /[<>()[\],;:"\\]/;

/** Google ignores the case of addresses and domains, but not that of type prefixes and `principal:` identifiers. */
export function normalizeMember(member: string): string {
  const [prefix, value] = splitMember(member);
  if (value === '' || PRINCIPAL_PREFIXES.includes(prefix)) return member;
  return `${prefix}:${prefix === 'deleted' ? normalizeMember(value) : value.toLowerCase()}`;
}

function splitMember(member: string): readonly [prefix: string, value: string] {
  const colon = member.indexOf(':');
  return colon === -1 ? [member, ''] : [member.slice(0, colon), member.slice(colon + 1)];
}

export function sameMember(a: string, b: string): boolean {
  return a === b || (a.toLowerCase() === b.toLowerCase() && normalizeMember(a) === normalizeMember(b));
}

export function isDeletedFormOf(listed: string, member: string): boolean {
  return isDeletedMember(listed) && sameMember(memberBeforeDeletion(listed), member);
}

/** Checks the member of a new grant. Only Google creates `deleted:` members, so they are refused. */
export function memberProblem(member: string, limits: PolicyLimits): FormatProblem | null {
  if (PUBLIC_MEMBERS.includes(member))
    return limits.refusesPublic ? certainly(`${member} can't be granted a role on a project.`) : null;
  const [prefix, value] = splitMember(member);
  if (prefix === 'deleted') return certainly(`"${member}" is a deleted principal; nothing can be granted to it.`);
  if (CONVENIENCE_PREFIXES.includes(prefix))
    return limits.takesConvenience ? null : certainly(`"${member}" works only in policies of buckets and data sets.`);
  const misshapen = removableMemberProblem(member);
  if (misshapen !== null) return misshapen;
  if (prefix === 'domain')
    return isHost(value) ? null : likely(`"${member}" must name a domain such as domain:example.com.`);
  if (ADDRESS_PREFIXES.includes(prefix)) return addressProblem(member, prefix, value);
  if (value.startsWith('//')) return poolMemberProblem(member);
  return likely(`"${member}" must continue with //, such as ${prefix}://iam.googleapis.com/...`);
}

/** Checks only the shape, because any member of a policy may be removed. */
export function removableMemberProblem(member: string): FormatProblem | null {
  if (PUBLIC_MEMBERS.includes(member)) return null;
  const [prefix, value] = splitMember(member);
  const known = KNOWN_PREFIXES.includes(prefix) || CONVENIENCE_PREFIXES.includes(prefix);
  if (!known || value === '') return unknownPrefix(member, prefix);
  return prefix === 'deleted' ? deletedProblem(member, value) : shapeProblem(member, prefix, value);
}

/** The form is `deleted:<member>?uid=<number>`. */
function deletedProblem(member: string, rest: string): FormatProblem | null {
  const [, prefix = '', value = '', uid] = /^([^:]*):(.*?)(\?uid=\d+)?$/.exec(rest) ?? [];
  if (PRINCIPAL_PREFIXES.includes(prefix)) return null;
  if (!ADDRESS_PREFIXES.includes(prefix)) return unknownPrefix(member, 'deleted');
  if (uid !== undefined) return shapeProblem(member, prefix, value);
  return certainly(
    `"${member}" must end with the number of the account, such as deleted:user:ada@example.com?uid=123.`,
  );
}

/** Checks that the value fits its type prefix. */
function shapeProblem(member: string, prefix: string, value: string): FormatProblem | null {
  if (prefix === 'domain' && !isDomain(value))
    return certainly(`"${member}" must name a domain such as domain:example.com.`);
  const isWorkload = prefix === 'serviceAccount' && WORKLOAD.test(value);
  if (!ADDRESS_PREFIXES.includes(prefix) || isWorkload || isAddress(value)) return null;
  return certainly(`"${member}" must name an e-mail address.`);
}

/** Google's own syntax does not count: a whole pool, a Kubernetes account in brackets, or `?uid=`. */
export function hasMemberWildcard(member: string): boolean {
  const literal = member.startsWith('principalSet:')
    ? member.replace(/\/\*$/, '')
    : member.replace(/\.svc\.id\.goog\[[^\][*?]+\]$/, '').replace(/\?uid=\d+$/, '');
  return hasWildcard(literal);
}

/** The organisation whose principals the member stands for. */
export function organizationOfMember(member: string): string | undefined {
  return /\/\/cloudresourcemanager\.googleapis\.com\/(organizations\/\d+)/.exec(member)?.[1];
}

const POOL_MEMBER =
  /^(principal|principalSet):\/\/iam\.googleapis\.com\/projects\/([^/]+)\/locations\/global\/workloadIdentityPools\/([^/]+)\/(.+)$/;

const WORKFORCE_MEMBER = /^\w+:\/\/iam\.googleapis\.com\/locations\/[^/]+\/workforcePools\/[^/]+\/./;
const SERVICE_ACCOUNT_MEMBER = /^\w+:\/\/iam\.googleapis\.com\/projects\/[^/]+\/serviceAccounts\/./;

function poolMemberProblem(member: string): FormatProblem | null {
  const isOfPool = /workloadIdentityPools?\/|^\w+:\/\/iam\.googleapis\.com\//i.test(member);
  if (!isOfPool || WORKFORCE_MEMBER.test(member) || SERVICE_ACCOUNT_MEMBER.test(member)) return null;
  if (/workforcePools?\//i.test(member)) {
    const hint =
      'After iam.googleapis.com write /locations/global/workforcePools/<pool>/ and the subject, group, attribute or *.';
    return likely(`"${member}" is not the full form of a member of a workforce pool.`, hint);
  }
  const [, prefix, project = '', pool = '', who = ''] = POOL_MEMBER.exec(member) ?? [];
  // Pools that Google manages (GKE) have selectors of their own, such as namespace/<name>.
  const isSet = /^(\*$|group\/.|attribute\.[^/]+\/.)/.test(who) || pool.endsWith('.goog');
  const fits = who.startsWith('subject/')
    ? prefix === 'principal'
    : isSet && (prefix === 'principalSet' || pool.endsWith('.goog'));
  const forms =
    'Write principal://iam.googleapis.com/projects/<number>/locations/global/workloadIdentityPools/<pool>/subject/<subject>. With principalSet:// it ends in <pool>/attribute.<name>/<value>, <pool>/group/<group> or <pool>/*.';
  if (!fits) return likely(`"${member}" is not the full form of a member of a workload identity pool.`, forms);
  if (/^[0-9]+$/.test(project)) return null;
  const hint = advice`\`${harmless(`gcloud projects describe ${project}`)}\` shows the number.`;
  return likely(`"${member}" names the pool's project by its id; Google needs the project number.`, hint);
}

function addressProblem(member: string, prefix: string, value: string): FormatProblem | null {
  if (prefix === 'serviceAccount' && WORKLOAD.test(value)) return null;
  const [local = '', host = ''] = value.toLowerCase().split('@');
  if (QUOTED.test(local) || !isHost(host)) return likely(`"${member}" must name an e-mail address.`);
  const ofServiceAccount = host === 'gserviceaccount.com' || host.endsWith('.gserviceaccount.com');
  if (prefix === 'serviceAccount' && !ofServiceAccount)
    return likely(`"${member}" does not name a service account: their addresses end in gserviceaccount.com.`);
  if (prefix !== 'serviceAccount' && ofServiceAccount)
    return certainly(`"${member}" is the address of a service account.`, `Write serviceAccount:${value}.`);
  if (prefix === 'user' && host === 'googlegroups.com')
    return certainly(`"${member}" is the address of a group.`, `Write group:${value}.`);
  return null;
}

function unknownPrefix(member: string, prefix: string): FormatProblem {
  const meant = [...KNOWN_PREFIXES, ...PUBLIC_MEMBERS].find((known) => known.toLowerCase() === prefix.toLowerCase());
  const corrected = `${meant ?? prefix}${member.slice(prefix.length)}`;
  if (corrected !== member) return certainly(`"${member}" has a type prefix in the wrong case.`, `Write ${corrected}.`);
  const detail = `"${member}" is not a member; expected one of ${KNOWN_PREFIXES.slice(0, -1).join(', ')} followed by a colon and an address or id.`;
  if (!member.includes('@') || member.includes(':')) return certainly(detail);
  return certainly(detail, `Write user:${member}, group:${member} or serviceAccount:${member}.`);
}

const certainly = (detail: string, hint?: Hint): FormatProblem => ({ ...likely(detail, hint), certain: true });
const likely = (detail: string, hint?: Hint): FormatProblem => ({ detail, ...(hint && { hint }), certain: false });

/** In a pattern, `#` is a number and `*` any string without `@`. */
export function memberMatcher(patterns: readonly string[]): (member: string) => boolean {
  const sourceOf = (text: string) => text.split('*').map(RegExp.escape).join('[^@]*');
  const forms = patterns.map((one) => new RegExp(`^${normalizeMember(one).split('#').map(sourceOf).join('[0-9]+')}$`));
  return (member) => forms.some((form) => form.test(normalizeMember(member)));
}
