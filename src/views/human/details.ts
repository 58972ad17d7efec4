import { unquoted } from '../model/values.ts';
import { displayWidth } from '../text.ts';

const ARROW = ' → ';

/** Each field with the lines that are nested in it, as one text. */
export function fieldBlocks(details: readonly string[]): readonly string[] {
  return details.length === 0 ? [] : details.join('\n').split(/\n(?! )/);
}

/** Indents details or their blocks. A change that is too long gets its old and its new value one above the other. */
export function detailLines(details: readonly string[], indent: string, width: number): readonly string[] {
  return details
    .flatMap((block) => block.split('\n'))
    .flatMap((line) => (displayWidth(line) + indent.length <= width ? line : stacked(line)))
    .map((line) => indent + line);
}

function stacked(line: string): readonly string[] {
  const bare = unquoted(line);
  const colon = bare.indexOf(': ');
  const arrow = bare.indexOf(ARROW, colon);
  if (line.startsWith(' ') || colon === -1 || arrow === -1) return [line];
  return [line.slice(0, colon + 1), `    ${line.slice(colon + 2, arrow)}`, ` ${line.slice(arrow)}`];
}
