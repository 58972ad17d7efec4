// A sentence that is true of many findings is said once.
import { ABSENT_AUTHORS } from './authors.ts';
import { type DangerLine, totalOf } from './danger-kinds.ts';
import type { EntryDetail } from './details.ts';
import type { Entry, Section, View } from './view.ts';

const MANY = 4;

/** Joins the unmanaged resources that have the same danger, and still names each. */
export function withSharedDangersOnce(dangers: readonly DangerLine[]): readonly DangerLine[] {
  const alike = Map.groupBy(dangers, (one) => (one.shortName === undefined ? one : `${one.kind} ${one.text}`));
  return [...alike.values()].flatMap((members) => {
    const [first] = members;
    if (first === undefined || members.length < MANY) return members;
    const text = `${first.text}: ${members.map(({ shortName }) => shortName).join(', ')}`;
    return { ...first, name: `${members.length} resources`, text, sentence: text, count: totalOf(members) };
  });
}

/** Fewer neighbours are more easily read if each is complete. */
const MANY_NEIGHBOURS = 10;

/** An author or a remark that many findings in a row have stands only with the first. */
export function withSharedLinesOnce(shown: View): View {
  const once = (section: Section): Section => {
    if (section.layout !== 'list') return section;
    const streaks = streaksByLine(section.entries);
    const entries = section.entries.map((item, at) => {
      const told = <Line>(line: Line): readonly (Line | string)[] => {
        const streak = streaks[at]?.get(line);
        if (streak === undefined || streak.length < MANY_NEIGHBOURS) return [line];
        return streak.start === at ? [`this and the next ${streak.length - 1}: ${streak.line}`] : [];
      };
      return { ...item, details: item.details.flatMap(told), remarks: item.remarks.flatMap(told) };
    });
    return { ...section, entries };
  };
  return { ...shown, sections: shown.sections.map(once) };
}

/** Neighbouring entries that have the same line. */
interface Streak {
  readonly line: string;
  readonly start: number;
  length: number;
}

function streaksByLine(entries: readonly Entry[]): readonly ReadonlyMap<unknown, Streak>[] {
  const all: ReadonlyMap<string, Streak>[] = [];
  for (const [start, item] of entries.entries()) {
    const streakOf = (line: string) => all.at(-1)?.get(line) ?? { line, start, length: 0 };
    const own = new Map(sharableLines(item).map((line) => [line, streakOf(line)]));
    for (const streak of own.values()) streak.length += 1;
    all.push(own);
  }
  return all;
}

/** Only a finding has any. An orphan keeps its first line, with its own price, age and users. */
function sharableLines({ author, orphan, details, remarks }: Entry): readonly string[] {
  if (author === undefined) return [];
  return [...details.slice(orphan ? 1 : 0), ...remarks].filter((line) => typeof line === 'string');
}

/** Counts the findings for which `--who` has no author. Those with the rarer cause keep their line, and so stand out. */
export function withAbsentAuthorsOnce(shown: View): View {
  const details = shown.sections.flatMap(({ entries }) => entries.flatMap((one) => one.details));
  const frequent = ABSENT_AUTHORS.map((one) => ({ ...one, total: details.filter((own) => own === one.detail).length }))
    .filter(({ total }) => total >= MANY)
    .sort((a, b) => b.total - a.total);
  const counted = frequent.filter(({ cause }) => cause === frequent[0]?.cause);
  if (counted.length === 0) return shown;
  const stays = (own: EntryDetail) => counted.every(({ detail }) => detail !== own);
  const without = (item: Entry) => ({
    ...item,
    details: item.details.filter(stays),
    orphan: item.orphan && { ...item.orphan, about: item.orphan.about.filter(stays) },
  });
  return {
    ...shown,
    sections: shown.sections.map((one) =>
      one.layout === 'list' ? { ...one, entries: one.entries.map(without) } : one,
    ),
    closing: [...counted.map(({ ofMany, total }) => ofMany(total)), ...shown.closing],
  };
}
