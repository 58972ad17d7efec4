import { ownEntry } from '../../json.ts';
import type { EmulatorKnobs } from '../options.ts';
import { type ApiError, invalidArgument } from '../wire/errors.ts';
import { primaryAddress } from './identities.ts';

/** The kinds of member that have an address, with their names in messages. */
const ADDRESS_KINDS = { user: 'User', serviceAccount: 'Service account', group: 'Group', domain: 'Domain' };
const PRINCIPAL_KINDS = new Set(['principal', 'principalSet', 'principalHierarchy']);
export const PUBLIC_MEMBERS = new Set(['allUsers', 'allAuthenticatedUsers']);

/** Lower-cases a member's address for storage. Throws Google's error for an invalid member. */
export function acceptMember(member: string, resource: string, knobs: EmulatorKnobs): string {
  if (PUBLIC_MEMBERS.has(member)) {
    if (!resource.startsWith('projects/')) return member;
    throw invalidArgument(`Members of type allUsers and allAuthenticatedUsers cannot be added to projects: ${member}.`);
  }
  const [kind, value] = splitOnce(member);
  if (kind === 'deleted') return acceptDeletedMember(member, value);
  if (PRINCIPAL_KINDS.has(kind)) {
    const isPoolWithoutNumber = value.includes('/workloadIdentityPools/') && !/\/projects\/\d+\//.test(value);
    if (!value.startsWith('//') || isPoolWithoutNumber) throw invalidArgument(`Invalid principal ${member}.`);
    return member;
  }
  if (/^project(Owner|Editor|Viewer)$/.test(kind) && /(^|\/)b\//.test(resource)) return member;
  const title = ownEntry(ADDRESS_KINDS, kind);
  if (title === undefined) throw unknownKind(member);
  if (!isWellFormed(kind, value))
    throw invalidArgument(`Invalid member ${member}: the ${kind} must be a valid address.`);
  const stored = `${kind}:${primaryAddress(value, knobs).toLowerCase()}`;
  if (knobs.missingMembers?.some((missing) => missing.toLowerCase() === stored.toLowerCase()))
    throw invalidArgument(`${title} ${value} does not exist.`);
  return stored;
}

/** Lower-cases the address in `deleted:user:address?uid=N`. The account need not exist. */
function acceptDeletedMember(member: string, rest: string): string {
  const [kind, value] = splitOnce(rest);
  if (PRINCIPAL_KINDS.has(kind)) return member;
  if (!Object.hasOwn(ADDRESS_KINDS, kind) || !/\?uid=\d+$/.test(value)) throw unknownKind(member);
  return `deleted:${kind}:${value.toLowerCase()}`;
}

function isWellFormed(kind: string, value: string): boolean {
  if (kind === 'domain') return /^[^@\s]+\.[^@\s]+$/.test(value);
  if (kind === 'serviceAccount' && /^[^@\s]+\.svc\.id\.goog\[[^\]]+\]$/.test(value)) return true;
  return /^[^@\s]+@[^@\s]+$/.test(value);
}

function splitOnce(text: string): readonly [string, string] {
  const colon = text.indexOf(':');
  return colon < 0 ? [text, ''] : [text.slice(0, colon), text.slice(colon + 1)];
}

function unknownKind(member: string): ApiError {
  return invalidArgument(`The member ${member} is of an unknown type. Please set a valid type prefix for the member.`);
}
