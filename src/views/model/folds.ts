// Tells the parts of one step together, in every report for people. An entry without a `part` is never folded, and
// none has one under `-v` or in a format for programs.

import { compareText } from '../../core/graph.ts';
import { innerAddresses, isUrn, isWithin, withoutKeys } from '../../core/steps/address.ts';
import { lastId } from '../../core/text/last-part.ts';
import { count, displayWidth, hanging } from '../text.ts';
import { type EntryDetail, isOfField } from './details.ts';
import { FULL_NAME } from './parts.ts';
import { type Cells, type Detail, type Entry, wantsEverything } from './view.ts';
import { plural } from './words.ts';

export function foldsParts(detail: Pick<Detail, 'names' | 'verbose' | 'isAnnotated'>): boolean {
  return !wantsEverything(detail) && !detail.isAnnotated;
}

/** Never empty. */
export type Fold<Item> = readonly [Item, ...Item[]];

/**
 * Groups the parts of each step that end alike, at the place of the first. Any other item is a fold of one. `entryOf`
 * gives undefined for an item that must stay alone.
 */
export function foldsOf<Item>(
  items: readonly Item[],
  entryOf: (item: Item) => Entry | undefined,
): readonly Fold<Item>[] {
  const keyOf = (item: Item) => {
    const one = entryOf(item);
    if (one?.part === undefined || isUrn(one.name)) return item;
    const { name, sign, rule, cells, part } = one;
    return [withoutKeys(name), sign, rule, cells?.outcome, part.kind, part.fields === undefined].join('\n');
  };
  return [...Map.groupBy(items, keyOf).values()].flatMap(([first, ...rest]) =>
    first ? [[first, ...rest] as const] : [],
  );
}

/** Several parts go by their step's name. The keys of a module's use stay if all have them. */
export function nameOfFold([{ name }, ...others]: Fold<Pick<Entry, 'name'>>): string {
  if (others.length === 0) return name;
  const inner = innerAddresses(name).at(-1) ?? name;
  const step = name.slice(0, -inner.length) + withoutKeys(inner);
  return others.every((other) => isWithin(other.name, step)) ? step : withoutKeys(name);
}

/** The entry, if its row is all that it has to say. */
export function ifBare(item: Entry): Entry | undefined {
  const { details, remarks, diagnostics, sequel } = item;
  return details.length + remarks.length + diagnostics.length === 0 && sequel === undefined ? item : undefined;
}

/** Whether the entry's cells in a table have this detail. */
export function isInCells(detail: EntryDetail, { part }: Entry): boolean {
  return isOfField(detail) && detail.kind === 'field' && part?.fields?.has(detail.path ?? '') === true;
}

/** Parts of one kind in words. The total, the shared phrases and the rows together name each part, and no other. */
export interface Table {
  /** `11 grants`. */
  readonly total: string;
  /** What all parts have in common: `of roles/viewer`, `on projects/shop`. */
  readonly shared: readonly string[];
  readonly rows: readonly TableRow[];
  /** Ever shorter summaries, which leave something out. */
  readonly briefs: readonly string[];
  /** The conditions, and the members that mean everybody. No summary may leave these out. */
  readonly essentials: readonly string[];
}

interface TableRow {
  readonly text: string;
  /** It belongs to the members above it. */
  readonly isInner?: boolean;
}

/** Each `what` for each `who` on each `where`. */
type Block = Readonly<Record<keyof Cells, readonly string[]>>;

const COLUMNS = ['what', 'who', 'where', 'when'] as const;
const EVERYBODY = /^(system:)?all(Authenticated)?Users$/;

/** `11 grants`, or the kind of a single part. */
export function countedParts(entries: readonly Pick<Entry, 'part'>[]): string {
  const kind = entries[0]?.part?.kind ?? '';
  return entries.length === 1 ? kind : `${entries.length} ${plural(kind)}`;
}

export function tableOf(entries: readonly Pick<Entry, 'part'>[]): Table {
  const total = countedParts(entries);
  const all = entries.flatMap(({ part }) => part?.cells() ?? []);
  return all.some(({ who }) => who !== '') ? grantTable(total, all) : nameTable(total, all);
}

const led = (lead: string, text: string) => (text === '' ? '' : `${lead} ${text}`);
const phrase = (...words: readonly string[]) => words.filter((word) => word !== '').join(' ');

/** `3 Pub/Sub topics of projects/shop`, and then their names. */
function nameTable(total: string, all: readonly Cells[]): Table {
  const places = [...Map.groupBy(all, ({ where }) => where)].map(([where, own]) => {
    const names = own.map(({ what }) => what).sort(compareText);
    return { of: led('of', where), names: names.join(', ') };
  });
  const [{ of = '', names = '' } = {}, other] = places;
  const table = { total, shared: [], rows: [], briefs: [], essentials: [] };
  if (other !== undefined) return { ...table, rows: places.map((place) => ({ text: phrase(place.names, place.of) })) };
  if (all.length === 1) return { ...table, shared: [names, of].filter(Boolean), briefs: [phrase(total, names)] };
  const briefs = [`${total}: ${names}`, phrase(total, of)];
  return { ...table, shared: [of].filter(Boolean), rows: [{ text: names }], briefs };
}

function grantTable(total: string, all: readonly Cells[]): Table {
  const distinct = (column: keyof Cells) => [...new Set(all.map((cells) => cells[column]))];
  const only = (column: keyof Cells) => (distinct(column).length === 1 ? distinct(column).join('') : '');
  const common = { what: only('what'), who: only('who'), where: only('where'), when: only('when') };
  const afterMembers = (block: Block) => {
    const own = (column: keyof Cells) => (common[column] === '' ? block[column] : []);
    return phrase(own('what').join(', '), led('on', placeList(own('where'))), led('when', own('when').join('')));
  };
  const differsOnlyInMembers = all.every((cells) =>
    COLUMNS.every((key) => key === 'who' || cells[key] === all[0]?.[key]),
  );
  const byMembers = Map.groupBy(blocksOf(all), ({ who }) => who.join('\n'));
  const rows = [...byMembers.values()].flatMap((blocks): readonly TableRow[] => {
    const members = common.who === '' ? (blocks[0]?.who ?? []) : [];
    const texts = blocks.map(afterMembers);
    if (differsOnlyInMembers) return members.map((member) => ({ text: led('to', member) }));
    return [
      // Alone on its line, a member would seem to have the role without the condition below.
      ...(members.length === 0 ? [] : [{ text: members.join(', ') }]),
      ...texts.map((text) => ({ text: text || 'without a condition', isInner: members.length > 0 })),
    ];
  });
  const [of, to, on] = [led('of', common.what), led('to', common.who), led('on', common.where)];
  const roles = phrase(total, of || `of ${count(distinct('what').length, 'role')}`);
  const members = phrase(roles, to || `to ${count(distinct('who').length, 'member')}`);
  return {
    total,
    shared: [of, to, on, led('when', common.when)].filter(Boolean),
    rows,
    briefs: [phrase(members, on), members, roles],
    essentials: [...distinct('when').filter(Boolean), ...distinct('who').filter((member) => EVERYBODY.test(member))],
  };
}

/** Joins the grants that differ in one column: first the roles, then the resources, then the members. */
function blocksOf(all: readonly Cells[]): readonly Block[] {
  const order = (cells: Cells) => [cells.who, cells.when, cells.where, cells.what].join('\n');
  const singles = all
    .toSorted((a, b) => compareText(order(a), order(b)))
    .map(({ what, who, where, when }): Block => ({ what: [what], who: [who], where: [where], when: [when] }));
  return joinedIn('who', joinedIn('where', joinedIn('what', singles)));
}

function joinedIn(column: keyof Cells, blocks: readonly Block[]): readonly Block[] {
  const others = (block: Block) => JSON.stringify(COLUMNS.map((key) => key !== column && block[key]));
  return [...Map.groupBy(blocks, others).values()].flatMap((alike) =>
    alike.slice(0, 1).map((first) => ({ ...first, [column]: [...new Set(alike.flatMap((one) => one[column]))] })),
  );
}

/** Names the parent of several resources once: `3 topics of projects/shop: mails, orders, refunds`. */
function placeList(names: readonly string[]): string {
  const siblings = Map.groupBy(names, (name) => FULL_NAME.exec(name)?.slice(1, 3).reverse().join(' of ') ?? '');
  const lists = [...siblings].map(([parent, own]) =>
    parent === '' || own.length === 1 ? own.join(', ') : `${own.length} ${parent}: ${own.map(lastId).join(', ')}`,
  );
  return lists.join('; ');
}

/** The columns that a table has: on its first line, and on those below it. */
export interface TableRoom {
  readonly first: number;
  readonly below: number;
  /** Without a window, the first line is never broken, so that `grep` finds it. */
  readonly hasWindow: boolean | undefined;
}

/** The lines below the first are not yet indented. */
export interface TableLines {
  readonly text: string;
  readonly below: readonly string[];
}

/** The whole table. Its first line has as many of the shared phrases as fit. */
export function listed({ total, shared, rows }: Table, room: TableRoom): TableLines {
  const lines = [total];
  const append = (words: string) => {
    const joined = `${lines.at(-1)} ${words}`;
    const fits = !room.hasWindow || displayWidth(joined) <= (lines.length === 1 ? room.first : room.below);
    if (fits) lines[lines.length - 1] = joined;
    return fits;
  };
  for (const next of shared) {
    if (append(next)) continue;
    // A name that fills its line leaves its preposition on the line before.
    const [lead = '', name, more] = next.split(' ');
    const isLong = name !== undefined && more === undefined && displayWidth(next) > room.below;
    lines.push(isLong && append(lead) ? name : next);
  }
  const [text = '', ...further] = lines;
  const rest = [...further.map((line): TableRow => ({ text: line })), ...rows];
  return { text, below: rest.flatMap((row) => hanging(row.text, row.isInner ? '    ' : '', room.below)) };
}

/** The whole table, on one line if that fits. */
export function listedInRow(table: Table, room: TableRoom): TableLines {
  const [only, other] = table.rows;
  const line = `${phrase(table.total, ...table.shared)}: ${only?.text}`;
  const fits = only !== undefined && other === undefined && displayWidth(line) <= room.first;
  return fits ? { text: line, below: [] } : listed(table, room);
}

/** The longest summary that fits on one line. If that lacks an essential, the whole table. */
export function summed(table: Table, room: TableRoom): TableLines {
  const whole = listedInRow(table, room);
  if (whole.below.length === 0) return whole;
  const text = table.briefs.find((brief) => displayWidth(brief) <= room.first) ?? table.total;
  return table.essentials.every((words) => text.includes(words)) ? { text, below: [] } : whole;
}
