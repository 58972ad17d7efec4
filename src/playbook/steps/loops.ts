import { advice, finished } from '../../core/command-hints.ts';
import { isCollection, type Rendered, Secret } from '../../core/secrets/secret.ts';
import {
  commonSources,
  joinSources,
  NO_SOURCES,
  placedAt,
  type Sources,
  sourcesAt,
} from '../../core/steps/result-sources.ts';
import type { Step } from '../../core/steps/step.ts';
import { nearest } from '../../core/text/did-you-mean.ts';
import { memberAt } from '../../core/value-paths.ts';
import { canonicalJson } from '../../core/values/value.ts';
import { type LoopVariables, type RenderContext, Renderer } from '../render/render.ts';
import { checkStepKeys, LOOP_KEYS } from '../syntax/keys.ts';
import { isOneLine } from '../syntax/scalars.ts';
import type { WrittenStep } from '../syntax/workflow.ts';
import { isLongLoop, isShortLoop, writtenLoops } from '../syntax/written-loops.ts';
import { TemplateError, unlessFailing } from '../template/expression.ts';
import { asWritten, isKnownMap, type Known, withoutDecimals } from '../template/known-values.ts';
import { isScalar } from '../template/operators.ts';
import { loopResultsIn } from '../template/path-lookup.ts';
import { awaitedBy } from '../template/pending-values.ts';
import { holdsSecret, secretsIn } from '../template/secret-propagation.ts';
import { ITEM } from '../template/variable-names.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { readLiteral } from '../yaml/key-table.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { child, type MapNode, nodeAt, scalarOf, type TreeNode } from '../yaml/tree.ts';

/** The most steps in a playbook after loops and list inputs. */
export const MAX_STEPS = 250_000;
export const SPLIT_HINT = advice`split the playbook; ${finished('infra import --from folders/ID')} writes one folder at a time`;

const MAX_KEY = 300;
export const KEY_FIELDS = ['key', 'id', 'name'];
const INDEX = 'iter.index';
const USES_INDEX = /\biter\W+index\b/;

/** One pass through a step's loops. */
export interface Iteration extends LoopVariables {
  /** One key for each loop: the brackets of the address. */
  readonly keys: readonly string[];
  /** For each loop, the expression that gives its key: `iter.team.id`. */
  readonly keyExpressions: readonly string[];
  /** Some element has no key of its own, so its position is used. */
  readonly isPositional: boolean;
  /** See `Step.lacksKey`. */
  readonly lacksKey?: boolean;
  /** See `Step.isCounted`. */
  readonly isCounted?: boolean;
  /** The addresses of the steps that the loops' lists refer to. */
  readonly dependencies: readonly string[];
}

interface Loop {
  readonly step: WrittenStep;
  readonly iterator: string;
  readonly list: TreeNode;
  readonly isShort: boolean;
  /** Equal elements without a key give different resources, because the step reads their position. */
  readonly usesIndex: boolean;
}

const ONCE: readonly Iteration[] = [
  { keys: [], keyExpressions: [], iter: null, sources: [], isPositional: false, dependencies: [] },
];

interface LoopContext extends RenderContext {
  readonly defaults: MapNode | null;
}

/** A step without a loop has one iteration. Null: an error was reported. */
export function iterationsOf(step: WrittenStep, context: LoopContext): readonly Iteration[] | null {
  const node = child(step.node, 'loop');
  if (node === null) return ONCE;
  const loops = readLoops(node, step, context);
  if (loops === null) return null;
  let iterations = ONCE;
  let isValid = true;
  for (const loop of loops) {
    const inner: Iteration[] = [];
    for (const outer of iterations) {
      const found = iterate(loop, outer, context);
      isValid &&= found !== null;
      for (const iteration of found ?? []) inner.push(iteration);
      if (inner.length <= MAX_STEPS) continue;
      const detail = `The loop of "${step.name}" has more than ${MAX_STEPS} elements.`;
      return context.findings.add('YAML_LIMIT', detail, node, { hint: SPLIT_HINT });
    }
    iterations = inner;
  }
  return isValid ? iterations : null;
}

function readLoops(node: TreeNode, step: WrittenStep, { defaults, findings }: LoopContext): readonly Loop[] | null {
  const what = `The loop of step "${step.name}"`;
  const items = writtenLoops(step);
  const usesIndex = [step.node, defaults].some((map) => map && USES_INDEX.test(JSON.stringify(literalValue(map))));
  const loops: Loop[] = [];
  for (const map of items) {
    if (map.kind !== 'map' || !hasLoopKey(map)) return refuseForm(map, what, step, findings);
    checkStepKeys(map, LOOP_KEYS, what, step.name, findings);
    const [list, name] = [child(map, 'in'), child(map, 'iterator')];
    if (list === null) findings.missing(what, 'in', map, 'in: "{{ workload.<list> }}"');
    if (name === null) findings.missing(what, 'iterator', map, 'iterator: <name>, used as {{ iter.<name> }}');
    const iterator = name === null ? null : readIterator(name, loops, findings);
    if (list !== null && iterator !== null) loops.push({ step, iterator, list, isShort: list === node, usesIndex });
  }
  return loops.length === items.length ? loops : null;
}

const FOR_NOETL = 'the short form needs infra/v1; write loop: { in: <the list>, iterator: item }, and read iter.item';
const OVER_A_MAP =
  '`mode` and `spec` are keys of the long form; to loop over this map, write loop: { in: <the map>, iterator: item }';
const OVER_NOTHING = 'for no elements, write loop: { in: [], iterator: item }';
const AMONG_LOOPS =
  'a list in which an element has `in` or `iterator` nests loops; to loop over it, write loop: { in: <the list>, iterator: item }';

/** A misspelt `iterator` counts, and is reported as such. */
function hasLoopKey(map: MapNode): boolean {
  return isLongLoop(map) || nearest('iterator', map.entries.keys()) !== null;
}

/** For a step's `loop`, or one of its nested loops, that has no valid form. */
function refuseForm(node: TreeNode, what: string, { node: step, isNoetl }: WrittenStep, findings: Findings): null {
  const mustBe = (expected: string, hint: string | null) => findings.mustBe(what, expected, node, hint);
  const long = 'a mapping of `in` and `iterator`';
  const isNested = node !== child(step, 'loop');
  if (node.kind === 'map') return findings.missing(what, 'in', node, isNested ? AMONG_LOOPS : wayToLoopOver(node));
  if (isNested) return mustBe(long, AMONG_LOOPS);
  if (isNoetl) return mustBe(long, isShortLoop(node) ? FOR_NOETL : null);
  if (node.kind === 'list') return mustBe(long, OVER_NOTHING);
  const list = listMeantBy(node.value);
  return mustBe(`a list, a map, one template, or ${long}`, list && `write loop: ${list}`);
}

/** Only under noetl.io/v2 is a map in the short form refused. */
function wayToLoopOver(map: MapNode): string {
  if (map.entries.size === 0) return OVER_NOTHING;
  return isShortLoop(map) ? FOR_NOETL : OVER_A_MAP;
}

/** The template for a count, or for a variable without its braces. */
function listMeantBy(value: Known): string | null {
  if (Number.isInteger(value) && Number(value) >= 0) return `"{{ range(${value}) }}"`;
  const isVariable = typeof value === 'string' && /^(workload|data|filesets|needs|steps|iter)\.[\w.]+$/.test(value);
  return isVariable ? `"{{ ${value} }}"` : null;
}

/** How to get a list from a value that is none. */
function wayToList(value: Known, written: TreeNode): string | null {
  if (value === null) return 'write [] or add `| default([], true)`';
  if (scalarOf(written) !== value) return Number.isInteger(value) ? 'put the number into range()' : null;
  const list = listMeantBy(value);
  return list && `write in: ${list}`;
}

function readIterator(node: TreeNode, outer: readonly Loop[], findings: Findings): string | null {
  const name = readLiteral(LOOP_KEYS.iterator, 'loop.iterator', node, findings);
  if (!outer.some(({ iterator }) => iterator === name)) return name;
  return findings.invalid(`An outer loop already has the iterator "${name}". Each loop needs its own.`, node);
}

/** The iterations of one loop within one iteration of the loops around it. */
function iterate(loop: Loop, outer: Iteration, context: RenderContext): readonly Iteration[] | null {
  const renderer = new Renderer(context, outer);
  const value = renderer.lazy(loop.list, "A loop's list");
  if (value === undefined) return null;
  if (isSecretList(value)) return renderer.refuseSecret(loop.list, "A loop's list", value) ?? null;
  if (!isCollection(value)) {
    const detail = `${loop.isShort ? 'loop' : 'loop.in'} must be a list or a map, not ${JSON.stringify(value).slice(0, 60)}.`;
    return context.findings.invalid(detail, renderer.sourceOf(loop.list), wayToList(value, loop.list));
  }
  const sources = [...[...renderer.dataReads.values()].flat(), ...outer.sources];
  const dependencies = withoutResultsOf(value, [...outer.dependencies, ...renderer.dependencies]);
  const ofList = renderer.takeSources();
  const elements = renderer.attempt(loop.list, () => {
    const list = isKnownMap(value) ? Object.entries(value).map(([key, item]) => ({ key, value: item })) : value;
    return distinctElements(list, loop, context);
  });
  if (!elements) return null;
  const iterSources = (element: Known, index: number): Sources => {
    const { iterSources: ofOuter = NO_SOURCES } = outer;
    if (ofList === NO_SOURCES) return ofOuter;
    const own = isKnownMap(value) ? sourcesOfEntry(ofList, element) : sourcesAt(ofList, [index]);
    return joinSources([ofOuter, placedAt([loop.iterator], own)]);
  };
  const all = elements.map(({ element }) => element);
  const isCounted = isCount(loop, all);
  const variable = loop.isShort && !renderer.isResult(ITEM) ? ITEM : `iter.${loop.iterator}`;
  return elements.map(({ key, element, index }) => ({
    keys: [...outer.keys, key?.text ?? String(index)],
    keyExpressions: [...outer.keyExpressions, key === null ? INDEX : variable + key.path],
    iter: { ...outer.iter, [loop.iterator]: element, index },
    isPositional: outer.isPositional || key === null,
    lacksKey: outer.lacksKey === true || (key === null && !loop.usesIndex),
    isCounted: outer.isCounted === true || isCounted,
    elements: all,
    isNoetl: loop.step.isNoetl,
    sources,
    iterSources: iterSources(element, index),
    dependencies: withOwnResults(dependencies, element),
  }));
}

/** Whether the elements are the numbers of a `range`, also of one that a variable holds. */
function isCount({ list }: Loop, elements: readonly Known[]): boolean {
  const callsRange = /\brange\s*\(/.test(String(scalarOf(list)));
  return elements.every((element, index) => (callsRange ? Number.isInteger(element) : element === index));
}

function stepsOfResultsIn(value: Known): readonly string[] {
  return awaitedBy(loopResultsIn(value)).map(({ address }) => address);
}

/** A pass of a loop over another loop's results comes after its own entry. */
function withOwnResults(dependencies: readonly string[], element: Known): readonly string[] {
  const own = stepsOfResultsIn(element);
  return own.length === 0 ? dependencies : [...dependencies, ...own];
}

/** A loop shares out the results in its list among its passes, also those that an outer loop's element has brought. */
function withoutResultsOf(list: Known, dependencies: readonly string[]): readonly string[] {
  if (dependencies.length === 0) return dependencies;
  const sharedOut = new Set(stepsOfResultsIn(list));
  return dependencies.filter((address) => !sharedOut.has(address));
}

/** A loop over a map has the elements `{ key, value }`. */
function sourcesOfEntry(ofMap: Sources, entry: Known): Sources {
  const ofValue = sourcesAt(ofMap, [String(memberAt(entry, ['key']))]);
  return joinSources([commonSources(ofMap), placedAt(['value'], ofValue)]);
}

/** Only the workload's own secrets may ride along in a loop, and never as an element or its key. */
function isSecretList(list: Rendered): boolean {
  if (!holdsSecret(list)) return false;
  if (list instanceof Secret || secretsIn(list).some(({ isWritten }) => !isWritten)) return true;
  const keysOf = (element: Rendered) => [element, ...KEY_FIELDS.map((field) => memberAt(element, [field]))];
  const keys = Array.isArray(list) ? unlessFailing(() => list.flatMap(keysOf)) : [];
  return keys?.some((key) => key instanceof Secret) === true;
}

interface Element {
  readonly key: { readonly text: string; readonly path: string } | null;
  readonly element: Known;
  readonly index: number;
}

/** Drops repeated elements. Null: a key is not valid or belongs to two different elements. */
function distinctElements(
  list: readonly Known[],
  loop: Loop,
  { variables, findings }: RenderContext,
): Element[] | null {
  const byKey = new Map<string, Element>();
  const keyless = new Set<string | symbol>();
  const placeOf = (index: number) => variables.dataNodeAt(list, [index]) ?? nodeAt(loop.list, [index]);
  const contentOf = (element: Known): string | symbol => {
    try {
      variables.budget.charge(element);
      return canonicalJson(withoutDecimals(element));
    } catch (error) {
      // A workload template that fails is an error only where a step uses it.
      if (error instanceof TemplateError && error.code !== 'TEMPLATE_LIMIT') return Symbol('unlike any other');
      throw error;
    }
  };
  for (const [index, element] of list.entries()) {
    const key = keyOf(element);
    if (key === null && !loop.usesIndex) {
      const content = contentOf(element);
      if (keyless.has(content)) continue;
      keyless.add(content);
    }
    const text = key?.text ?? String(index);
    if (!isOneLine(text, MAX_KEY)) {
      const detail = `Element ${index} of the loop has the key ${JSON.stringify(text.slice(0, 60))}: a key has 1 to 300 characters, none of them invisible.`;
      return findings.invalid(detail, placeOf(index));
    }
    const earlier = byKey.get(text);
    if (earlier === undefined) byKey.set(text, { key, element, index });
    else if (contentOf(earlier.element) !== contentOf(element)) {
      const detail = `Elements ${earlier.index} and ${index} of the loop of "${loop.step.name}" differ but have the same key "${text}".`;
      const hint = 'give the elements distinct `key`, `id` or `name`';
      return findings.add('DUPLICATE_STEP', detail, placeOf(index), { hint, address: loop.step.name });
    }
  }
  return [...byKey.values()];
}

/** The element if it is a scalar, else its `key`, `id` or `name`. */
function keyOf(element: Known): Element['key'] {
  if (!isKnownMap(element)) return isScalar(element) ? { text: String(asWritten(element)), path: '' } : null;
  const field = KEY_FIELDS.find((name) => isScalar(element[name] ?? null));
  return field === undefined ? null : { text: String(asWritten(element[field])), path: `.${field}` };
}

/** Empty if an outer loop is keyed by position, which no template can read. */
export function elementOf({ keys, keyExpressions }: Iteration): Pick<Step, 'element'> {
  if (keys.length === 0 || keyExpressions.slice(0, -1).includes(INDEX)) return {};
  const expression = keys.length === 1 ? `${keyExpressions[0]} | string` : keyExpressions.join(" ~ '/' ~ ");
  return { element: { expression, key: keys.join('/') } };
}
