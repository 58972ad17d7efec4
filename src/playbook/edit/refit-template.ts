// Rewrites the plain text of a template so that it gives a live value, as after a deploy of
// `gcr.io/{{ workload.project }}/api:v1` with another tag.

const EXPRESSION = /(\{\{.*?\}\})/s;
/** Stands for the start and the end of a string. */
const EDGE = '\0';

/**
 * `values` has the text of each expression of `template`. Null unless the live value still has them all, in order and
 * between the same characters: `api:{{ tag }}` with the tag `v1` must not become `api:{{ tag }}0` for `api:v10`.
 */
export function refitted(template: string, values: readonly string[], live: string): string | null {
  const pieces = `${EDGE}${template}${EDGE}`.split(EXPRESSION);
  if (pieces.length !== 2 * values.length + 1 || values.includes('') || live.includes(EDGE)) return null;
  let [done, rest] = ['', `${EDGE}${live}${EDGE}`];
  for (const [index, value] of values.entries()) {
    const [textBefore = '', expression = '', textAfter = ''] = pieces.slice(2 * index);
    const [before, after] = [textBefore.slice(-1), textAfter.slice(0, 1)];
    const at = rest.indexOf(before + value + after);
    const partsNeighbours = before === '' && at > 0;
    if (at === -1 || partsNeighbours) return null;
    done += rest.slice(0, at) + before + expression;
    rest = rest.slice(at + before.length + value.length);
  }
  return (done + rest).replaceAll(EDGE, '');
}
