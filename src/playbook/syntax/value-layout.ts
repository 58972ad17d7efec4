// Lays values out as a person would: short collections on one line, and long text as a block.

import { Document, isCollection, isMap, isScalar, Scalar, type ScalarTag, type YAMLMap, type YAMLSeq } from 'yaml';
import { stringTag } from 'yaml/util';
import { isMap as isValueMap, type ValueObject } from '../../core/values/value.ts';
import { escapeLine, fitsBlock, needsEscapes } from './escapes.ts';
import { LOOP_KEYS } from './keys.ts';
import { BLOCK_WIDTH, padFlow, STEP_ORDER, TOOL_ORDER } from './layout.ts';

/** The last column of a collection on one line. */
const FLOW_WIDTH = 100;
const MOST_MEMBERS = 4;
/** Keys whose maps get a line for each member, because people add to them. */
const NEVER_FLOW = ['workload', 'defaults', 'workflow', 'input'];
/** A string that needs no quotes inside a collection on one line, unless it needs them anywhere. */
const FITS_FLOW = /^(?!:)[^,?#{}[\]\\"']*$/;
const ONE_VARIABLE = /^\{\{ workload\.\w+ \}\}$/;

function sorted(map: ValueObject, order: readonly string[]): ValueObject {
  return Object.fromEntries(Object.entries(map).sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));
}

export function tidyStep(step: ValueObject): ValueObject {
  const { loop } = step;
  return sorted({ ...step, ...(isValueMap(loop) && { loop: sorted(loop, Object.keys(LOOP_KEYS)) }) }, STEP_ORDER);
}

export function tidyDefaults(defaults: ValueObject): ValueObject {
  return sorted(defaults, TOOL_ORDER);
}

/** Only blocks are wrapped, and all other strings are escaped. */
const STRINGS: ScalarTag = {
  ...stringTag,
  stringify(node, context, ...callbacks) {
    const isBlock = node.type === Scalar.BLOCK_LITERAL || node.type === Scalar.BLOCK_FOLDED;
    const options = isBlock ? { ...context.options, lineWidth: BLOCK_WIDTH, blockQuote: true } : context.options;
    const text = stringTag.stringify?.(node, { ...context, options }, ...callbacks) ?? '';
    return /^[|>]/.test(text) ? text : escapeLine(text);
  },
};

export function tidyLines(value: unknown): readonly string[] {
  const document = new Document(value, {
    version: '1.2',
    compat: 'yaml-1.1',
    aliasDuplicateObjects: false,
    customTags: (tags) => tags.map((tag) => (tag === stringTag ? STRINGS : tag)),
  });
  style(document.contents, 0, '');
  const text = document.toString({
    lineWidth: 0,
    blockQuote: false,
    singleQuote: false,
    doubleQuotedMinMultiLineLength: Infinity,
  });
  return text.slice(0, -1).split('\n');
}

/** `indent` is that of the node's own members, and `key` the one under which it stands. */
function style(node: unknown, indent: number, key: string): void {
  if (isScalar(node)) styleText(node, indent + key.length);
  if (!isCollection(node)) return;
  const isKeptOpen = indent === 0 || (indent <= 6 && NEVER_FLOW.includes(key)) || (indent === 4 && key === '');
  // A line for each person lets a review show who joins or leaves.
  const listsPeople = key === 'members' && !isMap(node) && node.items.length > 1;
  if (!isKeptOpen && !listsPeople && indent + key.length + flowWidth(node) <= FLOW_WIDTH) {
    setFlow(node);
    return;
  }
  if (!isMap(node)) for (const item of node.items) style(item, indent + 2, '');
  else
    for (const { key: inner, value } of node.items) {
      if (isScalar(inner) && needsEscapes(String(inner.value))) inner.type = Scalar.QUOTE_DOUBLE;
      style(value, indent + 2, String(inner));
    }
}

function styleText(node: Scalar, column: number): void {
  const text = node.value;
  if (typeof text !== 'string') return;
  const isLong =
    column + text.length > BLOCK_WIDTH && /^\S+( \S+)+$/.test(text) && text.replace(/\{\{.*?\}\}/g, '').includes(' ');
  const isBlock = fitsBlock(text) && /\S/.test(text);
  if (isBlock && text.includes('\n')) {
    node.type = Scalar.BLOCK_LITERAL;
    // A block can't end in a line of blanks.
    node.value = text.replace(/(?<=\n)[ \t]+(?=\n*$)/, "{{ '$&' }}");
  } else if (isBlock && isLong) node.type = Scalar.BLOCK_FOLDED;
  else if (needsEscapes(text)) node.type = Scalar.QUOTE_DOUBLE;
}

/** Infinite for a node that reads better on several lines. Only a map with one member may have another map in it. */
function flowWidth(node: unknown, mayBeMap = true): number {
  if (isScalar(node)) {
    const text = String(node.value);
    if (ONE_VARIABLE.test(text)) return text.length + 4;
    return FITS_FLOW.test(text) && !needsEscapes(text) ? text.length + 2 : Infinity;
  }
  if (!isCollection(node)) return Infinity;
  if (!isMap(node))
    return node.items.reduce<number>((sum, item) => sum + (isScalar(item) ? flowWidth(item) : Infinity), 2);
  if (node.items.length > (mayBeMap ? MOST_MEMBERS : 0)) return Infinity;
  const isChain = node.items.length === 1;
  return node.items.reduce((sum, { key, value }) => sum + flowWidth(key) + flowWidth(value, isChain), 4);
}

function setFlow(node: YAMLMap | YAMLSeq): void {
  node.flow = true;
  padFlow(node);
  if (isMap(node)) for (const { value } of node.items) if (isCollection(value)) setFlow(value);
}
