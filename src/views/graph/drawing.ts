// The nodes and edges of a view, for DOT, Mermaid and the page.
import { groupBy } from '../../core/graph.ts';
import { DANGERS } from '../model/danger-kinds.ts';
import type { Entry, Ink, Resource, View } from '../model/view.ts';
import { plural } from '../model/words.ts';
import { escapeText } from '../text.ts';

/** An entry with its resource. */
export interface Member {
  readonly entry: Entry;
  readonly resource: Resource;
  readonly tone: Tone;
  /** The titles of its dangers, gravest first. */
  readonly dangers: readonly string[];
}

/** One step, or several that are folded into one. Its texts are escaped. */
export interface Node {
  /** Letters, digits and underscores, and never a keyword of DOT or Mermaid. */
  readonly id: string;
  readonly name: string;
  readonly text: string;
  /** The gravest among its members. */
  readonly tone: Tone;
  readonly danger: string | null;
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
export function toneOf({ ink, status }: Entry, sectionInk: Ink = 'info'): Tone {
  if (ink !== 'info') return TONE_OF[ink];
  return status === 'ok' ? 'plain' : TONE_OF[sectionInk];
}

/** One for each resource that has an entry. Of several entries the last counts, as in a log. */
export function membersOf(view: View, resources: readonly Resource[] = view.resources()): readonly Member[] {
  const byKey = new Map(resources.map((resource) => [resource.key, resource]));
  const dangers = groupBy(view.dangers, ({ name }) => name);
  const members = new Map<Resource, Member>();
  for (const section of view.sections) {
    for (const entry of section.entries) {
      const resource = entry.resource === undefined ? undefined : byKey.get(entry.resource);
      if (resource === undefined) continue;
      const titles = new Set(dangers.get(entry.name)?.map(({ kind }) => DANGERS[kind].title));
      const tone = toneOf(entry, 'ink' in section ? section.ink : undefined);
      members.set(resource, { entry, resource, tone, dangers: [...titles] });
    }
  }
  return [...members.values()];
}

const RULE_WORDS: ReadonlyMap<string, string> = new Map([
  ['update', 'change'],
  ['none', 'unchanged'],
  ['noop', 'unchanged'],
  ['unknown', 'not read'],
  ['undeclared', 'no longer declared'],
]);

/** An entry's `rule` for people. */
export function ruleWords(rule: string): string {
  return RULE_WORDS.get(rule) ?? rule.replace(/[_-]/g, ' ');
}

interface Fold {
  readonly folding: string;
  nameOf(member: Member): string;
}

/** Finest first. The last one leaves a dozen nodes at most. */
const FOLDS: readonly Fold[] = [
  { folding: 'The instances of a loop share a box.', nameOf: ({ resource }) => escapeText(resource.loop) },
  { folding: 'Resources of one kind share a box.', nameOf: ({ resource }) => plural(resource.kind) },
  { folding: 'Steps with the same change share a box.', nameOf: ({ entry }) => ruleWords(entry.rule) },
];

/** The finest drawing that `fits`, else the coarsest. */
export function drawingOf(members: readonly Member[], fits: (drawing: Drawing) => boolean = () => true): Drawing {
  let drawing = connected(new Map(members.map((member) => [member.resource.key, [member]])), null);
  for (const { folding, nameOf } of FOLDS) {
    if (fits(drawing)) break;
    drawing = connected(groupBy(members, nameOf), folding);
  }
  return drawing;
}

function connected(groups: ReadonlyMap<string, readonly Member[]>, folding: string | null): Drawing {
  const newId = idMaker();
  const nodes = [...groups].map(([name, members]) => nodeOf(newId(name), name, members));
  const byKey = new Map(nodes.flatMap((node) => node.members.map(({ resource }) => [resource.key, node] as const)));
  const edges = nodes.flatMap((to) => {
    const earlier = (which: 'needs' | 'after') =>
      new Set(to.members.flatMap(({ resource }) => resource[which].flatMap((key) => byKey.get(key) ?? [])));
    const needed = earlier('needs');
    const others = [...new Set([...needed, ...earlier('after')])].filter((from) => from !== to);
    return others.map((from) => ({ from, to, isOrderOnly: !needed.has(from) }));
  });
  return { nodes, edges, folding };
}

const DANGER_TITLES = Object.values(DANGERS).map(({ title }) => title);

function nodeOf(id: string, name: string, members: readonly Member[]): Node {
  const tone = TONES.find((one) => members.some((member) => member.tone === one)) ?? 'plain';
  const danger = DANGER_TITLES.find((title) => members.some(({ dangers }) => dangers.includes(title))) ?? null;
  const [only] = members;
  if (only !== undefined && members.length === 1) {
    const { entry } = only;
    return { id, name: `${entry.sign} ${entry.name}`.trim(), text: entry.text, tone, danger, members };
  }
  const counts = tally(members).map(({ words, size }) => `${size} ${words === 'ok' ? 'steps' : words}`);
  return { id, name, text: counts.join(', '), tone, danger, members };
}

/** Counts by `rule`, gravest first. */
export function tally(members: readonly Pick<Member, 'entry' | 'tone'>[]) {
  const counts = [...groupBy(members, ({ entry }) => entry.rule)].map(([rule, same]) => ({
    rule,
    words: ruleWords(rule),
    tone: same[0]?.tone ?? 'plain',
    size: same.length,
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
