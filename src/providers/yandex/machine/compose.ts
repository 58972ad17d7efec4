import { type CheckedText, type Flaw, inLines, linesWith, parseMap } from './file-checks.ts';

/** Checks a Compose file whose variables are filled. It is sent unchanged, so that a read can recognise it. */
export function composeFile(text: string): CheckedText {
  const flaws: Flaw[] = [];
  // Whether yc fills a "$" here from its environment is undocumented, so no escape is safe.
  const dollars = linesWith(text, /\$/);
  if (dollars.length > 0)
    flaws.push({
      detail: `has a "$"${inLines(dollars)} that no variable fills, and that yc might replace from its own environment.`,
      hint: `Declare each \${NAME} in file_variables. Move any other "$" into a script of the image.`,
    });
  const parsed = parseMap(text.replace(/\$\{[^{}\n]*\}/g, 'unfilled'));
  return { content: text, flaws: 'detail' in parsed ? [...flaws, parsed] : flaws };
}
