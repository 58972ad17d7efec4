// The worst findings of `orphans`: counted for its summary, and named for its last screen and its page's headline.
import type { OrphanDanger, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { isDangerousGrant, type OrphansReport, type UncoveredGrant } from '../../../core/documents/reports.ts';
import { count, escapeText } from '../../text.ts';
import { isAdministrator, isOrdinaryGrant, isPublicAccess, isPublicResource } from './unmanaged-dangers.ts';

const isOther = (one: OrphanDanger) =>
  !(isOrdinaryGrant(one) || isPublicAccess(one) || isAdministrator(one) || one.isSshKey);

function administrators(resources: readonly UnmanagedEntry[], grants: readonly UncoveredGrant[]): readonly string[] {
  const ofResources = resources.flatMap(({ dangers = [] }) => dangers.filter(isAdministrator));
  const all = [
    ...grants.filter((one) => isDangerousGrant(one) && !one.isPublic),
    ...ofResources.flatMap(({ grant }) => grant ?? []),
  ];
  return [...new Set(all.map(({ member }) => member))];
}

/** ` (17 public, 1 administrator, 4 SSH keys)`, to follow a count. Empty if nothing is dangerous. */
export function worstCounts(resources: readonly UnmanagedEntry[], grants: readonly UncoveredGrant[]): string {
  const counted = (number: number, noun: string, nouns?: string) => (number === 0 ? [] : [count(number, noun, nouns)]);
  const dangers = resources.flatMap((one) => one.dangers ?? []);
  const open = resources.filter(isPublicResource).length + grants.filter(({ isPublic }) => isPublic).length;
  const ofAccess = [
    ...counted(open, 'public', 'public'),
    ...counted(administrators(resources, grants).length, 'administrator'),
    ...counted(dangers.filter(({ isSshKey }) => isSshKey).length, 'SSH key'),
  ];
  const all = [
    ...ofAccess,
    ...counted(dangers.filter(isOther).length, ofAccess.length === 0 ? 'danger' : 'other danger'),
  ];
  return all.length === 0 ? '' : ` (${all.join(', ')})`;
}

/** More would make a headline a paragraph. The summary counts them all. */
const MOST_SORTS = 2;
const MOST_NAMES = 4;

function firstNames(names: readonly string[]): string {
  const rest = names.length - MOST_NAMES;
  return escapeText(names.slice(0, MOST_NAMES).join(', ')) + (rest > 0 ? ` and ${rest} more` : '');
}

/** `Look first at b/acme-site (public); user:ann@acme.example (administrator).` Undefined if nothing is dangerous. */
export function worstOrphans({ grants, unmanaged }: OrphansReport): string | undefined {
  const resources = unmanaged?.resources ?? [];
  const having = (test: (danger: OrphanDanger) => unknown) =>
    resources.filter(({ dangers }) => dangers?.some(test)).map(({ name }) => name);
  const publicGrants = grants.filter(({ isPublic }) => isPublic).map(({ resource }) => resource);
  const admins = administrators(resources, grants);
  const sorts: readonly (readonly [string, readonly string[]])[] = [
    ['public', [...new Set([...having(isPublicAccess), ...publicGrants])]],
    [admins.length === 1 ? 'administrator' : 'administrators', admins],
    ['SSH keys', having(({ isSshKey }) => isSshKey)],
    ['dangerous settings', having(isOther)],
  ];
  const named = sorts.filter(([, names]) => names.length > 0).slice(0, MOST_SORTS);
  const texts = named.map(([sort, names]) => `${firstNames(names)} (${sort})`);
  return texts.length === 0 ? undefined : `Look first at ${texts.join('; ')}.`;
}
