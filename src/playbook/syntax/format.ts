import type { Document, Pair, Scalar, ScalarTag, YAMLMap, YAMLSeq } from 'yaml';
import { isAlias, isMap, isNode, isPair, isScalar, isSeq, Lexer, parseDocument, Schema, visit } from 'yaml';
import { stringifyString, stringTag } from 'yaml/util';
import { jsonEquals } from '../../core/values/value.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { readYaml } from '../yaml/read.ts';
import { LOOP_KEYS } from './keys.ts';
import { BLOCK_WIDTH, padFlow, ROOT_ORDER, STEP_ORDER, TOOL_ORDER } from './layout.ts';
import { LOOP_MARKS } from './written-loops.ts';

/** Plain strings that YAML 1.2 or 1.1 (NoETL's Python) reads as another type. */
const OTHER_TYPES = ['core', 'yaml-1.1'].flatMap((schema) =>
  new Schema({ schema }).tags.flatMap((tag) => ('test' in tag && tag.test ? [tag.test] : [])),
);

/** The canonical text of a playbook or data file. Null if it can't be formatted; `findings` then says why. */
export function formatPlaybook(text: string, path: string, findings: Findings): string | null {
  const before = readYaml(text, path, findings);
  if (before === null) return null;
  const formatted = rewriteFully(text);
  if (formatted === null) {
    const hint = 'give each key a value, and write each quoted string on one line';
    return findings.add('YAML_INVALID', "The file has a form that fmt can't write, so it is left as it is.", before, {
      hint,
    });
  }
  const after = readYaml(formatted, path, new Findings());
  const keepsValues = after !== null && jsonEquals(literalValue(before), literalValue(after));
  if (keepsValues && commentsOf(text).every((comment) => formatted.includes(comment))) return formatted;
  const detail = `Formatting would ${keepsValues ? 'lose a comment' : 'change a value'}, so the file is left as it is.`;
  const hint = 'give each anchor its own name, and put comments on their own lines';
  return findings.add('YAML_INVALID', detail, before, { hint });
}

/** Null if the library can't write the text, or can't read what it wrote. */
function rewriteFully(text: string): string | null {
  try {
    const once = rewrite(text);
    // A comment that has moved may belong to another node when it is read again. The second pass settles that.
    return once === text ? text : rewrite(once);
  } catch {
    return null;
  }
}

function commentsOf(text: string): readonly string[] {
  return [...new Lexer().lex(text)].filter((token) => token.startsWith('#')).map((token) => token.trimEnd());
}

function rewrite(text: string): string {
  // The failsafe schema keeps every scalar as the string that was written: 0123, 1.0, ~.
  const document = parseDocument(text, {
    schema: 'failsafe',
    customTags: (tags) => tags.map((tag) => (tag === stringTag ? scalarWriter(text) : tag)),
  });
  visit(document, {
    Collection: (_key, node) => {
      if (node.flow === true) styleFlow(node, text);
      else reclaimComments(node, text);
    },
    Pair: (_key, pair) => attachComments(pair, text),
  });
  sortKeys(document);
  return document.toString({ indent: 2, lineWidth: 0, singleQuote: false, doubleQuotedAsJSON: true, commentString });
}

function commentString(comment: string): string {
  return comment.replace(/^.+$/gm, (line) => `#${line.trimEnd()}`);
}

function sourceOf({ range }: Scalar | YAMLMap | YAMLSeq, text: string): string {
  return text.slice(range?.[0], range?.[1]);
}

function scalarWriter(text: string): ScalarTag {
  const stringify: ScalarTag['stringify'] = (node, context, ...callbacks) => {
    const value = String(node.value);
    if (node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED')
      return stringifyString(
        node,
        { ...context, options: { ...context.options, lineWidth: BLOCK_WIDTH } },
        ...callbacks,
      );
    if (node.type === 'PLAIN' && !value.includes('\n')) return value;
    // Escapes such as \u00a0 make a character visible on purpose.
    if (/^".*\\[^"\\].*"$/.test(sourceOf(node, text))) return sourceOf(node, text);
    const needsQuotes =
      /[\p{C}\p{Zl}\p{Zp}]|^=$|^---|^\.\.\./u.test(value) || OTHER_TYPES.some((type) => type.test(value));
    const confusesPython = context.inFlow === true && /\?|^:/.test(value);
    return needsQuotes || confusesPython ? JSON.stringify(value) : stringifyString({ value, type: 'PLAIN' }, context);
  };
  return { ...stringTag, stringify };
}

/** A flow collection over several lines becomes a block. One on a single line reads `{ a: 1 }` or `[a, b]`. */
function styleFlow(node: YAMLMap | YAMLSeq, text: string): void {
  node.flow = node.items.length === 0 || !sourceOf(node, text).includes('\n');
  padFlow(node);
}

/** The library gives a collection both the comment after its key and the one over its first entry. This splits them. */
function attachComments({ key, value }: Pair, text: string): void {
  if (!isScalar(key) || !(isMap(value) || isSeq(value)) || value.flow === true || !value.commentBefore) return;
  const lines = value.commentBefore.split('\n');
  if (/^ *:[ \t]+#/.test(text.slice(key.range?.[1], value.range?.[0]))) key.comment = lines.shift() ?? null;
  const besideAnchor = /^ *:[ \t]+&\S+[ \t]+#/.test(text.slice(key.range?.[1], value.range?.[0]));
  const kept = besideAnchor ? lines.shift() : null;
  const first = isMap(value) ? value.items[0]?.key : value.items[0];
  value.commentBefore = kept ?? null;
  const owner = isNode(first) ? first : value;
  owner.commentBefore = joinComments(lines.join('\n'), owner.commentBefore);
}

/** After an indented comment, the library also gives the comments over the next entry to the previous entry. */
function reclaimComments({ items }: YAMLMap | YAMLSeq, text: string): void {
  for (const [index, item] of items.entries()) {
    const before = items[index - 1];
    const [owner, previous] = isPair(item) && isPair(before) ? [item.key, before.value] : [item, before];
    if (!isNode(owner) || !isNode(previous)) continue;
    const above = linesAbove(text, owner.range?.[0] ?? 0);
    if (!above.some(Boolean) || owner.commentBefore) continue;
    const comment = above
      .map((line) => (line === '#' ? ' ' : line.slice(1)))
      .join('\n')
      .replace(/^\n+/, '');
    visit(previous, {
      Node: (_key, node) => {
        const trailing = node.comment?.trimEnd();
        if (!trailing?.endsWith(`\n${comment.trimEnd()}`)) return undefined;
        node.comment = trailing.slice(0, trailing.length - comment.trimEnd().length).trimEnd();
        [owner.commentBefore, owner.spaceBefore] = [comment, above[0] === ''];
        return visit.BREAK;
      },
    });
  }
}

/** The blank and comment lines just above an offset's line that are indented no deeper than it, without their indent. */
function linesAbove(text: string, offset: number): readonly string[] {
  let end = text.lastIndexOf('\n', offset);
  const indent = text.slice(end + 1, offset + 1).search(/\S/);
  const lines: string[] = [];
  while (end > 0) {
    const start = text.lastIndexOf('\n', end - 1);
    const line = text.slice(start + 1, end);
    if (!/^\s*(#|$)/.test(line) || line.indexOf('#') > indent) break;
    lines.push(line.trimStart());
    end = start;
  }
  return lines.reverse();
}

function joinComments(...comments: readonly (string | null | undefined)[]): string {
  return comments.filter(Boolean).join('\n');
}

function sortKeys({ contents: root }: Document): void {
  if (!isMap(root) || !(root.has('workflow') || (root.has('apiVersion') && root.has('outputs')))) return;
  sortMaps(root, ROOT_ORDER);
  sortMaps(root.get('defaults'), TOOL_ORDER);
  for (const step of sortMaps(root.get('workflow'), STEP_ORDER)) {
    if (hasLongLoop(step.get('loop'))) sortMaps(step.get('loop'), Object.keys(LOOP_KEYS));
    sortMaps(step.get('tool'), TOOL_ORDER);
  }
}

/** The elements of a short loop are the user's data, whose keys keep their order. */
function hasLongLoop(node: unknown): boolean {
  return (isSeq(node) ? node.items : [node]).some((one) => isMap(one) && LOOP_MARKS.some((key) => one.has(key)));
}

/** Sorts the keys of a map, or of each map in a list. Unknown keys go last, in their written order. */
function sortMaps(node: unknown, order: readonly string[]): readonly YAMLMap[] {
  const rank = ({ key }: Pair) => {
    const index = order.indexOf(String(key).replace(/^x-.*/, 'x-*'));
    return index === -1 ? order.length : index;
  };
  const maps = (isSeq(node) ? node.items : [node]).filter((item) => isMap(item));
  for (const map of maps) {
    const sorted = map.items.toSorted((a, b) => rank(a) - rank(b));
    map.items = anchorsFirst(map.items, sorted);
    const first = map.items[0]?.key;
    if (!isNode(first)) continue;
    first.spaceBefore = false;
    // Keeps `- step:` on one line.
    if (isSeq(node))
      [map.commentBefore, first.commentBefore] = [joinComments(map.commentBefore, first.commentBefore), null];
  }
  return maps;
}

/** The sorted order, except that a pair stays after the pairs whose anchors it uses. */
function anchorsFirst(written: readonly Pair[], sorted: readonly Pair[]): Pair[] {
  const definedBy = new Map<string, Pair>();
  const needs = new Map(written.map((pair) => [pair, new Set<Pair>()]));
  for (const pair of written) {
    visit(isNode(pair.value) ? pair.value : null, {
      Node: (_key, node) => {
        if (isAlias(node)) needs.get(pair)?.add(definedBy.get(node.source) ?? pair);
        else if (node.anchor !== undefined) definedBy.set(node.anchor, pair);
      },
    });
  }
  const placed = new Set<Pair>();
  const place = (pair: Pair): void => {
    for (const earlier of needs.get(pair) ?? []) if (earlier !== pair && !placed.has(earlier)) place(earlier);
    placed.add(pair);
  };
  sorted.forEach(place);
  return [...placed];
}
