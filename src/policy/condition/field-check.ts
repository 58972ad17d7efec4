// Finds wrong fields without running a condition. A misspelt field must not read as unset.
import { type FieldShape, shapeOf } from '../../core/policies/catalogue.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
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
const TEXT = { types: ['string'], words: 'a string' };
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
export const ELEMENT = '[]';

interface Comparison {
  /** The literals that a field is compared to. */
  readonly literals: readonly Scalar[];
  /** The literals that are looked for among its elements or keys. */
  readonly sought: readonly Scalar[];
}

export const NO_COMPARISON: Comparison = { literals: [], sought: [] };

/** A field that a condition reads. */
export interface Read extends Comparison {
  readonly path: Path;
}

/** A loop's variable is null if it is no field. */
type Scope = ReadonlyMap<string, Path | null>;

export function readsOf(root: Expression, comparisonAt = comparisonOf): readonly Read[] {
  const reads: Read[] = [];
  const visit = (node: Expression, scope: Scope, comparison = NO_COMPARISON): void => {
    const path = pathOf(node, scope);
    if (path !== null) {
      const { literals, sought } = node.kind === 'field' && node.isTest ? NO_COMPARISON : comparison;
      reads.push({ path, literals, sought });
      if (isPlainField(node)) return;
    }
    if (node.kind !== 'loop') {
      for (const [at, child] of childrenOf(node).entries())
        if (child.kind !== 'literal') visit(child, scope, comparisonAt(node, at));
      return;
    }
    visit(node.over, scope);
    visit(node.step, scopeIn(node, scope));
  };
  visit(root, new Map());
  return reads;
}

/** The path of `a.b.c` covers that of `a.b`. In `a.filter(x, x.b)[0].c`, the loop has reads of its own. */
function isPlainField(node: Expression): boolean {
  return node.kind === 'name' || (node.kind === 'field' && isPlainField(node.of));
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
  return new Map(outer).set(loop.name, pathOfElement(loop.over, outer)).set(RESULT, null);
}

/** Null if the list's elements are no field, or not all the same one. */
function pathOfElement(list: Expression, scope: Scope): Path | null {
  if (list.kind === 'loop') {
    const added = addedBy(list);
    return added === undefined ? null : pathOf(added, scopeIn(list, scope));
  }
  if (list.kind === 'call' && list.name === '_+_')
    return list.args.map((part) => pathOfElement(part, scope)).find((path) => path !== null) ?? null;
  if (list.kind === 'list') {
    const paths = list.items.map((item) => pathOf(item, scope));
    const fields = new Set(paths.map((path) => path?.join('.').replace(/^oldResource/, 'resource')));
    return fields.size === 1 ? (paths[0] ?? null) : null;
  }
  const path = pathOf(list, scope);
  return path && [...path, ELEMENT];
}

/** The lists of `a + b` count as lists of one type. */
function pathOfList(node: Expression, scope: Scope): Path | null {
  if (node.kind !== 'call' || node.name !== '_+_') return pathOf(node, scope);
  return node.args.map((part) => pathOfList(part, scope)).find((path) => path !== null) ?? null;
}

function pathOf(node: Expression, scope: Scope): Path | null {
  if (node.kind === 'name') return scope.has(node.name) ? (scope.get(node.name) ?? null) : [node.name];
  if (node.kind === 'field') return pathOfMember(node.of, node.key, scope);
  if (node.kind === 'loop') {
    const added = addedBy(node);
    const isFilter = added?.kind === 'name' && added.name === node.name;
    return isFilter ? pathOfList(node.over, scope) : null;
  }
  const [of, key] = node.kind === 'call' && node.name === '_[_]' ? node.args : [];
  if (of === undefined) return null;
  const isNamed = key?.kind === 'literal' && typeof key.value === 'string';
  return isNamed ? pathOfMember(of, String(key.value), scope) : pathOfElement(of, scope);
}

function pathOfMember(of: Expression, key: string, scope: Scope): Path | null {
  const outer = pathOf(of, scope);
  return outer && [...outer, key];
}

/** The step of `map` is `result + [added]`. That of `filter` is `test ? result + [added] : result`. */
function addedBy({ step }: Loop): Expression | undefined {
  const adding = step.kind === 'call' && step.name === '_?_:_' ? step.args[1] : step;
  const list = adding?.kind === 'call' && adding.name === '_+_' ? adding.args[1] : undefined;
  return list?.kind === 'list' ? list.items[0] : undefined;
}

export function literalsIn(node: Expression): readonly Scalar[] {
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
