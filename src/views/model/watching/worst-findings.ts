import { shortList } from '../../../core/diagnostics.ts';
import type { OrphanDanger, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { isDangerousGrant, type UncoveredGrant } from '../../../core/documents/reports.ts';
import { count, escapeText } from '../../text.ts';
import { isOrdinaryGrant, isPublicAccess, isPublicResource } from './unmanaged-dangers.ts';

interface Findings {
  readonly grants: readonly UncoveredGrant[];
  readonly unmanaged?: readonly UnmanagedEntry[];
  /** The number of owned resources with a dangerous change. */
  readonly modified?: number;
}

/** `Look first at 17 public resources; 1 grant of roles/owner.` Undefined if nothing is dangerous. */
export function worstLine({ grants, unmanaged = [], modified = 0 }: Findings): string | undefined {
  const dangers = unmanaged.flatMap((one) => one.dangers ?? []).filter((one) => !isOrdinaryGrant(one));
  const roles = [
    ...grants.filter((one) => isDangerousGrant(one) && !one.isPublic),
    ...dangers.filter((one) => !isPublicAccess(one)).flatMap(({ grant }) => grant ?? []),
  ].map(({ role }) => role);
  const settings = dangers.filter(isOfSetting);
  const parts = [
    counted(unmanaged.filter(isPublicResource).length, 'public resource'),
    counted(grants.filter(({ isPublic }) => isPublic).length, 'public grant'),
    counted(modified, 'dangerously modified resource'),
    counted(roles.length, 'grant').map((number) => `${number} of ${escapeText(shortList([...new Set(roles)]))}`),
    counted(dangers.filter(({ isSshKey }) => isSshKey).length, 'SSH key'),
  ].flat();
  const all = [...parts, ...counted(settings.length, parts.length === 0 ? 'danger' : 'other danger')];
  return all.length === 0 ? undefined : `Look first at ${all.join('; ')}.`;
}

const isOfSetting = ({ kind, grant }: OrphanDanger) => kind !== 'public-access' && grant === undefined;
const counted = (number: number, noun: string) => (number === 0 ? [] : [count(number, noun)]);
