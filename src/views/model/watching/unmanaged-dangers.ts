// An old project has hundreds of grants. A report for people lists the dangerous ones, and counts the others.
import type { OrphanDanger, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { groupBy } from '../../../core/graph.ts';
import { dearestFirst } from '../../../core/prices/price.ts';
import { count, escapeText } from '../../text.ts';
import type { DangerLine } from '../danger-kinds.ts';

export const isOrdinaryGrant = ({ grant }: OrphanDanger) => grant?.isOrdinary === true;
export const isPublicAccess = ({ kind, isSshKey }: OrphanDanger) => kind === 'public-access' && !isSshKey;
const isListed = (danger: OrphanDanger) => !isOrdinaryGrant(danger) || danger.isNew === true;

export function isPublicResource({ dangers = [] }: UnmanagedEntry): boolean {
  return dangers.some(isPublicAccess);
}

/** The public resources, then those with other dangers than ordinary grants, then the dearest. */
export function worstFirst(resources: readonly UnmanagedEntry[]): readonly UnmanagedEntry[] {
  const isDangerous = ({ dangers = [] }: UnmanagedEntry) => !dangers.every(isOrdinaryGrant);
  return [
    ...resources.filter(isPublicResource),
    ...resources.filter((one) => isDangerous(one) && !isPublicResource(one)),
    ...dearestFirst(resources.filter((one) => !isDangerous(one))),
  ];
}

/** One line for each kind of danger that a resource has. A format for programs has each grant, as JSON does. */
export function unmanagedDangerLines(
  resources: readonly UnmanagedEntry[],
  isForPrograms: boolean,
): readonly DangerLine[] {
  return worstFirst(resources).flatMap(({ urn, name: id, dangers = [] }) => {
    const byKind = groupBy(isForPrograms ? dangers : dangers.filter(isListed), ({ kind }) => kind);
    return [...byKind].map(([kind, alike]): DangerLine => {
      const [name, text] = [escapeText(urn ?? id), escapeText(alike.map((one) => one.text).join('; '))];
      const line = { kind, name, shortName: escapeText(id), text, parts: [name, text], source: null, isSubtle: true };
      return alike.every(({ isSshKey }) => isSshKey) ? { ...line, heading: 'ssh-keys' } : line;
    });
  });
}

/** The grants that are not among the listed dangers. Escaped. */
export function ordinaryGrantTexts({ dangers = [] }: UnmanagedEntry): readonly string[] {
  const grants = dangers.filter((one) => !isListed(one)).flatMap(({ grant }) => grant ?? []);
  return grants.map(({ member, role }) => escapeText(`${member} has ${role}`));
}

export function ordinaryGrantsLines(resources: readonly UnmanagedEntry[]): readonly string[] {
  const { length } = resources.flatMap(ordinaryGrantTexts);
  if (length === 0) return [];
  return [`The unmanaged resources have ${count(length, 'grant')} that only -v lists.`];
}
