// An unmanaged resource in one line, for reports and for the header of a clean-up.
import { orphanPriceText } from '../prices/price-text.ts';
import type { ResourceUser, UnmanagedEntry } from './authors-and-unmanaged.ts';

export const UNSEEN_USERS = 'Applications, other projects and changes by hand may use a resource unseen.';

/** `2000 GB pd-ssd; made 2023-11-02; owner=bob; no user found`. Empty if nothing is known. It is not escaped. */
export function unmanagedLine(resource: UnmanagedEntry): string {
  const { summary, created_at, labels = {} } = resource;
  const parts = [
    orphanPriceText(resource),
    summary,
    created_at && `made ${created_at.slice(0, 10)}`,
    labelsText(labels),
    usersText(resource),
  ];
  return parts.filter(Boolean).join('; ');
}

export const NO_USER = 'no user found';
export const MOST_USERS = 3;

export function usersText({ used_by, hasUncheckedUsers, canBeUsed }: UnmanagedEntry): string {
  const users = used_by ?? [];
  if (users.length === 0) return hasUncheckedUsers ? 'users not checked' : canBeUsed ? NO_USER : '';
  const more = users.length > MOST_USERS ? ` and ${users.length - MOST_USERS} more` : '';
  const unchecked = hasUncheckedUsers ? '; other users not checked' : '';
  return `used by ${users.slice(0, MOST_USERS).map(userText).join(', ')}${more}${unchecked}`;
}

/** `checkout (stack prod)`, Terraform's address, or `instances/quick-test` for a resource without an owner. */
export function userText({ urn, stack, address, name }: ResourceUser): string {
  const [, , kind = '', ...path] = (urn ?? '').split(':');
  const own = address ?? `${kind.replace(/.*\./, '')}/${(name ?? path.join(':')).replace(/.*\/(?![A-Z]+$)/, '')}`;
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
