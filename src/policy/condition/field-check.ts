// Finds wrong fields without running a condition. A misspelt field must not read as unset.
import { type FieldShape, shapeOf } from '../../core/policies/catalogue.ts';
import { didYouMean } from '../../core/text/nearest.ts';
import { TYPE_NAMES } from './compile.ts';
import { type Expression, RESULT } from './syntax.ts';

export const STEP_SHAPE = shapeOf({
  address: 'text',
  stack: 'text',
  kind: 'text',
  change: 'text',
  project: 'text',
  location: 'text',
  dangers: ['text'],
});

/** A variable's name, then keys. `ELEMENT` goes into a list. */
type Path = readonly string[];
const ELEMENT = '[]';

/** A field that a condition reads, with the texts that it compares the field to. */
export interface Read {
  readonly path: Path;
  readonly texts: readonly string[];
}

/** A loop's variable is null if it is no field. */
type Scope = ReadonlyMap<string, Path | null>;

export function readsOf(root: Expression): readonly Read[] {
  const reads: Read[] = [];
  const visit = (node: Expression, scope: Scope, texts: readonly string[] = []): void => {
    const path = pathOf(node, scope);
    if (path !== null) reads.push({ path, texts });
    if (node.kind === 'loop') {
      const over = pathOf(node.over, scope);
      visit(node.over, scope);
      visit(node.step, new Map([...scope, [node.name, over && [...over, ELEMENT]], [RESULT, null]]));
    } else if (node.kind === 'call') {
      const compared = ['_==_', '_!=_', '@in'].includes(node.name) ? node.args.flatMap(textsIn) : [];
      for (const arg of node.args) visit(arg, scope, compared);
    } else if (node.kind === 'field' && (path === null || node.of.kind !== 'field')) visit(node.of, scope);
    else if (node.kind === 'list') for (const item of node.items) visit(item, scope);
    else if (node.kind === 'map') for (const item of node.entries.flat()) visit(item, scope);
  };
  visit(root, new Map());
  return reads;
}

function pathOf(node: Expression, scope: Scope): Path | null {
  if (node.kind === 'name') return scope.has(node.name) ? (scope.get(node.name) ?? null) : [node.name];
  const within = (of: Expression | undefined, key: string) => {
    const outer = of === undefined ? null : pathOf(of, scope);
    return outer && [...outer, key];
  };
  if (node.kind === 'field') return within(node.of, node.key);
  if (node.kind === 'loop') return isFilter(node.step, node.name) ? pathOf(node.over, scope) : null;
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

function textsIn(node: Expression): readonly string[] {
  if (node.kind === 'list') return node.items.flatMap(textsIn);
  return node.kind === 'literal' && typeof node.value === 'string' ? [node.value] : [];
}

/** The problem of the first read that fits none of the shapes, as a sentence. */
export function wrongRead(reads: readonly Read[], shapes: () => Iterable<FieldShape>): string | null {
  for (const read of reads) {
    const [name = ''] = read.path;
    if (TYPE_NAMES.has(name)) continue;
    if (!['resource', 'oldResource', 'step'].includes(name))
      return `there is no variable ${name}, only resource, oldResource and step.`;
    const problem = problemInAll(read, name === 'step' ? [STEP_SHAPE] : shapes());
    if (problem !== null) return problem;
  }
  return null;
}

/** Like `wrongRead`, but only for texts that are compared with an enum of this shape. */
export function wrongEnum(reads: readonly Read[], shape: FieldShape): string | null {
  return wrongRead(
    reads.filter(({ path }) => problemIn({ path, texts: [] }, shape) === null),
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

function problemIn({ path, texts }: Read, root: FieldShape): (() => string) | null {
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
  if (shape.type !== 'enum') return null;
  // A table may lack a new value. One that differs only in case would never be equal.
  const { values } = shape;
  const spelled = (text: string) => values.find((value) => value.toLowerCase() === text.toLowerCase());
  const wrong = texts.find((text) => !values.includes(text) && spelled(text) !== undefined);
  return wrong === undefined
    ? null
    : () => `${shown(path.length)} is never "${wrong}": the API writes "${spelled(wrong)}".`;
}

function suggestion(key: string, keys: readonly string[]): string {
  const hint = didYouMean(key, keys);
  return hint === null ? '.' : `; ${hint}`;
}
