// An old project has hundreds of grants. A report for people lists the dangerous ones, and counts the others.
import { ranked } from '../../../core/changes/dangers.ts';
import type { OrphanDanger, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { dearestFirst } from '../../../core/prices/price.ts';
import { count, escapeText } from '../../text.ts';
import { type DangerLine, headingOf } from '../danger-kinds.ts';

export const isOrdinaryGrant = ({ grant }: OrphanDanger) => grant?.isOrdinary === true;
export const isPublicAccess = ({ kind, isSshKey }: OrphanDanger) => kind === 'public-access' && !isSshKey;
export const isAdministrator = (danger: OrphanDanger) => danger.grant?.isOrdinary === false && !isPublicAccess(danger);
const isListed = (danger: OrphanDanger) => !isOrdinaryGrant(danger) || danger.isNew === true;

export function isPublicResource({ dangers = [] }: UnmanagedEntry): boolean {
  return dangers.some(isPublicAccess);
}

/** The public resources, then those with an administrator, then those with other dangers, then the dearest. */
export function worstFirst(resources: readonly UnmanagedEntry[]): readonly UnmanagedEntry[] {
  const tests = [isPublicAccess, isAdministrator, (danger: OrphanDanger) => !isOrdinaryGrant(danger)];
  const byRank = Map.groupBy(resources, ({ dangers = [] }) => tests.findIndex((test) => dangers.some(test)));
  return [...tests.flatMap((_, rank) => byRank.get(rank) ?? []), ...dearestFirst(byRank.get(-1) ?? [])];
}

/** One line for each kind of danger that a resource has. A format for programs has each grant, in the words of JSON. */
export function unmanagedDangerLines(
  resources: readonly UnmanagedEntry[],
  isForPrograms: boolean,
): readonly DangerLine[] {
  const textOf = ({ text, standing = text, isNew }: OrphanDanger) => (isForPrograms || isNew ? text : standing);
  return worstFirst(resources).flatMap(({ urn, name: id, dangers = [] }) => {
    const byKind = Map.groupBy(isForPrograms ? dangers : dangers.filter(isListed), ({ kind }) => kind);
    return [...byKind].map(([kind, alike]): DangerLine => {
      const [name, text] = [escapeText(urn ?? id), escapeText(alike.map(textOf).join('; '))];
      const line = { kind, name, shortName: escapeText(id), text, parts: [name, text], source: null, isSubtle: true };
      if (alike.every(({ isSshKey }) => isSshKey)) return { ...line, heading: 'ssh-keys', count: alike.length };
      return kind === 'role-gained' ? { ...line, count: alike.length } : line;
    });
  });
}

/** Gravest first: an owner can do more than the holder of a key. Only a report of news knows that a role was gained. */
export function rankedDangers(dangers: readonly DangerLine[], isNews: boolean): readonly DangerLine[] {
  const isOfKeys = (line: DangerLine) => headingOf(line) === 'ssh-keys';
  return [...ranked(dangers.filter((line) => !isOfKeys(line))), ...dangers.filter(isOfKeys)].map((line) =>
    line.kind === 'role-gained' && !isNews ? { ...line, heading: 'role-granted' } : line,
  );
}

/** The grants that are not among the listed dangers. Escaped. */
export function ordinaryGrantTexts({ dangers = [] }: UnmanagedEntry): readonly string[] {
  const grants = dangers.filter((one) => !isListed(one)).flatMap(({ grant }) => grant ?? []);
  return grants.map(({ member, role }) => escapeText(`${member} has ${role}`));
}

export function ordinaryGrantsLines(resources: readonly UnmanagedEntry[]): readonly string[] {
  const { length } = resources.flatMap(ordinaryGrantTexts);
  if (length === 0) return [];
  return [`Not listed: ${count(length, 'ordinary grant')} (-v).`];
}
