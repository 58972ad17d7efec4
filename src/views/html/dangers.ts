import { compareText } from '../../core/graph.ts';
import { kindNames } from '../graph/drawing.ts';
import {
  DANGERS,
  type DangerHeading,
  type DangerLine,
  headingOf,
  inReviewOrder,
  isSensitiveRole,
  totalOf,
} from '../model/danger-kinds.ts';
import type { View } from '../model/view.ts';
import { plural } from '../model/words.ts';
import { count } from '../text.ts';
import { type Content, html, type Markup } from './markup.ts';
import type { Rows } from './rows.ts';

/** For a reviewer who has not read the manual. */
const MEANINGS: Readonly<Record<DangerHeading, string>> = {
  'data-loss': 'Their data is deleted.',
  'starts-empty': 'Created in the place of a resource with data.',
  replacement: 'Deleted, then created again.',
  deletion: 'Not known to hold data.',
  'other-stack': 'Another stack owns them.',
  'managed-elsewhere': 'Their manager may still need them.',
  'new-code': 'The playbook may name other code.',
  'data-expiry': 'The cloud deletes data later.',
  irreversible: 'A revert does not undo them.',
  'stopped-workload': 'May stop or restart.',
  'public-access': 'Can be reached from outside.',
  'ssh-keys': 'Their holders can log in to machines.',
  'wider-access': 'More is allowed, without a new grant.',
  'broad-role': 'Somebody can change everything there, or grant roles.',
  'protection-off': 'A safeguard no longer applies.',
  move: 'Other grants and policies apply.',
  'role-gained': 'Somebody gets new access.',
  'role-granted': 'Somebody has this access.',
  'role-lost': 'Somebody loses access.',
  'dropped-field': 'Still live, but not declared.',
  'outside-change': 'Edits by others are overwritten.',
};
const GRAVE: readonly DangerHeading[] = [
  'data-loss',
  'replacement',
  'deletion',
  'other-stack',
  'public-access',
  'broad-role',
];
export const dangerTone = (kind: DangerHeading) => (GRAVE.includes(kind) ? 'remove' : 'warning');

/** A closed place has room for few flags. An ordinary deletion must not hide a public grant, or a new owner. */
const FIRST_FLAGS: readonly DangerHeading[] = ['data-loss', 'public-access', 'broad-role'];

export function gravestFlags(kinds: readonly DangerHeading[]): readonly Markup[] {
  const first = FIRST_FLAGS.filter((kind) => kinds.includes(kind));
  const others = kinds.filter((kind) => !first.includes(kind));
  const sorted = [
    ...others.filter((kind) => !DANGERS[kind].isPlain),
    ...others.filter((kind) => DANGERS[kind].isPlain),
  ];
  return [...first, ...sorted].slice(0, FIRST_FLAGS.length).map(dangerFlag);
}

export function dangerFlag(kind: DangerHeading): Markup {
  return html`<span class="flag ${dangerTone(kind)}">${DANGERS[kind].title}</span> `;
}

/** More kinds than this may not fit on the first screen, so a row of counts comes first. A plan's summary has them. */
const KINDS_AT_A_GLANCE = 4;

export function dangersSection(view: View, rows: Rows, id = 'dangers', title = 'Dangers'): Content {
  const { sections } = view;
  const isPlan = view.afterHeadline !== undefined;
  const { first, last } = isPlan ? inReviewOrder(view.dangers) : { first: view.dangers, last: [] };
  const dangers = [...first, ...last];
  if (dangers.length === 0) {
    const hasChanges = sections.some(
      ({ layout, entries }) => layout === 'steps' && entries.some(({ status }) => status === 'changes'),
    );
    const text = 'No dangers found: no deletion, replacement, move, change of roles or known kind of public access.';
    return hasChanges && html`<p class="no-dangers add">${text}</p>`;
  }
  const kinds = [...Map.groupBy(dangers, headingOf)];
  const tiles = kinds.map(
    ([kind, members]) =>
      html`<li><a class="tile ${dangerTone(kind)}" href="#${kind}"><b>${totalOf(members)}</b> ${DANGERS[kind].title}</a></li>`,
  );
  const groups = kinds.map(
    ([kind, members]) => html`<div class="danger ${dangerTone(kind)}" id="${kind}">
      <div class="sort"><h3><b>${totalOf(members)}</b> ${DANGERS[kind].title}</h3><p>${MEANINGS[kind]}</p></div>
      <ul>${dangerItems(members, rows)}</ul>
    </div>`,
  );
  return html`<section id="${id}" aria-labelledby="${id}-title">
    <h2 id="${id}-title">${title}</h2>
    ${!isPlan && kinds.length > KINDS_AT_A_GLANCE && html`<ul class="tiles">${tiles}</ul>`}
    <div class="card">${groups}</div>
  </section>`;
}

/** A longer list folds what is alike. */
const LISTED = 6;
const SMALLEST_FOLD = 3;

/** The one that differs must not drown among two hundred that don't: broad roles come first, then the rare. */
function dangerItems(dangers: readonly DangerLine[], rows: Rows): readonly Markup[] {
  const item = (danger: DangerLine) => {
    const { name, text } = danger;
    const row = rows.named(danger);
    const link = row === undefined ? html`<code>${name}</code>` : html`<a href="#${row.id}">${name}</a>`;
    const place = row?.path.at(-1);
    const where = place !== undefined && !text.includes(place.name) && ` in ${place.kind} ${place.name}`;
    return html`<li><span>${text}${where}</span> <span class="links">${link}</span></li>`;
  };
  if (dangers.length <= LISTED) return dangers.map(item);
  const kindName = kindNames(rows.members);
  const likenessOf = (danger: DangerLine) => {
    if (danger.shortName !== undefined) return danger.text;
    const member = rows.named(danger)?.member;
    return roleOf(danger) ?? (member ? kindName(member) : undefined);
  };
  const alike = [...Map.groupBy(dangers, likenessOf)];
  const isBroad = ([first]: readonly DangerLine[]) => Number(isSensitiveRole((first && roleOf(first)) ?? ''));
  alike.sort(([x = '', a], [y = '', b]) => isBroad(b) - isBroad(a) || a.length - b.length || compareText(x, y));
  return alike.flatMap(([likeness = 'resource', members]) =>
    members.length < SMALLEST_FOLD
      ? members.map(item)
      : html`<li><details><summary><span>${foldWords(likeness, members, rows)}</span></summary><ul>${members.map(item)}</ul></details></li>`,
  );
}

/** A grant's parts are its member, its role and its resource. */
function roleOf({ parts }: DangerLine): string | undefined {
  return parts.length === 3 ? parts[1] : undefined;
}

function foldWords(likeness: string, members: readonly DangerLine[], rows: Rows): Markup {
  if (members.every(({ shortName }) => shortName !== undefined))
    return html`<b>${members.length} resources</b>: ${likeness}`;
  if (members.every((danger) => roleOf(danger) === undefined)) {
    const places = members.map((danger) => rows.named(danger)?.path.at(-1)?.name ?? '');
    const where = places.includes('') ? '' : ` in ${named(places, 'place')}`;
    return html`<b>${members.length} ${plural(likeness)}</b>${where}`;
  }
  const part = (index: number) => members.map(({ parts }) => parts[index] ?? '');
  const resources = members.map(({ grantedOn = '' }) => grantedOn);
  return html`<b>${members.length} × ${likeness}</b> for ${named(part(0), 'member')} on ${named(resources, 'resource')}`;
}

const NAMED = 3;

/** A few are named, and more are counted. */
function named(names: readonly string[], noun: string): string {
  const distinct = [...new Set(names)];
  return distinct.length <= NAMED ? distinct.join(', ') : count(distinct.length, noun);
}
