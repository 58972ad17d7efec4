import type { View } from '../model/view.ts';
import { block } from '../text.ts';
import { COLOURS, type Drawing, drawingOf, membersOf, TONES } from './drawing.ts';
import { captionLines, nodeLines } from './labels.ts';

/** Mermaid's `maxEdges` and `maxTextSize`. It draws nothing beyond them, and a diagram can't raise them. */
const MOST_EDGES = 500;
const MOST_CHARACTERS = 50_000;

export function renderMermaid(view: View): string {
  const fits = (drawing: Drawing) =>
    drawing.edges.length <= MOST_EDGES && flowchart(view, drawing).length <= MOST_CHARACTERS;
  return flowchart(view, drawingOf(membersOf(view), fits));
}

function flowchart(view: View, { nodes, edges, folding }: Drawing): string {
  const tones = TONES.filter((tone) => nodes.some((node) => node.tone === tone));
  return block([
    'flowchart LR',
    `  caption[${label(captionLines(view, folding))}]`,
    ...nodes.map((node) => `  ${node.id}(${label(nodeLines(node))}):::${node.tone}`),
    ...edges.map(({ from, to, isOrderOnly }) => `  ${from.id} ${isOrderOnly ? '-.->' : '-->'} ${to.id}`),
    '  style caption fill:none,stroke:none',
    ...tones.map((tone) => `  classDef ${tone} fill:${COLOURS[tone].fill},stroke:${COLOURS[tone].line},color:#111827`),
  ]);
}

/**
 * Mermaid finds directives, icons, formulas and `direction LR` even inside quotes, and reads a label as Markdown and
 * HTML. So a character is spelt as an entity unless it is known to be harmless.
 */
const ACTIVE = /[^\p{L}\p{N} .,/=?[\]_-]|^[-=]|(?<=^\d+|www)\.|(?<![a-z0-9])_|_(?![a-z0-9])|(?<=direction) /giu;

function label(lines: readonly string[]): string {
  const inert = lines.map((line) => line.replace(ACTIVE, (character) => `#${character.codePointAt(0)};`));
  return `"${inert.join('<br>') || ' '}"`;
}
