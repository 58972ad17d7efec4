// An unmanaged resource in one line, for reports and for the header of a clean-up.

import { orphanPriceText } from '../prices/price-text.ts';
import { lastKey } from '../text/last-part.ts';
import type { OrphanAccess, PlainGrant, ResourceUser, UnmanagedEntry } from './authors-and-unmanaged.ts';

export const UNSEEN_USERS = 'Applications, other projects and changes by hand may use a resource unseen.';

interface Wording {
  /** Names no roles, and of several members only the service accounts: they tell which programs use it. */
  readonly isShort?: boolean;
  /** With 0, a short line only counts the grants. It still names one user that is a resource. */
  readonly mostNames?: number;
  /** No total follows, so the line itself says that its price is a list price. */
  readonly hasOnlyPrice?: boolean;
}

/** `2000 GB pd-ssd; made 2023-11-02; owner=bob; no dependents found`. Empty if nothing is known. It is not escaped. */
export function unmanagedLine(resource: UnmanagedEntry, wording: Wording = {}): string {
  const { summary, created_at, labels = {} } = resource;
  const parts = [
    orphanPriceText(resource, wording.hasOnlyPrice),
    summary,
    created_at && `made ${created_at.slice(0, 10)}`,
    labelsText(labels),
    usersText(resource, wording),
  ];
  return parts.filter(Boolean).join('; ');
}

export const NO_DEPENDENTS = 'no dependents found';
export const MOST_USERS = 3;

export function usersText(resource: UnmanagedEntry, wording: Wording): string {
  const { used_by, hasUncheckedUsers, canBeUsed, cloudKnowsUsers, access } = resource;
  const users = used_by ?? [];
  const ofAccess = canBeUsed && access ? accessTexts(access, wording) : [];
  if (users.length === 0 && hasUncheckedUsers) return [...ofAccess, 'dependents not checked'].join('; ');
  if (users.length === 0) return ofAccess.join('; ') || (cloudKnowsUsers ? NO_DEPENDENTS : '');
  const unchecked = hasUncheckedUsers ? '; other dependents not checked' : '';
  return `used by ${userList(users, wording)}${unchecked}`;
}

function userList(users: readonly ResourceUser[], { isShort, mostNames = MOST_USERS }: Wording): string {
  if (!isShort) return firstOf(users.map(userText));
  if (mostNames === 0 && users.every(({ member }) => member)) return counted(users.length, 'grant').join();
  const texts = users.map((user) => (user.member ? `a grant to ${memberName(user.member)}` : userText(user)));
  return firstOf([...new Set(texts)], Math.max(mostNames, 1));
}

const counted = (count: number, noun: string) => (count === 0 ? [] : [`${count} ${noun}${count === 1 ? '' : 's'}`]);

function firstOf(names: readonly string[], most = MOST_USERS, total = names.length): string {
  const named = names.slice(0, most);
  return named.join(', ') + (total > named.length ? ` and ${total - named.length} more` : '');
}

/** `has 2 roles, 1 key`, `granted to checkout`, and who may act as an account by a role on its project or folder. */
function accessTexts({ roles, keys, grants }: OrphanAccess, wording: Wording): readonly string[] {
  const own = [counted(roles.length, 'role'), counted(keys, 'key')].flat();
  const [direct, inherited] = [grants.filter((one) => !one.isInherited), grants.filter((one) => one.isInherited)];
  return [
    ...(own.length === 0 ? [] : [`has ${own.join(', ')}`]),
    ...(direct.length === 0 ? [] : [`granted to ${membersText(direct, wording)}`]),
    ...(inherited.length === 0 ? [] : [`usable by ${membersText(inherited, wording)} (inherited role)`]),
  ];
}

function membersText(grants: readonly PlainGrant[], { isShort, mostNames }: Wording): string {
  const members = memberNames(grants);
  const total = counted(members.length, 'member').join();
  if (mostNames === 0) return total;
  if (!isShort || members.length === 1) return firstOf(members);
  const accounts = memberNames(grants.filter(({ member }) => member.startsWith('serviceAccount:')));
  return accounts.length === 0 ? total : firstOf(accounts, mostNames, members.length);
}

function memberNames(grants: readonly PlainGrant[]): readonly string[] {
  return [...new Set(grants.map(({ member }) => memberName(member)))];
}

const memberName = (member: string) => member.replace(/^serviceAccount:([^@]+).*|^(?:user|group):/, '$1');

/** Each grant of the resource, for the header of a clean-up. The lines are not escaped. */
export function accessLines({ access }: UnmanagedEntry): readonly string[] {
  return [
    ...(access?.roles ?? []).map(({ role, resource }) => `Has ${role} on ${resource}`),
    ...(access?.grants ?? []).map((grant) => `Grants ${grantText(grant)}`),
  ];
}

export function grantText({ role, member, resource, isInherited }: PlainGrant): string {
  return `${role} to ${member}${isInherited ? ` on ${resource}` : ''}`;
}

/** `checkout (stack prod)`, Terraform's address, or `instances/quick-test` for a resource without an owner. */
export function userText({ urn, stack, address, name, text }: ResourceUser): string {
  if (text !== undefined) return text;
  const [, , kind = '', ...path] = (urn ?? '').split(':');
  const own = address ?? `${lastKey(kind)}/${(name ?? path.join(':')).replace(/.*\/(?![A-Z]+$)/, '')}`;
  return stack === null ? own : `${own} (stack ${stack})`;
}

const MOST_LABELS = 3;
/** These say whom to ask, so they come first. */
const TELLING_LABEL = /owner|team|contact|creat|^env|terraform/;

export function labelsText(labels: Readonly<Record<string, string>>): string {
  const keys = Object.keys(labels).sort();
  const shown = [...new Set([...keys.filter((key) => TELLING_LABEL.test(key)), ...keys])].slice(0, MOST_LABELS);
  return shown.map((key) => (labels[key] === '' ? key : `${key}=${labels[key]}`)).join(', ');
}
