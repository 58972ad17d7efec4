import type { Access } from '../../../core/steps/member-access.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { normalizeMember, PUBLIC_MEMBERS } from './members.ts';
import { isNamedLikeAgent, isServiceAgent } from './service-agents.ts';

type Holder = Pick<Access, 'member' | 'sort'>;

/** A policy's member loses its type prefix, because groups and databases know only the address. */
export function holderOfMember(member: string): Holder {
  return { member: normalizeMember(member).replace(/^(user|group|serviceAccount):/, ''), sort: sortOf(member) };
}

/** Only a service account's address shows its type. */
export function holderOfAddress(address: string): Holder {
  return holderOfMember(`${address.endsWith('.gserviceaccount.com') ? 'serviceAccount' : 'user'}:${address}`);
}

function sortOf(member: string): Access['sort'] {
  if (PUBLIC_MEMBERS.includes(member)) return 'public';
  if (isServiceAgent(member) || isNamedLikeAgent(member)) return 'agent';
  if (member.startsWith('serviceAccount:')) return 'account';
  return member.startsWith('group:') ? 'group' : 'person';
}

/** The login of the IAM database user with this resource name. PostgreSQL cuts an account's address after `.iam`. */
export function loginAccess(name: string, address = lastId(name)): Access {
  const whole = address.replace(/(\.iam|@developer|@appspot)$/, '$1.gserviceaccount.com');
  return { ...holderOfAddress(whole), role: 'a login', resource: name.replace(/\/users\/.*/, ''), urn: null };
}
