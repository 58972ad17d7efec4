import type { View } from '../model/view.ts';
import { block } from '../text.ts';
import { COLOURS, drawingOf, membersOf, type Node } from './drawing.ts';
import { captionLines, nodeLines } from './labels.ts';

/** A node for every step, however many there are. */
export function renderDot(view: View): string {
  const { nodes, edges } = drawingOf(membersOf(view));
  const { fill, line } = COLOURS.plain;
  return block([
    'digraph infra {',
    `  graph [rankdir=LR, fontname=Helvetica, labelloc=t, labeljust=l, label=${label(captionLines(view, null))}];`,
    `  node [shape=box, style="rounded,filled", fontname=Helvetica, fontsize=11, margin="0.2,0.1", color="${line}", fillcolor="${fill}"];`,
    `  edge [color="${line}", arrowsize=0.7];`,
    ...nodes.map((node) => `  ${node.id} [${attributesOf(node).join(', ')}];`),
    ...edges.map(({ from, to, isOrderOnly }) => `  ${from.id} -> ${to.id}${isOrderOnly ? ' [style=dashed]' : ''};`),
    '}',
  ]);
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
