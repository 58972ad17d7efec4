// Finds wrong fields without running a condition. A misspelt field must not read as unset.
import { type FieldShape, shapeOf } from '../../core/policies/catalogue.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { TYPE_NAMES } from './compile.ts';
import { childrenOf, type Expression, type Loop, RESULT } from './syntax.ts';
import type { Scalar } from './values.ts';

export const STEP_SHAPE = shapeOf({
  address: 'text',
  stack: 'text',
  kind: 'text',
  change: 'text',
  project: 'text',
  location: 'text',
  dangers: ['text'],
});

const VARIABLES = ['resource', 'oldResource', 'step'];
const PLAIN_TYPES = ['string', 'boolean', 'bigint', 'number'];
const TEXT = { types: ['string'], words: 'a text' };
const NUMBER = { types: ['bigint', 'number'], words: 'a number' };
/** The literals that can equal a field, by its type. */
const LITERALS: Partial<Record<FieldShape['type'], typeof TEXT>> = {
  text: TEXT,
  enum: TEXT,
  integer: NUMBER,
  int64: NUMBER,
  number: NUMBER,
  boolean: { types: ['boolean'], words: 'true or false, without quotes' },
  list: { types: [], words: 'a list; search it with "in"' },
  duration: { types: [], words: "a duration, such as duration('60s')" },
  time: { types: [], words: "a time, such as timestamp('2031-06-30T00:00:00Z')" },
};

/** A variable's name, then keys. `ELEMENT` goes into a list. */
type Path = readonly string[];
const ELEMENT = '[]';

interface Comparison {
  /** The literals that a field is compared to. */
  readonly literals: readonly Scalar[];
  /** The literals that are looked for among its elements or keys. */
  readonly sought: readonly Scalar[];
}

const NO_COMPARISON: Comparison = { literals: [], sought: [] };

/** A field that a condition reads. */
export interface Read extends Comparison {
  readonly path: Path;
}

/** A loop's variable is null if it is no field. */
type Scope = ReadonlyMap<string, Path | null>;

export function readsOf(root: Expression): readonly Read[] {
  return readsIn(root, new Map());
}

function readsIn(node: Expression, scope: Scope, comparison = NO_COMPARISON): readonly Read[] {
  const path = pathOf(node, scope);
  const isTest = node.kind === 'field' && node.isTest;
  const own = path === null ? [] : [{ path, ...(isTest ? NO_COMPARISON : comparison) }];
  // The path of `a.b.c` covers that of `a.b`.
  const coversChild = path !== null && node.kind === 'field' && node.of.kind === 'field';
  return coversChild ? own : [...own, ...readsOfChildren(node, scope)];
}

function readsOfChildren(node: Expression, scope: Scope): readonly Read[] {
  if (node.kind === 'loop') return [...readsIn(node.over, scope), ...readsIn(node.step, scopeIn(node, scope))];
  return childrenOf(node).flatMap((child, at) => readsIn(child, scope, comparisonOf(node, at)));
}

/** For the operand at this position. */
function comparisonOf(node: Expression, at: number): Comparison {
  if (node.kind !== 'call' || !['_==_', '_!=_', '@in'].includes(node.name)) return NO_COMPARISON;
  const found = node.args.flatMap(literalsIn);
  const isList = ({ kind }: Expression) => kind === 'list';
  const isListOfLists = (one: Expression) => isList(one) && childrenOf(one).some(isList);
  const isAboutContents = node.name === '@in' ? at === 1 || node.args.some(isListOfLists) : node.args.some(isList);
  return isAboutContents ? { literals: [], sought: found } : { literals: found, sought: [] };
}

/** The members of `resource` that decide a condition. Null if it also reads the whole resource, the old one or the step. */
export function decidingKeys(root: Expression): readonly string[] | null {
  const keys = new Set<string>();
  const readsOnlyMembers = (node: Expression): boolean => {
    if (node.kind === 'name') return !VARIABLES.includes(node.name);
    const isMember = node.kind === 'field' && node.of.kind === 'name' && node.of.name === 'resource';
    if (isMember) keys.add(node.key);
    return isMember || childrenOf(node).every(readsOnlyMembers);
  };
  return readsOnlyMembers(root) ? [...keys] : null;
}

function scopeIn(loop: Loop, outer: Scope): Scope {
  const list = pathOfList(loop.over, outer);
  return new Map([...outer, [loop.name, list && [...list, ELEMENT]], [RESULT, null]]);
}

/** The lists of `a + b` count as lists of one type. */
function pathOfList(node: Expression, scope: Scope): Path | null {
  if (node.kind !== 'call' || node.name !== '_+_') return pathOf(node, scope);
  return node.args.map((part) => pathOfList(part, scope)).find((path) => path !== null) ?? null;
}

function pathOf(node: Expression, scope: Scope): Path | null {
  if (node.kind === 'name') return scope.has(node.name) ? (scope.get(node.name) ?? null) : [node.name];
  const within = (of: Expression | undefined, key: string) => {
    const outer = of === undefined ? null : pathOf(of, scope);
    return outer && [...outer, key];
  };
  if (node.kind === 'field') return within(node.of, node.key);
  if (node.kind === 'loop') return isFilter(node.step, node.name) ? pathOfList(node.over, scope) : null;
  if (node.kind !== 'call' || node.name !== '_[_]') return null;
  const [of, key] = node.args;
  return within(of, key?.kind === 'literal' && typeof key.value === 'string' ? key.value : ELEMENT);
}

/** The step of `filter` is `test ? result + [element] : result`. */
function isFilter(step: Expression, element: string): boolean {
  const adding = step.kind === 'call' && step.name === '_?_:_' ? step.args[1] : undefined;
  const added = adding?.kind === 'call' ? adding.args[1] : undefined;
  const item = added?.kind === 'list' ? added.items[0] : undefined;
  return item?.kind === 'name' && item.name === element;
}

function literalsIn(node: Expression): readonly Scalar[] {
  if (node.kind === 'list') return node.items.flatMap(literalsIn);
  return node.kind === 'literal' && PLAIN_TYPES.includes(typeof node.value) ? [node.value] : [];
}

/** The problem of the first read that fits none of the shapes, as a sentence. */
export function wrongRead(reads: readonly Read[], shapes: () => Iterable<FieldShape>): string | null {
  for (const read of reads) {
    const [name = ''] = read.path;
    if (TYPE_NAMES.has(name)) continue;
    if (!VARIABLES.includes(name)) return `there is no variable ${name}, only resource, oldResource and step.`;
    const problem = problemInAll(read, name === 'step' ? [STEP_SHAPE] : shapes());
    if (problem !== null) return problem;
  }
  return null;
}

/** Like `wrongRead`, but only for literals that are compared with a field of this shape. */
export function wrongLiteral(reads: readonly Read[], shape: FieldShape): string | null {
  return wrongRead(
    reads.filter((read) => problemIn({ ...read, literals: [] }, shape) === null),
    () => [shape],
  );
}

function problemInAll(read: Read, shapes: Iterable<FieldShape>): string | null {
  let first: (() => string) | null = null;
  for (const shape of shapes) {
    const problem = problemIn(read, shape);
    if (problem === null) return null;
    first ??= problem;
  }
  return first?.() ?? null;
}

function problemIn({ path, literals, sought }: Read, root: FieldShape): (() => string) | null {
  let shape = root;
  const shown = (length: number) => path.slice(0, length).join('.').replaceAll(`.${ELEMENT}`, ELEMENT);
  for (const [at, key] of path.entries()) {
    if (at === 0) continue;
    if (shape.type === 'any' || (key === ELEMENT && shape.type !== 'list')) return null;
    const { keys, type } = shape;
    if (key !== ELEMENT && type !== 'map' && !(type === 'object' && shape.has(key)))
      return () => `${shown(at)} has no field "${key}"${suggestion(key, keys)}`;
    shape = key === ELEMENT ? shape.item : shape.at(key);
  }
  if (sought.length > 0) return problemIn(readOfContents(path, shape, sought), root);
  const never = whyNeverEqual(shape, literals);
  return never === null ? null : () => `${shown(path.length)} is never ${never}`;
}

/** `'a' in object` reads the member, and `'a' in list` compares the elements. */
function readOfContents(path: Path, { type }: FieldShape, sought: readonly Scalar[]): Read {
  if (type === 'object') return { path: [...path, String(sought[0])], ...NO_COMPARISON };
  return { path: type === 'list' ? [...path, ELEMENT] : path, literals: sought, sought: [] };
}

/** CEL calls values of two types unequal, so a `DENY` with a wrong literal would always pass. */
function whyNeverEqual({ type, values }: FieldShape, literals: readonly Scalar[]): string | null {
  const [wanted, [first]] = [LITERALS[type], literals];
  if (wanted === undefined || first === undefined) return null;
  if (!literals.some((literal) => wanted.types.includes(typeof literal)))
    return `${typeof first === 'string' ? `"${first}"` : first}: it is ${wanted.words}.`;
  // A table may lack an enum's new value. One that differs only in case would never be equal.
  const spelled = (text: string) => values.find((value) => value.toLowerCase() === text.toLowerCase());
  const wrong = literals.map(String).find((text) => !values.includes(text) && spelled(text) !== undefined);
  return wrong === undefined ? null : `"${wrong}": the API writes "${spelled(wrong)}".`;
}

function suggestion(key: string, keys: readonly string[]): string {
  const hint = didYouMean(key, keys);
  return hint === null ? '.' : `; ${hint}`;
}
