// Organisations, folders and projects, each with what changes in it.

import type { HierarchyNode } from '../../core/documents/hierarchy.ts';
import { dangersAmong, TONES, tally } from '../graph/drawing.ts';
import { foldsOf } from '../model/folds.ts';
import { gravestFlags } from './dangers.ts';
import { rowElement } from './entries.ts';
import { foldable, foldElement } from './folds.ts';
import { type Content, html, type Markup } from './markup.ts';
import type { Row, Rows } from './rows.ts';

/** The tree starts as an overview of about this many lines. */
const OPEN_LINES = 45;
const FEW_ROOTS = 3;
const BY_NAME = new Intl.Collator('en', { numeric: true });
const KIND_ORDER: readonly HierarchyNode['kind'][] = ['organisation', 'folder', 'project', 'billing account'];

export function treeSection(rows: Rows): Content {
  const placed = rows.all.filter(({ member }) => member !== null);
  if (placed.length === 0) return null;
  const isLog = placed.some(({ section }) => section.layout === 'history');
  const openLevels = levelsThatFit(shownLines(placed));
  const notes = new Set(placed.flatMap(({ section }) => (section.note ? `${section.title}: ${section.note}` : [])));

  const branch = (inside: readonly Row[], depth: number): Content => {
    const own = inside.filter(({ path }) => path.length === depth);
    const deeper = inside.filter(({ path }) => path.length > depth);
    const inner = [...Map.groupBy(deeper, ({ path }) => `${path[depth]?.kind} ${path[depth]?.name}`).values()]
      .flatMap((members) => {
        const place = members[0]?.path[depth];
        return place === undefined ? [] : { place, members };
      })
      .sort((a, b) => byKindAndName(a.place, b.place));
    const places = inner.map(({ place, members }) =>
      placeElement(
        place,
        members,
        depth < openLevels || members.some(({ startsOpen }) => startsOpen),
        branch(members, depth + 1),
      ),
    );
    const elements = foldsOf(gravestFirst(own), foldable).map((fold) =>
      foldElement(fold, (row) => rowElement(row, rows, isLog)),
    );
    return depth === 0 ? [places, elements] : [elements, places];
  };

  return html`<section class="group" id="resources">
    <div class="heading"><h2>${isLog ? 'Resources, by their last fact' : 'Resources'} <span class="count">${placed.length}</span></h2>
    <button type="button" id="expand" class="scripted">Expand all</button></div>
    <div class="card tree">${branch(placed, 0)}</div>
    ${[...notes].map((note) => html`<p class="note">${note}</p>`)}
  </section>`;
}

/** One row for each line that the tree has if all its places are open. */
function shownLines(rows: readonly Row[]): readonly Row[] {
  const byPlace = Map.groupBy(
    rows.filter(({ isQuiet }) => !isQuiet),
    ({ path }) => JSON.stringify(path),
  );
  return [...byPlace.values()].flatMap((own) => foldsOf(own, foldable).map(([first]) => first));
}

/** How many levels of places start open. A few outermost places always do. */
function levelsThatFit(rows: readonly Row[]): number {
  const linesWith = (levels: number) =>
    new Set(rows.map(({ id, path }) => (path.length <= levels ? id : JSON.stringify(path.slice(0, levels + 1))))).size;
  const deepest = rows.reduce((most, { path }) => Math.max(most, path.length), 0);
  let levels = linesWith(0) <= FEW_ROOTS ? Math.min(1, deepest) : 0;
  while (levels < deepest && (linesWith(levels) === 1 || linesWith(levels + 1) <= OPEN_LINES)) levels += 1;
  return levels === deepest ? Number.POSITIVE_INFINITY : levels;
}

function byKindAndName(a: HierarchyNode, b: HierarchyNode): number {
  return KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || BY_NAME.compare(a.name, b.name);
}

function gravestFirst(rows: readonly Row[]): readonly Row[] {
  const isDangerous = ({ member }: Row) => Number(Boolean(member?.dangers.length));
  return rows.toSorted((a, b) => isDangerous(b) - isDangerous(a) || TONES.indexOf(a.tone) - TONES.indexOf(b.tone));
}

function placeElement(
  { kind, name }: HierarchyNode,
  inside: readonly Row[],
  isOpen: boolean,
  content: Content,
): Markup {
  const counts = tally(inside.filter(({ isQuiet }) => !isQuiet)).map(
    ({ tone, phrase }) => html`<span class="tally ${tone}">${phrase}</span> `,
  );
  const dangers = dangersAmong(inside.flatMap(({ member }) => member ?? []));
  return html`<details class="group place"${isOpen && html` open`}>
    <summary><span><span class="kind">${kind}</span> <b>${name}</b> ${gravestFlags(dangers)}</span> <span class="tallies">${counts}</span></summary>
    <div class="inside">${content}</div>
  </details>`;
}
