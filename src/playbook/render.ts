import { DiagnosticError, failure } from '../core/diagnostics.ts';
import { didYouMean } from '../core/nearest.ts';
import type { Json, JsonObject, Reference, ReferenceLookup, Value, ValueObject } from '../core/value.ts';
import { DeferredTemplate, deferred, isKnown, isMap, readReference, unknownOf } from '../core/value.ts';
import { findText } from './positions.ts';
import type { Budget } from './template/budget.ts';
import { isTemplate } from './template/compiler.ts';
import { evaluateTemplate, NeedsResult, type Operand, type Scope, visitPaths } from './template/evaluator.ts';
import { TemplateError } from './template/expression.ts';
import { Missing, type Path } from './template/paths.ts';
import type { Variables } from './variables.ts';
import type { Findings } from './yaml/findings.ts';
import { positionText, scalarOf, type TreeNode } from './yaml/tree.ts';

/** Variables of every playbook. No step can have these names. */
export const RESERVED_NAMES: ReadonlySet<string> = new Set(['workload', 'iter', 'env', 'steps', 'execution_id']);

export interface ResolvedReference {
  readonly reference: Reference;
  /** The value, if the other step's input already gives it. */
  readonly declared?: string | undefined;
}

/** The steps that a playbook's templates can refer to. */
export interface StepResults {
  has(name: string): boolean;
  names(): Iterable<string>;
  /** `root` is `steps` or a step's name. Throws TemplateError. */
  resolve(root: string, path: Path): ResolvedReference;
}

export interface RenderContext {
  readonly variables: Variables;
  readonly results: StepResults;
  readonly findings: Findings;
  /** Null outside of `infra exec`. */
  readonly executionId: Json;
}

export interface LoopVariables {
  /** Null outside of a loop. */
  readonly iter: JsonObject | null;
  /** The nodes of data files that the loops' lists come from, innermost loop first. */
  readonly sources: readonly TreeNode[];
}

/** Renders the YAML nodes of one step instance. Methods report errors to `findings` and return undefined. */
export class Renderer implements Scope {
  readonly findings: Findings;
  readonly budget: Budget;
  /** For each template node, the nodes of data files that it read. */
  readonly dataReads = new Map<TreeNode, readonly TreeNode[]>();
  /** The addresses of the steps that the rendered templates refer to. */
  readonly dependencies = new Set<string>();
  /** A template has used a result that is known beforehand. */
  usesDeclared = false;
  /** Treats such results as unknown. */
  keepsReferences = false;
  readonly #context: RenderContext;
  readonly #loop: LoopVariables;
  readonly #unknown: Reference[] = [];
  #reads = new Set<TreeNode>();

  constructor(context: RenderContext, loop: LoopVariables = { iter: null, sources: [] }) {
    this.findings = context.findings;
    this.budget = context.variables.budget;
    this.#context = context;
    this.#loop = loop;
  }

  value(node: TreeNode): Value | undefined {
    return this.#render(node, true);
  }

  /** A missing `input` is empty. Null: an error was reported. */
  input(node: TreeNode | null, step: string): ValueObject | null {
    if (node === null || scalarOf(node) === null) return {};
    const value = this.value(node);
    if (value === undefined) return null;
    return isMap(value) ? value : this.findings.mustBe(`input of step "${step}"`, 'a mapping', node);
  }

  /** A value that must be known before anything runs. */
  static(node: TreeNode, what: string): Json | undefined {
    const value = this.value(node);
    return value === undefined || isKnown(value) ? value : this.#refuseUnknown(node, what);
  }

  /** Like `static`, but workload templates inside the value stay unevaluated. Read the value inside `attempt`. */
  lazy(node: TreeNode, what: string): Json | undefined {
    const before = this.#unknown.length;
    const value = this.#render(node, false);
    return value === undefined || this.#unknown.length === before ? (value as Json) : this.#refuseUnknown(node, what);
  }

  /** The node of a data file that gave a rendered node its value, else that node itself. */
  sourceOf(node: TreeNode): TreeNode {
    return this.dataReads.get(node)?.at(-1) ?? node;
  }

  /** Runs `work` as the template at `node`, and reports its TemplateError. */
  attempt<T>(node: TreeNode, work: () => T): T | undefined {
    this.#reads = new Set();
    try {
      const result = this.#context.variables.run(this.#reads, work);
      if (this.#reads.size > 0) this.dataReads.set(node, [...this.#reads]);
      return result;
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      const wrongType = error.code === 'TEMPLATE_INVALID' ? [...this.#reads].at(-1) : undefined;
      const place = error.place ?? wrongType ?? node;
      const reader = place.origin === node.origin ? '' : ` The template at ${positionText(node)} reads it.`;
      this.findings.add(error.code, error.message + reader, place, { hint: error.hint });
      return undefined;
    }
  }

  lookup(name: string, path: Path): Operand {
    if (!this.#isResult(name)) return this.#variable(name, path);
    const { reference, declared } = this.#context.results.resolve(name, path);
    this.dependencies.add(reference.address);
    this.usesDeclared ||= declared !== undefined;
    if (declared !== undefined && !this.keepsReferences) return declared;
    this.#unknown.push(reference);
    return unknownOf([reference]);
  }

  #render(node: TreeNode, isUsedWhole: boolean): Value | undefined {
    if (node.kind === 'scalar') {
      const text = node.value;
      if (typeof text !== 'string' || !isTemplate(text)) return text;
      return this.attempt(node, () => this.#template(text, isUsedWhole));
    }
    if (node.kind === 'list') {
      const items = node.items.map((item) => this.#render(item, isUsedWhole));
      return items.every((item) => item !== undefined) ? items : undefined;
    }
    const members: Record<string, Value> = {};
    let isComplete = true;
    for (const [key, entry] of node.entries) {
      const value = this.#render(entry.value, isUsedWhole);
      if (value === undefined) isComplete = false;
      else members[key] = value;
    }
    return isComplete ? members : undefined;
  }

  #template(text: string, isUsedWhole: boolean): Value {
    const template = this.#context.variables.compiler.compile(text);
    try {
      const value = evaluateTemplate(template, this);
      if (isUsedWhole) this.budget.charge(value);
      return value;
    } catch (error) {
      if (!(error instanceof NeedsResult)) throw error;
    }
    const from = this.#unknown.length;
    visitPaths(template, (name) => this.#isResult(name), this);
    const later = new DeferredTemplate(text, (results) => this.#evaluateLater(text, results));
    return deferred(later, this.#unknown.slice(from));
  }

  #evaluateLater(text: string, results: ReferenceLookup): Json | undefined {
    const { variables } = this.#context;
    const lookup: Scope['lookup'] = (name, path) => {
      if (this.#isResult(name)) return resultOf(this.#context.results.resolve(name, path), results);
      const value = this.#variable(name, path);
      return value instanceof Missing ? value : variables.hideTokens(value);
    };
    try {
      return variables.run(new Set(), () => variables.evaluate(text, { lookup, budget: this.budget }));
    } catch (error) {
      if (error instanceof NeedsResult) return undefined;
      if (!(error instanceof TemplateError)) throw error;
      throw failure(error.code, String(variables.hideTokens(error.message)), error.hint);
    }
  }

  #isResult(name: string): boolean {
    return name === 'steps' || (!this.#context.variables.has(name) && this.#context.results.has(name));
  }

  #variable(name: string, path: Path): Json | Missing {
    const { variables, results, executionId } = this.#context;
    const { iter, sources } = this.#loop;
    if (variables.has(name)) return variables.lookup(name, path);
    if (name === 'execution_id' && executionId !== null) return variables.read(executionId, name, path);
    if (name !== 'iter' || iter === null) throw undefinedVariable(name, results);
    const value = variables.read(iter, name, path);
    // A map's key or a scalar element has no identity, so it is traced to its data file by its text.
    const source = typeof value === 'string' && variables.dataNodeAt(iter, path) === null && findText(sources, value);
    if (source) this.#reads.add(source);
    return value;
  }

  #refuseUnknown(node: TreeNode, what: string): undefined {
    const detail = `${what} can't wait for another step's result; it must be known before anything runs.`;
    this.findings.add('STATIC_REQUIRED', detail, node, { hint: 'use literals, workload, data and env' });
    return undefined;
  }
}

/** A path that the finished step lacks is Missing, which `default` and `is defined` can handle. */
function resultOf({ reference, declared }: ResolvedReference, results: ReferenceLookup): Operand {
  try {
    const value = declared ?? readReference(reference, results);
    if (value !== undefined) return value;
  } catch (error) {
    if (!(error instanceof DiagnosticError && error.diagnostics[0]?.code === 'TEMPLATE_UNDEFINED')) throw error;
    return new Missing(`the result of step ${reference.address} has no ${JSON.stringify(reference.path)}`);
  }
  throw new NeedsResult();
}

const OUT_OF_SCOPE: ReadonlyMap<string, string> = new Map([
  ['iter', '`iter` is only available in a step with a loop.'],
  ['execution_id', '`execution_id` is only available under `infra exec` and in `desc`.'],
  ['data', '`data` is only available in a playbook that names files under `data:`.'],
]);

function undefinedVariable(name: string, results: StepResults): TemplateError {
  const outOfScope = OUT_OF_SCOPE.get(name);
  if (outOfScope !== undefined) return new TemplateError('TEMPLATE_UNDEFINED', outOfScope);
  const hint =
    didYouMean(name, [...RESERVED_NAMES, 'data', ...results.names()]) ??
    'variables: workload.<key>, iter.<iterator>, data.<name>, env.<NAME>, steps.<step>.<path>';
  return new TemplateError('TEMPLATE_UNDEFINED', `There is no variable "${name}".`, hint);
}
