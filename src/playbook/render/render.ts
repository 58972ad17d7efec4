import type { Diagnostic } from '../../core/diagnostics.ts';
import { type Rendered, type RenderedObject, Secret } from '../../core/secrets/secret.ts';
import { isPlaceKey } from '../../core/steps/common-keys.ts';
import {
  flattened,
  fromSteps,
  joinSources,
  NO_SOURCES,
  placedAt,
  type Sources,
  sourcesAt,
} from '../../core/steps/result-sources.ts';
import { elementName, mapLeaves } from '../../core/value-paths.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import {
  isKnown,
  type Json,
  MARKS,
  type NamedStep,
  OMITTED,
  type Reference,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { closePayload } from '../secrets/deferred-secrets.ts';
import { isRenderedMap } from '../template/combine-filter.ts';
import { isTemplate, type Template } from '../template/compiler.ts';
import type { Budget } from '../template/cost-budget.ts';
import { doubledName } from '../template/doubled-names.ts';
import { evaluateTemplate, type Operand, type Scope } from '../template/evaluator.ts';
import { TemplateError } from '../template/expression.ts';
import type { TemplateSite } from '../template/hints/template-site.ts';
import { asWritten, type Known, withoutDecimals } from '../template/known-values.ts';
import { visitPaths } from '../template/lookahead.ts';
import { NONE_IN_TEXT } from '../template/operators.ts';
import { type Passed, PassedError, SkippedResult } from '../template/passed-template-text.ts';
import { Missing, type Path } from '../template/path-lookup.ts';
import { awaitedBy, NeedsResult } from '../template/pending-values.ts';
import { holdsSecret, redacted, revealed, secretsIn, sourcesIn } from '../template/secret-propagation.ts';
import { ITEM, undefinedVariable } from '../template/variable-names.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import {
  type ListNode,
  type MapNode,
  mayOmit,
  positionOf,
  positionText,
  type SourceLocation,
  scalarOf,
  type TreeNode,
} from '../yaml/tree.ts';
import { blankEntry } from './blank-entries.ts';
import { defer, markedIn, outlineOf, pendingResult, reachedAt } from './deferred-templates.ts';
import { type KeyLevel, placeValue } from './inherited-keys.ts';
import { expandElement, type Iterators, isForm, type ListElement, refuseStrayForm } from './list-element-loops.ts';
import { findText } from './positions.ts';
import { Reads } from './read-tracking.ts';
import type { StepResults } from './step-results.ts';
import { checkVariableUses } from './variable-uses.ts';
import { type Variables, wayToPublic } from './variables.ts';

export interface RenderContext {
  readonly variables: Variables;
  readonly results: StepResults;
  readonly findings: Findings;
  /** Null outside of `infra exec`. */
  readonly executionId: Json;
  /** The keys such as `project` that count here. A step's own keys may read its loop's variables. */
  readonly keys: (loop: LoopVariables) => KeyLevel;
  /** In a module: renders a node of the caller's defaults with the caller's variables. Null for its own nodes. */
  readonly inherited?: (node: TreeNode) => ((isTracing: boolean) => Passed) | null;
}

export interface LoopVariables {
  readonly iter: Iterators;
  /** The nodes of data files that the loops' lists come from, innermost loop first. */
  readonly sources: readonly TreeNode[];
  /** Whose known results `iter` has. */
  readonly iterSources?: Sources;
  /** NoETL has no `item` without `iter.`. */
  readonly isNoetl?: boolean;
  /** For hints: all elements of the innermost loop, each loop's key, and the expressions that give the keys. */
  readonly elements?: readonly Rendered[];
  readonly keys?: readonly string[];
  readonly keyExpressions?: readonly string[];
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
  /** The steps of such results, also where an input or an output passed them on. */
  readonly declaredBy: string[] = [];
  /** Treats such results as unknown. */
  keepsReferences = false;
  /** A template has given a secret. */
  hasSecrets = false;
  isProse = false;
  /** The input of a `dry_run` step is never sent, so it needs no secret. */
  isDry = false;
  /** The nodes that give a secret version's payload. */
  payloads: readonly TreeNode[] = [];
  readsSkipped = false;
  /** The number of templates that it has run. */
  templates = 0;
  /** Leaves payloads as references, for another renderer to join with text and make secrets of. */
  passesPayloads = false;
  readonly isTracing: boolean;
  readonly needsSecrets: boolean;
  /** Of the current template. */
  noteAttribute: Scope['noteAttribute'];
  isEntrywise = false;
  readonly #context: RenderContext;
  readonly #loop: LoopVariables;
  readonly #unknown: Reference[] = [];
  /** The names that templates have read, and that are known beforehand. */
  #declaredNames: Map<string, NamedStep> | undefined;
  /** Of the current template. */
  #node: TreeNode | null = null;
  #isLoopList = false;
  #reads = new Reads();
  #sources = NO_SOURCES;
  /** The step's iterators, and those of the `$loop`s around the current node. */
  #iter: Iterators;
  /** Decides which elements a list has. A trace must have the same ones as the value that it explains. */
  #shaper: Renderer = this;

  constructor(context: RenderContext, loop: LoopVariables = { iter: null, sources: [] }) {
    this.findings = context.findings;
    this.budget = context.variables.budget;
    this.needsSecrets = context.variables.needsSecrets;
    this.isTracing = context.variables.isTracing;
    this.#context = context;
    this.#loop = loop;
    this.#iter = loop.iter;
  }

  /** Whether a node renders to `omit`, so that its key counts as missing. */
  omits(node: TreeNode): boolean {
    return mayOmit(node) && this.#member(node, false) === OMITTED;
  }

  /** A value with its secrets and decimals. Also undefined if it is omitted. */
  optional(node: TreeNode): Rendered | undefined {
    const value = this.#member(node, true);
    return value === OMITTED ? undefined : value;
  }

  /** A value that may not hold a secret. */
  value(node: TreeNode, what: string): Value | undefined {
    const value = this.withDecimals(node, what);
    return (value && withoutDecimals(value)) as Value | undefined;
  }

  /** Like `value`, for a condition: to that, `0.0` is a number. */
  withDecimals(node: TreeNode, what: string): Rendered | undefined {
    const value = this.#render(node, true);
    return value !== undefined && this.hasSecrets && holdsSecret(value) ? this.refuseSecret(node, what, value) : value;
  }

  /** A value with `***redacted***` for its secrets. */
  shown(node: TreeNode): Value | undefined {
    const value = this.#finished(node);
    return value !== undefined && this.hasSecrets ? redacted(value) : (value as Value);
  }

  /** A missing `input` is empty. Secrets are redacted. Null: an error was reported. */
  input(node: TreeNode | null, step: string): ValueObject | null {
    const input = this.inputWithSecrets(node, step);
    return (this.hasSecrets ? redacted(input) : input) as ValueObject | null;
  }

  inputWithSecrets(node: TreeNode | null, step: string): RenderedObject | null {
    if (node === null || scalarOf(node) === null || this.omits(node)) return {};
    const value = this.#finished(node);
    if (value === undefined) return null;
    if (value instanceof Secret) return this.refuseSecret(node, 'A whole input', value) ?? null;
    if (isRenderedMap(value)) return value;
    return this.findings.mustBe(`input of step "${step}"`, 'a mapping', node);
  }

  /** A value that must be known before anything runs. */
  static(node: TreeNode, what: string): Json | undefined {
    const value = what === 'auth' ? this.#auth(node) : this.value(node, what);
    const declared = value && withDeclared(value);
    return declared === undefined || isKnown(declared) ? declared : this.#refuseUnknown(node, what, declared);
  }

  /**
   * Like `static`, but a workload template inside the value fails only when it is read, which must be inside `attempt`.
   * The value may hold secrets, and results below its keys.
   */
  lazy(node: TreeNode, what: string): Known | undefined {
    this.#isLoopList = true;
    const isUsable = (list: Rendered) => awaitedBy(list).length === 0 || hasKnownKeys(list);
    const value = outlineOf(this.#render(node, false));
    if (value === undefined || isUsable(value)) return value as Known;
    const declared = withDeclared(value as Value);
    for (const { address } of awaitedBy(value)) this.dependencies.add(address);
    if (isUsable(declared)) return declared as Known;
    return holdsSecret(value) ? this.refuseSecret(node, what, value) : this.#refuseUnknown(node, what, value);
  }

  /** Renders a node again with every variable of the environment as a secret. A template that fails gives null. */
  trace(node: TreeNode): Rendered {
    const variables = this.#context.variables.tracing;
    const quiet = { ...this.#context, findings: new Findings() };
    const tracer = new Renderer({ ...quiet, variables }, this.#loop);
    tracer.#shaper = new Renderer(quiet, this.#loop);
    return tracer.#render(node, true) ?? null;
  }

  refuseSecret(node: TreeNode, what: string, value: Rendered, wayOn?: string): undefined {
    const detail = `${what} can't use the secret from ${sourcesIn(value).join(', ')}: it would be shown and recorded.`;
    const toPublic = this.#context.variables.environment.wayToPublic(sourcesIn(value)) ?? wayToPublic(sourcesIn(value));
    const hint = wayOn === undefined ? toPublic : `${wayOn} Otherwise ${toPublic}.`;
    this.findings.add('SECRET_MISPLACED', detail, node, { hint });
    return undefined;
  }

  /** The node of a data file that gave a rendered node its value, else that node itself. */
  sourceOf(node: TreeNode): TreeNode {
    return this.dataReads.get(node)?.at(-1) ?? node;
  }

  /** Whose known results the values have that were rendered since the last call. */
  takeSources(): Sources {
    const sources = this.#sources;
    this.#sources = NO_SOURCES;
    return sources;
  }

  probe(read: () => Operand): Operand {
    return this.#reads.probe(read);
  }

  /** Runs `work` as the template at `node`, and reports its TemplateError. */
  attempt<T>(node: TreeNode, work: () => T): T | undefined {
    const reads = new Reads();
    this.#reads = reads;
    this.#node = node;
    this.templates += 1;
    this.isEntrywise = false;
    this.noteAttribute = (use) => this.#context.variables.attributes.note(node, use);
    try {
      const result = this.#context.variables.run(this.#reads, work);
      if (this.#reads.size > 0) this.dataReads.set(node, [...this.#reads]);
      for (const address of reads.after) this.dependencies.add(address);
      this.declaredBy.push(...reads.after);
      this.#sources = joinSources([this.#sources, reads.sourcesOf(result)]);
      return result;
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      this.#report(error, node);
      return undefined;
    }
  }

  #report(error: TemplateError, node: TreeNode): void {
    if (error instanceof PassedError) {
      for (const found of error.diagnostics) this.findings.push(found);
      return;
    }
    this.readsSkipped ||= error instanceof SkippedResult && !error.isDisabled;
    const joinsValue = error.message === NONE_IN_TEXT && /\.value\b/.test(String(scalarOf(node)));
    const blank = joinsValue ? blankEntry(this.#iter, this.#context.variables.rootTrees) : null;
    if (blank !== null) {
      const detail = `The entry ${blank.key} is blank, and none can't be part of a string.`;
      const hint = `give it a value, or write ${blank.key}: "" for an empty string`;
      this.findings.add(error.code, detail, blank.place ?? node, { hint });
      return;
    }
    const wrongType = error.code === 'TEMPLATE_INVALID' ? [...this.#reads].at(-1) : undefined;
    const place = error.place ?? wrongType ?? node;
    const reader = place.origin === node.origin ? '' : ` The template at ${positionText(node)} reads it.`;
    const hint = this.isTracing
      ? null
      : this.#context.variables.compiler.hintFor(error, node, () => this.#siteOf(node, place, error));
    this.findings.add(error.code, error.message + reader, place, { hint });
  }

  #siteOf(node: TreeNode, place: SourceLocation, { message }: TemplateError): TemplateSite {
    const { variables, results } = this.#context;
    const { elements = [], keys, keyExpressions } = this.#loop;
    // A renderer of its own, so that the search gives the step no dependency.
    const reader = new Renderer({ ...this.#context, findings: new Findings() }, { ...this.#loop, iter: this.#iter });
    const valueAt = (name: string, path: Path) => {
      try {
        const value = name === 'needs' ? variables.peekAtNeeds(path) : reader.lookup(name, path);
        return value instanceof Missing ? undefined : value;
      } catch (error) {
        if (error instanceof TemplateError || error instanceof NeedsResult) return undefined;
        throw error;
      }
    };
    return {
      text: String(scalarOf(node)),
      message,
      place,
      steps: [...results.names()],
      iter: this.#iter,
      hasBareItem: this.#hasBareItem,
      elements,
      key: keys?.at(-1),
      keyExpression: keyExpressions?.at(-1),
      valueAt,
      workload: variables.trees.workload,
    };
  }

  noteJoined(values: readonly Rendered[]): void {
    const warning = this.dependencies.size === 0 ? null : doubledName(values, this.#declaredNames);
    if (warning !== null) this.warn(warning);
  }

  warn(warning: Diagnostic): void {
    const source = this.#node && this.findings.locate(positionOf(this.#node));
    this.#context.variables.warnings.push({ ...warning, source });
  }

  lookup(name: string, path: Path): Operand {
    if (!this.isResult(name)) return this.#noteAwaited(this.#variable(name, path));
    const { results, variables } = this.#context;
    if (results.isOutput(name, path)) return this.#noteAwaited(results.output(name, path, variables));
    const ofLoop = results.ofLoop(name, path);
    this.isEntrywise ||= ofLoop !== null;
    // An element of a loop over these results waits only for its own entry.
    if (ofLoop !== null) return this.#isLoopList ? ofLoop : this.#noteAwaited(ofLoop);
    const resolved = results.resolve(name, path);
    const { reference, declared } = resolved;
    if (declared !== undefined) {
      const named = reference[MARKS]?.named;
      if (named !== undefined) this.#declaredNames = (this.#declaredNames ?? new Map()).set(declared, named);
      this.declaredBy.push(reference.address);
      this.#reads.addValue(declared, () => fromSteps([reference.address]));
    }
    this.dependencies.add(reference.address);
    this.usesDeclared ||= declared !== undefined;
    if (declared !== undefined && !this.keepsReferences) return declared;
    this.#unknown.push(reference);
    return pendingResult(resolved);
  }

  #noteAwaited<T extends Operand>(value: T): T {
    if (!(value instanceof Missing)) for (const { address } of awaitedBy(value)) this.dependencies.add(address);
    return value;
  }

  /** The token goes to the transport alone. The other keys of `auth` are recorded. */
  #auth(node: TreeNode): Value | undefined {
    const auth = this.#finished(node);
    if (auth === undefined || !this.hasSecrets) return auth as Value;
    const opened = mapLeaves(auth, (leaf, keys) =>
      keys.join() === 'token' ? asWritten(revealed(leaf) ?? null) : leaf,
    );
    return holdsSecret(opened) ? this.refuseSecret(node, 'auth', opened) : (opened as Value);
  }

  #finished(node: TreeNode): Rendered | undefined {
    const value = this.#render(node, true);
    return value && withoutDecimals(value);
  }

  /** For a value that can't be left out. */
  #render(node: TreeNode, isUsedWhole: boolean): Rendered | undefined {
    const value = this.#member(node, isUsedWhole);
    if (value !== OMITTED) return value;
    this.findings.add('TEMPLATE_INVALID', "This value can't be left out with `omit`.", node, {
      hint: 'give it a value',
    });
    return undefined;
  }

  /** May give OMITTED. */
  #member(node: TreeNode, isUsedWhole: boolean): Rendered | undefined {
    const own = this.#ownMember(node, isUsedWhole);
    if (node.beneath === undefined || own === undefined) return own;
    const beneath = this.#member(node.beneath, isUsedWhole);
    if (own === OMITTED || beneath === undefined) return beneath;
    return beneath !== OMITTED && isRenderedMap(beneath) && isRenderedMap(own) ? { ...beneath, ...own } : own;
  }

  #ownMember(node: TreeNode, isUsedWhole: boolean): Rendered | undefined {
    if (node.kind === 'map') return this.#map(node, isUsedWhole);
    if (node.kind === 'scalar' && (typeof node.value !== 'string' || !isTemplate(node.value)))
      return node.decimal ?? node.value;
    const inherited = this.#context.inherited?.(node);
    if (inherited) return this.#noteSecrets(this.attempt(node, () => this.#take(inherited(this.isTracing))));
    if (node.kind === 'list') return this.#list(node, isUsedWhole);
    const [text, { environment }] = [String(node.value), this.#context.variables];
    const payload = this.payloads.includes(node) ? environment.payload(text) : null;
    const unset = this.isDry ? environment.unsetSecret(text) : null;
    const value = payload ?? unset ?? this.attempt(node, () => this.#template(text, isUsedWhole));
    if (value === OMITTED && node.overrides) return this.#member(node.overrides, isUsedWhole);
    return this.isTracing ? (value ?? null) : this.#noteSecrets(value);
  }

  #take(passed: Passed): Rendered {
    const value = this.#context.variables.take(passed);
    return value === undefined ? OMITTED : this.#closed(this.#noteAwaited(value));
  }

  #map(node: MapNode, isUsedWhole: boolean): Rendered | undefined {
    const before = this.findings.reports;
    if (isForm(node)) this.attempt(node, () => refuseStrayForm(node));
    if (this.findings.reports > before) return undefined;
    const members: Record<string, Rendered> = {};
    const sources = [this.takeSources()];
    let isComplete = true;
    for (const [key, entry] of node.entries) {
      const value = this.#member(entry.value, isUsedWhole);
      if (value === undefined) isComplete = false;
      else if (value !== OMITTED) members[key] = value;
      sources.push(placedAt([key], this.takeSources()));
    }
    this.#sources = joinSources(sources);
    return isComplete ? members : undefined;
  }

  #list(list: ListNode, isUsedWhole: boolean): Rendered | undefined {
    const items: Rendered[] = [];
    const sources = [this.takeSources()];
    let isComplete = true;
    for (const written of list.items) {
      const before = this.findings.reports;
      const elements = this.#shaper.#elements({ node: written, iter: this.#iter });
      // The list of a `$loop` may reach any element.
      sources.push(flattened(this.takeSources()));
      for (const { node, iter } of elements) {
        items.push(this.#within(iter, () => this.#member(node, isUsedWhole)) ?? null);
        sources.push(placedAt([items.length - 1], this.takeSources()));
        if (this.findings.reports > before && !this.isTracing) break;
      }
      isComplete &&= this.findings.reports === before;
    }
    this.#sources = joinSources(sources);
    return isComplete || this.isTracing ? items : undefined;
  }

  /** Empty if an error was reported. */
  #elements(written: ListElement): readonly ListElement[] {
    const render = (node: TreeNode, iter: Iterators) => this.#within(iter, () => this.#render(node, true));
    const all = isForm(written.node)
      ? this.attempt(written.node, () => expandElement(written, { budget: this.budget, render }))
      : [written];
    return all?.filter(({ node, iter }) => !this.#within(iter, () => this.omits(node))) ?? [];
  }

  #within<T>(iter: Iterators, work: () => T): T {
    const outer = this.#iter;
    this.#iter = iter;
    try {
      return work();
    } finally {
      this.#iter = outer;
    }
  }

  #noteSecrets(value: Rendered | undefined): Rendered | undefined {
    if (secretsIn(value).length > 0) this.hasSecrets = true;
    return value;
  }

  /** The template to compile for a written one: in a short loop, `item` means `iter.item`. Throws TemplateError. */
  speltOut(written: string): string {
    return this.#hasBareItem ? this.#context.variables.compiler.spellOutItem(written) : written;
  }

  get #hasBareItem(): boolean {
    const { iter, isNoetl } = this.#loop;
    return iter !== null && ITEM in iter && !isNoetl && !this.isResult(ITEM);
  }

  #template(written: string, isUsedWhole: boolean): Rendered {
    const text = this.speltOut(written);
    const template = this.#context.variables.compiler.compile(text);
    checkVariableUses(template, this, this.#context.variables.environment);
    try {
      const value = evaluateTemplate(template, this);
      if (value === OMITTED) return value;
      if (this.isProse) this.#noteSecrets(Secret.of(null, ...markedIn(template)));
      if (isUsedWhole) this.budget.charge(value);
      return this.#closed(value);
    } catch (error) {
      if (!(error instanceof NeedsResult)) throw error;
    }
    return this.#defer(text, template);
  }

  #closed(value: Rendered): Rendered {
    const hasPayload = this.dependencies.size > 0 && awaitedBy(value).some(({ isPayload }) => isPayload);
    return hasPayload && !this.passesPayloads ? mapLeaves(value, closePayload) : value;
  }

  #defer(text: string, template: Template): Rendered {
    const { variables, results } = this.#context;
    const [from, iter] = [this.#unknown.length, this.#iter];
    const has = (name: string) => this.isResult(name);
    const isSingle = (name: string, path: Path) =>
      has(name) && !results.isOutput(name, path) && results.ofLoop(name, path) === null;
    const [outputs, declared]: [Rendered[], string[]] = [[], []];
    const visit: Scope['lookup'] = (name, path) => {
      const isWhole = has(name) && !isSingle(name, path);
      const value = isWhole ? reachedAt((upTo) => this.lookup(name, upTo), path) : this.lookup(name, path);
      if (isWhole && !(value instanceof Missing)) outputs.push(value);
      else if (typeof value === 'string') declared.push(value);
      return value;
    };
    const { budget, isTracing, needsSecrets } = this;
    visitPaths(template, has, { lookup: visit, budget, isTracing, needsSecrets });
    const lookup: Scope['lookup'] = (name, path) => this.#within(iter, () => this.lookup(name, path));
    return defer({
      text,
      template,
      scope: {
        lookup,
        budget,
        isTracing,
        needsSecrets,
        warn: this.warn.bind(this),
        noteJoined: this.noteJoined.bind(this),
      },
      hideTokens: (value) => variables.hideTokens(value),
      steps: {
        has,
        outputs,
        declared,
        refs: this.#unknown.slice(from),
        resolve: (name, path) => (isSingle(name, path) ? results.resolve(name, path) : null),
      },
    });
  }

  isResult(name: string): boolean {
    return name === 'steps' || (!this.#context.variables.has(name) && this.#context.results.has(name));
  }

  #variable(name: string, path: Path): Operand {
    const { variables, results, executionId } = this.#context;
    const [iter, { sources, iterSources = NO_SOURCES }] = [this.#iter, this.#loop];
    if (name === 'infra' && isPlaceKey(path[0])) return placeValue(this.#context.keys(this.#loop), path[0], path);
    // A step that is called `infra` or `needs` has been looked for already.
    if (variables.has(name) || name === 'infra' || name === 'needs') return variables.lookup(name, path);
    if (name === 'execution_id' && executionId !== null) return variables.read(executionId, name, path);
    if (name !== 'iter' || iter === null) throw undefinedVariable(name, results.names());
    const item = path[0] === ITEM ? iter[ITEM] : undefined;
    const value = item === undefined ? variables.read(iter, name, path) : variables.read(item, ITEM, path.slice(1));
    if (iterSources !== NO_SOURCES) this.#reads.addValue(value, () => sourcesAt(iterSources, path));
    // A map's key or a scalar element has no identity, so it is traced to its data file by its text.
    const text = asWritten(value);
    const source = typeof text === 'string' && variables.dataNodeAt(iter, path) === null && findText(sources, text);
    if (source) this.#reads.add(source);
    return this.isTracing && !(value instanceof Missing) ? mapLeaves(value, (leaf) => this.#traceElement(leaf)) : value;
  }

  /** A loop's list is rendered already, so only its text shows that it came from a variable. */
  #traceElement(leaf: Rendered): Rendered {
    const source = typeof leaf === 'string' && this.#context.variables.environment.sourceOf(leaf);
    return source ? Secret.of(String(leaf), source) : leaf;
  }

  #refuseUnknown(node: TreeNode, what: string, value: Rendered): undefined {
    const detail = `${what} can't wait for another step's result; it must be known before anything runs or is read.`;
    const hint = 'use literals, workload, data and env, or --set';
    this.findings.add('STATIC_REQUIRED', detail, node, {
      hint,
      inPlaybook: { awaits: awaitedBy(value).map(({ address }) => address) },
    });
    return undefined;
  }
}

function hasKnownKeys(list: Rendered): boolean {
  return Array.isArray(list) ? list.every((element) => elementName(element) !== null) : isRenderedMap(list);
}
