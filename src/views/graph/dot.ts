import type { View } from '../model/view.ts';
import { block } from '../text.ts';
import { COLOURS, drawingOf, membersOf, type Node } from './drawing.ts';
import { captionLines, nodeLines } from './labels.ts';

/** A node for every step, however many there are, and a cluster for every project. */
export function renderDot(view: View): string {
  const { nodes, edges } = drawingOf(membersOf(view));
  const { fill, line } = COLOURS.plain;
  return block([
    'digraph infra {',
    `  graph [rankdir=LR, fontname=Helvetica, labelloc=t, labeljust=l, label=${label(captionLines(view, null))}];`,
    `  node [shape=box, style="rounded,filled", fontname=Helvetica, fontsize=11, margin="0.2,0.1", color="${line}", fillcolor="${fill}"];`,
    `  edge [color="${line}", arrowsize=0.7];`,
    ...[...Map.groupBy(nodes, clusterOf)].flatMap(([name, inside], index) => clusterLines(name, inside, index)),
    ...edges.map(({ from, to, isOrderOnly }) => `  ${from.id} -> ${to.id}${isOrderOnly ? ' [style=dashed]' : ''};`),
    '}',
  ]);
}

/** The node's project, or its Yandex folder. Empty: it lies above those. */
function clusterOf({ members: [member] }: Node): string {
  const place = member?.resource.path?.find(({ isHome }) => isHome);
  return place === undefined ? '' : `${place.kind} ${place.name}`;
}

function clusterLines(name: string, nodes: readonly Node[], index: number): readonly string[] {
  const lines = nodes.map((node) => `  ${node.id} [${attributesOf(node).join(', ')}];`);
  if (name === '') return lines;
  return [
    `  subgraph cluster_${index} {`,
    `    graph [label=${label([name])}, style=rounded, color="${COLOURS.plain.line}"];`,
    ...lines.map((line) => `  ${line}`),
    '  }',
  ];
}

function attributesOf(node: Node): readonly string[] {
  const { fill, line } = COLOURS[node.tone];
  return [
    `label=${label(nodeLines(node))}`,
    ...(node.tone === 'plain' ? [] : [`color="${line}"`, `fillcolor="${fill}"`]),
    ...(node.danger === null ? [] : ['penwidth=2.5']),
  ];
}

/** Graphviz expands `\N` and its like in a label, and HTML entities too. `\l` ends a line that is flush left. */
function label(lines: readonly string[]): string {
  return `"${lines.map((line) => `${line.replace(/["\\]/g, '\\$&').replaceAll('&', '&amp;')}\\l`).join('')}"`;
}
