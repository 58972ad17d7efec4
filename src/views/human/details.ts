import { ARROW, detailTexts, type EntryDetail, firstLine } from '../model/details.ts';
import { displayWidth } from '../text.ts';

/** Equal for details that print the same. */
export function detailKey(detail: EntryDetail): string {
  return detailTexts(detail).join('\n');
}

/** Indents the details. A change that is too long gets its old and its new value one above the other. */
export function detailLines(details: readonly EntryDetail[], indent: string, width: number): readonly string[] {
  return details.flatMap((detail) => linesWithin(detail, width - indent.length)).map((line) => indent + line);
}

function linesWithin(detail: EntryDetail, width: number): readonly string[] {
  if (typeof detail === 'string' || detail.kind !== 'change') return detailTexts(detail);
  const { name, sides, remark } = detail;
  if (sides === null || displayWidth(firstLine(detail)) <= width) return detailTexts(detail);
  return [`${name}:`, `    ${sides[0]}`, ` ${ARROW}${sides[1]}${remark}`];
}
