// The nodes and edges of a view, for DOT, Mermaid and the page.
import { DANGERS, type DangerHeading, headingOf } from '../model/danger-kinds.ts';
import type { Entry, Ink, Resource, Section, View } from '../model/view.ts';
import { plural } from '../model/words.ts';
import { count, escapeText } from '../text.ts';

/** An entry with its resource. */
export interface Member {
  readonly entry: Entry;
  readonly resource: Resource;
  readonly tone: Tone;
  /** Gravest first. */
  readonly dangers: readonly DangerHeading[];
}

/** One step, or several that are folded into one. Its strings are escaped. */
export interface Node {
  /** Letters, digits and underscores, and never a keyword of DOT or Mermaid. */
  readonly id: string;
  readonly name: string;
  readonly text: string;
  /** The gravest among its members. */
  readonly tone: Tone;
  readonly danger: DangerHeading | null;
  readonly members: readonly Member[];
}

/** `from` runs before `to`. `isOrderOnly`: `to` runs even if `from` fails. */
export interface Edge {
  readonly from: Node;
  readonly to: Node;
  readonly isOrderOnly: boolean;
}

export interface Drawing {
  readonly nodes: readonly Node[];
  readonly edges: readonly Edge[];
  /** A sentence that says how steps were folded. Null: each has a node of its own. */
  readonly folding: string | null;
}

/** Gravest first. */
export const TONES = ['remove', 'warning', 'change', 'add', 'plain'] as const;
export type Tone = (typeof TONES)[number];

export const COLOURS: Readonly<Record<Tone, { readonly fill: string; readonly line: string }>> = {
  remove: { fill: '#fdeceb', line: '#b42318' },
  warning: { fill: '#fef4dc', line: '#8a5a00' },
  change: { fill: '#e9f1fe', line: '#1d56c4' },
  add: { fill: '#e7f6ec', line: '#15703c' },
  plain: { fill: '#f6f7f9', line: '#6b7280' },
};

const TONE_OF: Readonly<Record<Ink, Tone>> = {
  add: 'add',
  change: 'change',
  remove: 'remove',
  error: 'remove',
  warning: 'warning',
  info: 'plain',
  dim: 'plain',
  bold: 'warning',
};

/** An entry without an ink of its own has that of its section. */
export function toneOf({ ink, status }: Entry, section: Section): Tone {
  if (ink !== 'info') return TONE_OF[ink];
  return status === 'ok' || section.layout === 'steps' ? 'plain' : TONE_OF[section.ink ?? 'info'];
}

/** One for each resource that has an entry. The first entry counts, except in a log. */
export function membersOf(view: View): readonly Member[] {
  const byKey = new Map(view.resources().map((resource) => [resource.key, resource]));
  const dangers = Map.groupBy(view.dangers, ({ name, resource = name }) => resource);
  const members = new Map<Resource, Member>();
  for (const section of view.sections) {
    for (const entry of section.entries) {
      const resource = entry.resource === undefined ? undefined : byKey.get(entry.resource);
      if (resource === undefined || (members.has(resource) && section.layout !== 'history')) continue;
      const kinds = new Set((dangers.get(resource.key) ?? dangers.get(entry.name))?.map(headingOf));
      members.set(resource, { entry, resource, tone: toneOf(entry, section), dangers: [...kinds] });
    }
  }
  return [...members.values()];
}

const RULE_WORDS: ReadonlyMap<string, string> = new Map([
  ['update', 'change'],
  ['none', 'unchanged'],
  ['noop', 'unchanged'],
  ['open_edit', 'with an open edit'],
  ['unknown', 'not read'],
  ['orphan', 'orphaned'],
  ['undeclared', 'no longer declared'],
]);

/** An entry's `rule` for people. */
export function ruleWords(rule: string): string {
  return RULE_WORDS.get(rule) ?? rule.replace(/[_-]/g, ' ');
}

function apiOf({ resource }: Member): string {
  return escapeText(resource.urn?.split(':')[1] ?? 'others');
}

/** Names a member's kind, with its API where two APIs use the word: a machine and a database are both an instance. */
export function kindNames(members: readonly Member[]): (member: Member) => string {
  const withUrn = members.filter(({ resource }) => resource.urn !== null);
  const namesakes = [...Map.groupBy(withUrn, ({ resource }) => resource.kind)];
  const shared = new Set(namesakes.filter(([, same]) => new Set(same.map(apiOf)).size > 1).map(([kind]) => kind));
  return (member) => (shared.has(member.resource.kind) ? `${apiOf(member)} ` : '') + member.resource.kind;
}

interface Fold {
  readonly folding: string;
  nameOf(member: Member, kind: string): string;
}

/** Finest first. The last one leaves a dozen nodes at most. */
const FOLDS: readonly Fold[] = [
  { folding: 'The instances of a loop share a box.', nameOf: ({ resource }) => escapeText(resource.loop) },
  { folding: 'Resources of one kind share a box.', nameOf: (_, kind) => plural(kind) },
  { folding: 'Resources of one API share a box.', nameOf: apiOf },
  { folding: 'Steps with the same change share a box.', nameOf: ({ entry }) => ruleWords(entry.rule) },
];

/** The finest drawing that `fits`, else the coarsest. Steps that `--target` or `when` leave out are not in it. */
export function drawingOf(all: readonly Member[], fits: (drawing: Drawing) => boolean = () => true): Drawing {
  const members = all.filter(({ entry }) => entry.rule !== 'skipped' || entry.status !== 'skipped');
  let drawing = connected(new Map(members.map((member) => [member.resource.key, [member]])), null);
  const kindName = kindNames(members);
  for (const { folding, nameOf } of FOLDS) {
    if (fits(drawing)) break;
    drawing = connected(
      Map.groupBy(members, (member) => nameOf(member, kindName(member))),
      folding,
    );
  }
  return drawing;
}

function connected(groups: ReadonlyMap<string, readonly Member[]>, folding: string | null): Drawing {
  const newId = idMaker();
  const nodes = [...groups].map(([name, members]) => nodeOf(newId(name), name, members));
  const byKey = new Map(nodes.flatMap((node) => node.members.map(({ resource }) => [resource.key, node] as const)));
  const earlier = (to: Node, which: 'needs' | 'after') => {
    const found = to.members.flatMap(({ resource }) => resource[which].flatMap((key) => byKey.get(key) ?? []));
    return new Set(found.filter((from) => from !== to));
  };
  const needs = new Map(nodes.map((node) => [node, earlier(node, 'needs')]));
  const edges = nodes.flatMap((to) => {
    const after = earlier(to, 'after');
    const direct = needs.get(to) ?? new Set();
    for (const implied of impliedNeeds(to, needs, after.size > 0)) {
      direct.delete(implied);
      after.delete(implied);
    }
    return [...new Set([...direct, ...after])].map((from) => ({ from, to, isOrderOnly: !direct.has(from) }));
  });
  return { nodes, edges, folding };
}

/**
 * All that a node needs by way of another. An arrow from there would say nothing new, and nearly every step would have
 * one from its project. Folded nodes can form circles, so no node counts as implied by itself.
 */
function impliedNeeds(
  node: Node,
  needs: ReadonlyMap<Node, ReadonlySet<Node>>,
  hasOrderOnly: boolean,
): ReadonlySet<Node> {
  const implied = new Set<Node>();
  const direct = needs.get(node) ?? new Set();
  if (direct.size <= 1 && !hasOrderOnly) return implied;
  for (const start of direct) {
    const open = implied.has(start) ? [] : [start];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      for (const further of needs.get(next) ?? []) {
        if (further === node || further === start || implied.has(further)) continue;
        implied.add(further);
        open.push(further);
      }
    }
  }
  return implied;
}

/** Gravest first. */
export function dangersAmong(members: readonly Member[]): readonly DangerHeading[] {
  const ranks = Object.keys(DANGERS);
  return [...new Set(members.flatMap(({ dangers }) => dangers))].sort((a, b) => ranks.indexOf(a) - ranks.indexOf(b));
}

function nodeOf(id: string, name: string, members: readonly Member[]): Node {
  const tone = TONES.find((one) => members.some((member) => member.tone === one)) ?? 'plain';
  const [danger = null] = dangersAmong(members);
  const [only] = members;
  if (only !== undefined && members.length === 1) {
    const { entry } = only;
    return { id, name: `${entry.sign} ${entry.name}`.trim(), text: entry.text, tone, danger, members };
  }
  const counts = tally(members).map(({ phrase }) => phrase);
  return { id, name, text: counts.join(', '), tone, danger, members };
}

const VERBS = ['create', 'update', 'move', 'undelete', 'replace', 'delete', 'adopt'];

/** Counts by `rule`, gravest first. */
export function tally(members: readonly Pick<Member, 'entry' | 'tone'>[]) {
  const counts = [...Map.groupBy(members, ({ entry }) => entry.rule)].map(([rule, same]) => ({
    rule,
    words: ruleWords(rule),
    tone: same[0]?.tone ?? 'plain',
    size: same.length,
    phrase:
      rule === 'ok'
        ? count(same.length, 'resource')
        : `${same.length} ${VERBS.includes(rule) ? 'to ' : ''}${ruleWords(rule)}`,
  }));
  return counts.sort((a, b) => TONES.indexOf(a.tone) - TONES.indexOf(b.tone));
}

const LONGEST_ID = 60;

function idMaker(): (name: string) => string {
  const uses = new Map<string, number>();
  return (name) => {
    const stem = ['n', ...(name.match(/[A-Za-z0-9]+/g) ?? [])].join('_').slice(0, LONGEST_ID);
    const use = (uses.get(stem) ?? 0) + 1;
    uses.set(stem, use);
    // No stem has two underscores in a row.
    return use === 1 ? stem : `${stem}__${use}`;
  };
}
