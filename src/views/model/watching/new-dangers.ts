// The news of `orphans`. A known resource shows only its new grants, keys and dangers, and counts the others.

import {
  distinctAuthors,
  type OrphanDanger,
  type UnmanagedEntry,
} from '../../../core/documents/authors-and-unmanaged.ts';
import { hasOrphans, type OrphansReport } from '../../../core/documents/reports.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { count, escapeText } from '../../text.ts';
import { authorTexts } from '../authors.ts';
import { DANGERS } from '../danger-kinds.ts';
import { type Ending, ending } from '../ending.ts';
import { orphansEnding, orphansView, type WrittenRemoval } from '../verbs/orphans.ts';
import type { Detail, Entry, Section, View } from '../view.ts';
import { revokeLinesFor } from './ignore-entries.ts';
import { isOrdinaryGrant, isPublicAccess } from './unmanaged-dangers.ts';

const ADMINISTERS = ' (can grant roles)';

const isKnown = ({ knownDangers }: UnmanagedEntry) => knownDangers !== undefined;

/** `news` is a report without its known findings. `verdict` takes the place of its own summary. */
export function orphansNewsView(
  news: OrphansReport,
  removal: WrittenRemoval | null,
  given: Detail,
  now: number,
  verdict: Partial<Pick<Ending, 'summary'>> = {},
): View {
  const detail = { ...given, now, isWatched: true, isNews: true };
  const own = { ...orphansEnding(news, removal, detail), ...verdict };
  const whole = { ...orphansView(news, removal, detail), ...ending(own, detail) };
  const { unmanaged } = news;
  if (!unmanaged?.resources.some(isKnown)) return withSingleGrantOnce(whole, news);
  const known = unmanaged.resources.filter(isKnown);
  const byName = new Map(known.map((one) => [escapeText(one.urn ?? one.name), one]));
  const retold = (item: Entry) => {
    const resource = item.rule === 'unmanaged' ? byName.get(item.name) : undefined;
    return resource === undefined ? item : knownEntry(item, resource, now);
  };
  // People have decided to keep the known resources, so prices and ways out are only for the others.
  const others = {
    ...news,
    unmanaged: { ...unmanaged, resources: unmanaged.resources.filter((one) => !isKnown(one)) },
  };
  const { facts = [], next = [] } =
    hasOrphans(others) || removal !== null ? orphansEnding(others, removal, detail) : {};
  const granted = known.filter(({ dangers }) => dangers?.some(({ grant }) => grant)).flatMap(({ urn }) => urn ?? []);
  const isSingle = !hasOrphans(others) && known.flatMap(({ dangers = [] }) => dangers).length === 1;
  return {
    ...whole,
    dangers: whole.dangers.map((line) => (byName.has(line.name) ? { ...line, isInEntry: true } : line)),
    worst: isSingle ? undefined : whole.worst,
    sections: mapEntries(whole, retold),
    opening: [],
    ...ending({ ...own, facts, next: [...revokeLinesFor(granted).map((label) => ({ label })), ...next] }, detail),
  };
}

/** If all the news is one administrator's grant, its own line says so, and the text does not repeat it. */
function withSingleGrantOnce(whole: View, news: OrphansReport): View {
  const isSingle = news.grants.length === 1 && !hasOrphans({ ...news, grants: [] });
  if (!isSingle || whole.dangers[0]?.kind !== 'role-gained') return whole;
  const marked = (item: Entry) =>
    item.rule === 'unrecorded-grant' ? { ...item, text: item.text + ADMINISTERS } : item;
  return {
    ...whole,
    dangers: whole.dangers.map((line) => ({ ...line, isInEntry: true })),
    worst: undefined,
    sections: mapEntries(whole, marked),
  };
}

function mapEntries({ sections }: View, change: (item: Entry) => Entry): readonly Section[] {
  return sections.map((one) => (one.layout === 'list' ? { ...one, entries: one.entries.map(change) } : one));
}

function knownEntry(item: Entry, resource: UnmanagedEntry, now: number): Entry {
  const { dangers = [], knownDangers = [] } = resource;
  const hasOnlyGrants = dangers.every(({ grant }) => grant);
  const details = [
    ...dangers.flatMap((danger) => [newText(danger), ...grantAuthorTexts(danger, now)]),
    ...knownTexts(knownDangers),
    ...(hasOnlyGrants ? [] : authorTexts(resource, now, 'ever')),
  ];
  // A project's URN ends with its id, so its name adds nothing.
  const aside = resource.urn?.endsWith(`:${lastId(resource.name)}`) ? '' : (item.orphan?.aside ?? '');
  const text = [...dangers, ...knownDangers].some(isPublicAccess) ? `${aside} is public`.trimStart() : aside;
  const isFlaggedOnPage = dangers.some(isPublicAccess);
  return {
    ...item,
    text,
    details,
    briefDetails: undefined,
    orphan: item.orphan && { ...item.orphan, aside: isFlaggedOnPage ? aside : text, about: details },
  };
}

/** One short line for each author. */
function grantAuthorTexts(danger: OrphanDanger, now: number): Entry['details'] {
  const changed_by = danger.changed_by && distinctAuthors(danger.changed_by).map((one) => ({ ...one, method: '' }));
  return authorTexts(changed_by ? { changed_by } : danger, now, 'ever');
}

function newText(danger: OrphanDanger): string {
  return `new: ${escapeText(danger.text)}${gravityOf(danger)}`;
}

function gravityOf(danger: OrphanDanger): string {
  if (isOrdinaryGrant(danger) || danger.isSshKey) return '';
  const administers = danger.kind === 'role-gained' && danger.grant !== undefined;
  return administers ? ADMINISTERS : ` (${DANGERS[danger.kind].title})`;
}

/** `41 known grants, 1 known danger`. */
function knownTexts(dangers: readonly OrphanDanger[]): readonly string[] {
  const counts = [...Map.groupBy(dangers, nounOf)].map(([noun, { length }]) => count(length, `known ${noun}`));
  return counts.length === 0 ? [] : [counts.join(', ')];
}

function nounOf({ isSshKey, grant }: OrphanDanger): string {
  if (isSshKey) return 'SSH key';
  return grant === undefined ? 'danger' : 'grant';
}
