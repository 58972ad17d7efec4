// The orphans as one table. The page's script sorts it by the ranks that its cells have.

import { MOST_USERS } from '../../core/documents/unmanaged-line.ts';
import { compareText } from '../../core/graph.ts';
import type { DangerHeading } from '../model/danger-kinds.ts';
import type { OrphanCells } from '../model/orphan-cells.ts';
import { count } from '../text.ts';
import { dangerFlag } from './dangers.ts';
import { detailElements, filterAttributes } from './entries.ts';
import { type Content, html, type Markup } from './markup.ts';
import type { Row, Rows } from './rows.ts';

/** The dangers that rank a resource above the dearest, gravest first. */
export const ACCESS_DANGERS: readonly DangerHeading[] = [
  'public-access',
  'role-gained',
  'role-granted',
  'ssh-keys',
  'protection-off',
];

type Orphan = OrphanCells & { readonly row: Row };

interface Column {
  readonly title: string;
  /** The order after the first click. */
  readonly order: 'ascending' | 'descending';
  /** An orphan without a value stays at the end, in either order. */
  hasValue(orphan: Orphan): boolean;
  compare(a: Orphan, b: Orphan): number;
  cell(orphan: Orphan): Content;
}

const PRICE: Column = {
  title: 'Price',
  order: 'descending',
  hasValue: ({ price }) => price.monthly !== null,
  // Currencies are never converted, so each has its own run.
  compare: ({ price: a }, { price: b }) => compareText(b.currency, a.currency) || (b.monthly ?? 0) - (a.monthly ?? 0),
  cell: ({ price: { figure, remark } }) => html`<b>${figure}</b> <small>${remark}</small>`,
};

const AGE: Column = {
  title: 'Age',
  order: 'descending',
  hasValue: ({ age }) => age !== null,
  compare: (a, b) => (a.age?.time ?? 0) - (b.age?.time ?? 0),
  cell: ({ age, users }) => age && html`${age.text} <small>${users === null ? 'since' : 'made'} ${age.day}</small>`,
};

/** "No dependents found" comes first. Unchecked users, roles and keys come before the first known user. */
const usersWeight = ({ users }: Orphan) => (users?.isNoneFound ? -1 : (users?.all.length ?? 0));

const USERS: Column = {
  title: 'Dependents',
  order: 'ascending',
  hasValue: ({ users }) => Boolean(users?.text),
  compare: (a, b) => usersWeight(a) - usersWeight(b),
  cell: ({ users }) => {
    if (users === null) return null;
    if (users.all.length <= MOST_USERS) return users.text;
    return html`<details><summary>${users.text}</summary><ul>${users.all.slice(MOST_USERS).map((one) => html`<li>${one}</li> `)}</ul></details>`;
  },
};

const COLUMNS = [PRICE, AGE, USERS];

export function orphansTable(rows: Rows): Content {
  const orphans = rows.all.flatMap((row): Orphan | [] => (row.entry.orphan ? { ...row.entry.orphan, row } : []));
  if (orphans.length === 0) return null;
  const ranks = new Map(COLUMNS.map((column) => [column, ranksBy(column, orphans)]));
  const byPrice = (one: Orphan) => ranks.get(PRICE)?.get(one) ?? orphans.length;
  const byDanger = ({ row }: Orphan) => {
    const at = ACCESS_DANGERS.findIndex((heading) => row.dangers.includes(heading));
    return at === -1 ? ACCESS_DANGERS.length : at;
  };
  const lines = orphans
    .toSorted((a, b) => byDanger(a) - byDanger(b) || byPrice(a) - byPrice(b))
    .map((orphan) => {
      const { row } = orphan;
      const cells = COLUMNS.map((column) => {
        const rank = ranks.get(column)?.get(orphan);
        return html`<td${rank !== undefined && html` data-rank="${rank}"`}>${column.cell(orphan)}</td> `;
      });
      // The tree has a stack's own orphan too, and counts it.
      const identity = row.member === null ? html`id="${row.id}"` : html`data-copy`;
      return html`<tr class="row" ${identity} ${filterAttributes(row)}><th scope="row">${resourceCell(orphan)}</th> ${cells}</tr>`;
    });
  const headings = COLUMNS.map(
    ({ title, order }) =>
      html`<th scope="col"><span class="unscripted">${title}</span><button type="button" class="scripted" data-order="${order}">${title}</button></th>`,
  );
  const titles = new Set(orphans.map(({ row }) => row.section.title));
  return html`<section class="group" id="orphans">
    <h2>${titles.size === 1 ? [...titles] : 'Orphaned and unmanaged'} <span class="count">${orphans.length}</span></h2>
    <div class="card"><table><thead><tr><th scope="col">Resource</th>${headings}</tr></thead><tbody>${lines}</tbody></table></div>
  </section>`;
}

/** Equal values share a rank, so that they keep the order of the column that was sorted before. */
function ranksBy({ hasValue, compare }: Column, orphans: readonly Orphan[]): ReadonlyMap<Orphan, number> {
  const ranks = new Map<Orphan, number>();
  const sorted = orphans.filter(hasValue).sort(compare);
  for (const [at, one] of sorted.entries()) {
    const last = sorted[at - 1];
    ranks.set(one, last !== undefined && compare(last, one) === 0 ? (ranks.get(last) ?? at) : at);
  }
  return ranks;
}

/** The last part of a long name tells it from its neighbours. */
function resourceCell({ row: { entry, dangers }, about, aside = entry.text, grants = [] }: Orphan): Markup {
  const { name } = entry;
  const end = name.lastIndexOf('/') + 1;
  return html`<code><span>${name.slice(0, end)}</span><b>${name.slice(end)}</b></code> <span class="text">${aside}</span> ${dangers.map(dangerFlag)}${about.map(detailElements)}${grantsFold(grants, dangers.length > 0)}`;
}

function grantsFold(grants: readonly string[], hasDangers: boolean): Content {
  const summary = count(grants.length, hasDangers ? 'other grant' : 'grant');
  const items = grants.map((grant) => html`<li>${grant}</li> `);
  return grants.length > 0 && html`<details><summary>${summary}</summary><ul>${items}</ul></details>`;
}
