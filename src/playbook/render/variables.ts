import type { Diagnostic } from '../../core/diagnostics.ts';
import { usePublicValue } from '../../core/secrets/public-env.ts';
import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { isPublicText, isSecretField } from '../../core/secrets/secret-words.ts';
import { isPlaceKey, PLACE_KEYS } from '../../core/steps/common-keys.ts';
import { joinSources, NO_SOURCES, placedAt, sourcesAt } from '../../core/steps/result-sources.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { memberAt } from '../../core/value-paths.ts';
import { type JsonObject, OMITTED } from '../../core/values/value.ts';
import type { TemplateCompiler } from '../template/compiler.ts';
import { Budget } from '../template/cost-budget.ts';
import { doubledName } from '../template/doubled-names.ts';
import { evaluateTemplate, type Scope } from '../template/evaluator.ts';
import { TemplateError, unlessFailing } from '../template/expression.ts';
import { asWritten, type Known } from '../template/known-values.ts';
import { type AttributeUse, AttributeUses } from '../template/misspelt-attributes.ts';
import { bracedTextsIn, type Passed } from '../template/passed-template-text.ts';
import { childOf, follow, formatPath, Missing, type Path } from '../template/path-lookup.ts';
import { NeedsResult } from '../template/pending-values.ts';
import { secretOf } from '../template/secret-propagation.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { type JsonFile, JsonNode } from '../yaml/large-json.ts';
import {
  childrenOf,
  type MapNode,
  mayOmit,
  nodeAt,
  type Origin,
  positionOf,
  type ScalarNode,
  type TreeNode,
} from '../yaml/tree.ts';
import { defer } from './deferred-templates.ts';
import type { ExposedEnv } from './environment-variables.ts';
import { type Filesets, isInUnlisted, traitsOf } from './filesets-variable.ts';
import { type KeyLevel, placeValue } from './inherited-keys.ts';
import { expandElement, type Iterators, isForm, type ListElement, refuseStrayForm } from './list-element-loops.ts';
import { Needs } from './needs.ts';
import { Reads } from './read-tracking.ts';
import { checkVariableUses } from './variable-uses.ts';

export interface VariableSources {
  /** The playbook's file. Only workload values written there are templates. */
  readonly origin: Origin;
  readonly workload: TreeNode;
  /** The parsed files by name; null if the playbook has no `data`. */
  readonly data: MapNode | null;
  /** The contents of `files` by name. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly filesets?: Filesets | undefined;
  readonly environment: ExposedEnv;
  /** The variable `infra`. A module has that of its `root`. */
  readonly infra?: JsonObject;
  /** The keys that the workload reads as `infra.project` and so on, and those that the inputs' defaults read. */
  readonly keys?: () => { readonly own: KeyLevel; readonly inherited: KeyLevel };
  /** The variable `needs`, if any stack of infra.yaml has a need. A module has that of its `root`. */
  readonly needs?: Needs | undefined;
  readonly inputs?: InputSource;
  /** For a module: the variables of the playbook that is run. They hold the limits, and the knowledge of secrets. */
  readonly root?: Variables;
}

/** Gives some keys of the workload their values. */
export interface InputSource {
  readonly names: readonly string[];
  /** Undefined if the key is omitted. Throws TemplateError. */
  read(name: string, variables: Variables): Rendered | undefined;
  /** The key's node under `inputs`. */
  declarationOf(name: string): TreeNode | null;
}

const USES_FILE = /(?<![\w.])files(?:ets)?\s*[.[]/;
const USES_VARIABLE =
  /(?<![\w.])(?:(?:workload|data|files|filesets|env)\s*[.[|}]|infra\s*\.\s*(?:project|region|zone)\b)/;
const USES_NEEDS = /(?<!\$)\{\{[^}]*(?<![\w.])needs\s*[.[]/;
const NO_NEEDS = new Needs(new Map(), new Map());

/**
 * `workload`, `data` and `env` of one playbook.
 *
 * A template in the workload becomes a getter, so it is evaluated only if something reads it. Reading a workload value
 * can therefore throw a TemplateError.
 */
export class Variables implements Scope {
  readonly compiler: TemplateCompiler;
  readonly budget: Budget;
  /** Shared with the playbook's modules. */
  readonly attributes: AttributeUses;
  /** Of templates that work, but hardly as meant. Also shared. */
  readonly warnings: Findings;
  /** Removes tokens from the values that deferred templates read. The loader sets it once it knows the tokens. */
  hideTokens: <T extends Rendered>(value: T) => T = (value) =>
    this.#sources.root ? this.#sources.root.hideTokens(value) : value;
  readonly isTracing: boolean;
  readonly needsSecrets: boolean;
  readonly environment: ExposedEnv;
  /** The paths in the workload that templates have read, joined by dots. */
  readonly workloadReads = new Set<string>();
  readonly #sources: VariableSources;
  #tracing: Variables | undefined;
  readonly #roots = new Map<string, Rendered>();
  /** The workload without its inputs' checks and its caller's values. */
  readonly #written: Rendered;
  readonly #dataValues: Map<TreeNode, Known>;
  readonly #dataNodes: Map<Rendered, TreeNode>;
  /** These know their own values and nodes. */
  readonly #jsonFiles: Set<JsonFile>;
  /** The workload's keys that may turn out to be omitted. */
  readonly #optional: { readonly path: Path; get(): unknown }[] = [];
  /** Strings from `files` and from other playbooks, whose `{{` is no mistake. */
  readonly #fileTexts: Set<string>;
  /** Decides which elements a list has. A trace must have the same ones as the value that it explains. */
  #shaper: Variables = this;
  /** The workload values under evaluation, outermost first. */
  readonly #open: string[] = [];
  /** Of the current template. */
  #reads = new Reads();
  /** Whose results the workload values have that were evaluated so far. */
  #workloadSources = NO_SOURCES;

  constructor(sources: VariableSources, compiler: TemplateCompiler, isTracing = false) {
    const { workload, data, files, filesets, environment, inputs, root } = sources;
    this.budget = (isTracing ? root?.tracing : root)?.budget ?? new Budget();
    this.attributes = root && !isTracing ? root.attributes : new AttributeUses();
    this.warnings = root && !isTracing ? root.warnings : new Findings();
    this.#dataValues = root ? root.#dataValues : new Map();
    this.#dataNodes = root ? root.#dataNodes : new Map();
    this.#jsonFiles = root ? root.#jsonFiles : new Set();
    this.compiler = compiler;
    this.isTracing = isTracing;
    this.needsSecrets = environment.needsSecrets;
    this.environment = environment;
    this.#sources = sources;
    this.#fileTexts = new Set(Object.values(files ?? {}));
    this.#written = this.#workloadValue(workload, ['workload']);
    this.#roots.set('workload', inputs?.names.length ? this.#withInputs(inputs) : this.#written);
    this.#roots.set('env', root ? {} : environment.values(isTracing));
    if (data !== null) this.#roots.set('data', this.#dataValue(data));
    if (files !== undefined) this.#roots.set('files', files);
    if (filesets !== undefined) this.#roots.set('filesets', filesets);
    for (const text of traitsOf(filesets).bracedTexts) this.#fileTexts.add(text);
  }

  /** The same variables with all of `env` secret. A result's sources then tell which of them it came from. */
  get tracing(): Variables {
    this.#tracing ??= new Variables(this.#sources, this.compiler, true);
    this.#tracing.#shaper = this;
    return this.#tracing;
  }

  /** The variables and data files of the playbook that is run, also for a module. */
  get rootTrees(): readonly TreeNode[] {
    const { workload, data } = (this.#sources.root ?? this).trees;
    return data === null ? [workload] : [workload, data];
  }

  /** The trees that the values are made from. The workload has the caller's files and `--set` merged in. */
  get trees(): Pick<VariableSources, 'workload' | 'data' | 'inputs'> {
    return this.#sources;
  }

  forModule(sources: Omit<VariableSources, 'environment'>): Variables {
    return new Variables(
      { ...sources, environment: this.environment, root: this.#sources.root ?? this },
      this.compiler,
    );
  }

  /** Reads an input for its checks, which is no use of its value. */
  checkInput(name: string): Rendered | Missing {
    return this.#readWorkload([name]);
  }

  /**
   * Reads a value of another playbook for the current template, which uses only the member at `path`. Its strings are
   * data, also those with `{{`.
   */
  take({ value, after, sources = NO_SOURCES }: Passed, path: Path = []): Rendered | undefined {
    if (sources !== NO_SOURCES) this.#reads.addValue(memberAt(value, path.map(String)), () => sourcesAt(sources, path));
    this.#reads.addAfter(after);
    for (const text of bracedTextsIn(value)) this.#fileTexts.add(text);
    return value;
  }

  /** Like `take`, for the value of an input. Its checks copy the value, but leave each member in its place. */
  takeInput(name: string, { sources = NO_SOURCES, ...passed }: Passed): Rendered | undefined {
    this.#workloadSources = joinSources([this.#workloadSources, placedAt([name], sources)]);
    return this.take(passed);
  }

  /** A key of the workload as the playbook and the command line have it. */
  written(name: string): Rendered | undefined {
    this.#dropOmitted([name]);
    return memberAt(this.#written, [name]);
  }

  has(name: string): boolean {
    return this.#roots.has(name);
  }

  lookup(name: string, path: Path): Rendered | Missing {
    if (name === 'env' && this.#sources.root)
      return new Missing("A module can't read `env`", () => 'declare an input, and let the caller pass the variable');
    if (name === 'needs') return (this.#needs ?? NO_NEEDS).lookup(path, (passed, rest) => this.take(passed, rest));
    if (name === 'env' && path.length > 0) return this.#readEnv(path);
    if (name === 'workload') {
      this.workloadReads.add(path.join('.'));
      return this.#readWorkload(path);
    }
    if (name === 'filesets' && isInUnlisted(this.#sources.filesets, path)) return String(path[1]);
    if (name === 'infra' && isPlaceKey(path[0])) return placeValue(this.#keys, path[0], path);
    const root = name === 'infra' ? (this.#sources.root ?? this).#sources.infra : this.#roots.get(name);
    const isNoKey = name === 'infra' && path.length > 0 && memberAt(root, [String(path[0])]) === undefined;
    const meant = isNoKey ? didYouMean(String(path[0]), PLACE_KEYS) : null;
    if (meant) return new Missing(`infra has no ${JSON.stringify(path[0])}`, () => meant);
    if (root !== undefined) return this.read(root, name, path);
    const hint = 'a value under `workload` can use workload, env, infra, needs, and data if the playbook has `data:`';
    throw new TemplateError(
      'TEMPLATE_UNDEFINED',
      `There is no variable "${name}" for the templates under workload.`,
      hint,
    );
  }

  /** An input's default reads the inherited keys, because a module may set its own keys from that input. */
  get #keys(): KeyLevel | undefined {
    const { keys, inputs } = this.#sources;
    const isOfInput = inputs?.names.some((name) => this.#open.at(-1) === formatPath(['workload', name])) === true;
    return isOfInput ? keys?.().inherited : keys?.().own;
  }

  #readEnv(path: Path): Rendered | Missing {
    const { environment, isTracing } = this;
    const name = String(path[0]);
    const standIn = path.length === 1 ? environment.standIn(name, isTracing) : null;
    const value = standIn ?? environment.missing(name) ?? this.read(this.#roots.get('env') ?? {}, 'env', path);
    if (!isTracing) environment.asked.add(name);
    if (!isTracing && !(value instanceof Missing)) environment.used.add(name);
    return value;
  }

  #readWorkload(path: Path): Rendered | Missing {
    this.#dropOmitted(path);
    const value = this.read(this.#roots.get('workload') ?? null, 'workload', path);
    this.#reads.addValue(value, () => sourcesAt(this.#workloadSources, path));
    return value;
  }

  get hasUnlistedFileset(): boolean {
    return traitsOf(this.#sources.filesets).unlisted.length > 0 || this.#sources.root?.hasUnlistedFileset === true;
  }

  peekAtNeeds(path: Path): Rendered | Missing {
    return (this.#needs ?? NO_NEEDS).peek(path);
  }

  get hasUnreadNeeds(): boolean {
    return (this.#needs?.unread.size ?? 0) > 0;
  }

  get #needs(): Needs | undefined {
    return (this.#sources.root ?? this).#sources.needs;
  }

  /** Follows a path from a variable's value, and notes the node if it leads into a data file. */
  read(root: Rendered, name: string, path: Path): Rendered | Missing {
    const node = this.dataNodeAt(root, path);
    if (node !== null) this.#reads.add(node);
    const value = follow(root, path, name, node);
    if (typeof value !== 'string' || !value.includes('{{') || this.#fileTexts.has(value)) return value;
    const detail = `${formatPath([name, ...path])} is itself a template, which is not rendered here.`;
    const hint = "only the playbook's own workload can hold templates, and they can use only workload, data and env";
    throw new TemplateError('TEMPLATE_INVALID', detail, hint, node);
  }

  /** Evaluates the optional keys below a path, so that nothing lists one that is omitted. */
  #dropOmitted(path: Path): void {
    for (const { path: keys, get } of this.#optional) {
      // The first key is `workload`.
      const isBelow = keys.length > path.length + 1 && path.every((key, at) => String(key) === String(keys[at + 1]));
      if (isBelow) unlessFailing(get);
    }
  }

  /** The last node of a data file along a path. */
  dataNodeAt(value: Rendered | undefined, path: Path): TreeNode | null {
    if (value === undefined || !this.has('data')) return null;
    let node = this.#dataNodes.get(value);
    for (const file of this.#jsonFiles) node ??= file.nodeOf(value);
    if (node !== undefined) return nodeAt(node, path);
    return path[0] === undefined ? null : this.dataNodeAt(childOf(value as Known, path[0]), path.slice(1));
  }

  /** Runs one template within its budget, and collects in `reads` the nodes of data files that it reads. */
  run<T>(reads: Reads, work: () => T): T {
    const outer = this.#reads;
    this.#reads = reads;
    try {
      return this.budget.template(work);
    } finally {
      this.#reads = outer;
    }
  }

  /** Evaluates a template of the workload. */
  #evaluate(node: ScalarNode, iter: Iterators): Rendered {
    const { budget, isTracing, needsSecrets } = this;
    const text = String(node.value);
    const noteAttribute = (use: AttributeUse) => this.attributes.note(node, use);
    const lookup: Scope['lookup'] = (name, path) =>
      name === 'iter' && iter !== null ? this.read(iter, name, path) : this.lookup(name, path);
    const warn = (warning: Diagnostic | null) =>
      warning && this.warnings.push({ ...warning, source: positionOf(node) });
    const noteJoined = (values: readonly Rendered[]) => warn(doubledName(values));
    const [template, scope] = [
      this.compiler.compile(text),
      { budget, isTracing, needsSecrets, lookup, warn, noteJoined },
    ];
    checkVariableUses(template, scope, this.environment);
    try {
      const value = evaluateTemplate(template, { ...scope, noteAttribute, probe: (read) => this.#reads.probe(read) });
      budget.charge(value);
      return value;
    } catch (error) {
      if (!(error instanceof NeedsResult)) throw error;
      return defer({ text, template, scope, hideTokens: (value) => this.hideTokens(value) });
    }
  }

  /** Aliases share one value, as they share one node. */
  #dataValue(node: TreeNode): Known {
    if (node.kind === 'scalar') return node.decimal ?? node.value;
    if (node instanceof JsonNode) {
      this.#jsonFiles.add(node.file);
      return node.value;
    }
    const known = this.#dataValues.get(node);
    if (known !== undefined) return known;
    const entries = childrenOf(node).map(([key, item]) => [key, this.#dataValue(item)] as const);
    const value = node.kind === 'list' ? entries.map(([, item]) => item) : Object.fromEntries(entries);
    this.#dataValues.set(node, value);
    this.#dataNodes.set(value, node);
    return value;
  }

  #workloadValue(node: TreeNode, path: Path): Rendered {
    if (node.kind === 'scalar') return secretByKey(node.decimal ?? node.value, path);
    const value = node.kind === 'list' ? [] : {};
    for (const [key, item] of childrenOf(node)) {
      const below = [...path, key];
      if (this.#isComputed(item)) this.#defineComputed(value, item, below);
      else Reflect.set(value, key, this.#workloadValue(item, below));
    }
    return value;
  }

  /** A template, or a list whose length depends on one. */
  #isComputed(node: TreeNode): boolean {
    if (node.origin !== this.#sources.origin) return false;
    if (node.kind === 'list') return node.items.some((item) => isForm(item) || mayOmit(item));
    return node.kind === 'scalar' ? String(node.value).includes('{{') : isForm(node);
  }

  #withInputs(inputs: InputSource): Rendered {
    const workload = {};
    for (const key of new Set([...Object.keys(this.#written ?? {}), ...inputs.names])) {
      const get = this.#defineLazy(workload, key, () => {
        const value = inputs.names.includes(key) ? inputs.read(key, this) : memberAt(this.#written, [key]);
        return value === undefined ? OMITTED : value;
      });
      this.#optional.push({ path: ['workload', key], get });
    }
    return workload;
  }

  #defineComputed(owner: object, node: TreeNode, path: Path): void {
    const get = this.#defineLazy(owner, String(path.at(-1)), () => this.#computeOnce(node, path));
    if (mayOmit(node)) this.#optional.push({ path, get });
  }

  #defineLazy(owner: object, key: string, compute: () => Rendered): () => Rendered | undefined {
    const reads = new Reads();
    let value: Rendered | undefined;
    const get = () => {
      if (value === undefined) value = this.run(reads, compute);
      this.#reads.addAfter(reads.after);
      for (const read of reads) this.#reads.add(read);
      if (value !== OMITTED) return value;
      Reflect.deleteProperty(owner, key);
      return undefined;
    };
    Object.defineProperty(owner, key, { enumerable: true, configurable: true, get });
    return get;
  }

  #computeOnce(node: TreeNode, path: Path): Rendered {
    const name = formatPath(path);
    if (this.#open.includes(name)) {
      const circle = [...this.#open.slice(this.#open.indexOf(name)), name].join(' -> ');
      const detail = `Variables refer to each other in a circle: ${circle}.`;
      throw new TemplateError('TEMPLATE_INVALID', detail, 'give one of them a plain value', node);
    }
    this.#open.push(name);
    try {
      const value = this.#compute({ node, iter: null }, path);
      const sources = placedAt(path.slice(1), this.#reads.sourcesOf(value));
      this.#workloadSources = joinSources([this.#workloadSources, sources]);
      return value;
    } finally {
      this.#open.pop();
    }
  }

  #compute({ node, iter }: ListElement, path: Path): Rendered {
    if (node.kind === 'scalar')
      return this.#isComputed(node)
        ? this.secretByKey(this.#workloadTemplate(node, iter), path)
        : this.#workloadValue(node, path);
    if (node.kind === 'map') {
      refuseStrayForm(node);
      const members = childrenOf(node).map(([key, item]) => [key, this.#compute({ node: item, iter }, [...path, key])]);
      return Object.fromEntries(members.filter(([, item]) => item !== OMITTED));
    }
    const render = (part: TreeNode, within: Iterators) => this.#shaper.#decide({ node: part, iter: within });
    return node.items
      .flatMap((item) => expandElement({ node: item, iter }, { budget: this.budget, render }))
      .map((element, index) => this.#compute(element, [...path, index]))
      .filter((item) => item !== OMITTED);
  }

  /** Also marks the secret variables under such a key. */
  secretByKey(value: Rendered, path: Path): Rendered {
    if (value instanceof Secret && !this.isTracing && isSecretKey(path)) this.environment.markFiltered(value.sources);
    return secretByKey(value, path);
  }

  /** The list or condition of an element, which is never a template for another tool. */
  #decide({ node, iter }: ListElement): Rendered {
    if (node.kind !== 'scalar') return this.#compute({ node, iter }, ['workload']);
    return this.budget.template(() => this.#evaluate(node, iter));
  }

  #workloadTemplate(node: ScalarNode, iter: Iterators): Rendered {
    const text = String(node.value);
    try {
      const value = this.#evaluate(node, iter);
      if (typeof value === 'string' && USES_FILE.test(text)) this.#fileTexts.add(value);
      return value;
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      // A template for another tool (NoETL's keychain, cloud-init) stays text.
      const isOurs = USES_VARIABLE.test(text) || (this.#needs !== undefined && USES_NEEDS.test(text));
      if (iter === null && !isOurs) return text;
      if (error.place !== null) throw error;
      // The hint for another path would be sought among the loops and steps of the template that reads this one.
      const { mistake } = error;
      const isSameForReader = mistake !== undefined && (!('name' in mistake) || this.has(mistake.name));
      throw new TemplateError(error.code, error.message, error.hint, node).about(isSameForReader ? mistake : undefined);
    }
  }
}

/** Keys of labels, and of a map of secrets' names, say nothing. */
function isSecretKey(path: Path): boolean {
  return isSecretField(String(path.at(-1))) && !/labels$|secret/i.test(String(path.at(-2)));
}

/** Makes a secret of a workload's `db_password`. */
function secretByKey(value: Rendered, path: Path): Rendered {
  const text = asWritten(value);
  if (typeof text !== 'string' || !isSecretKey(path)) return value;
  const isForOtherTool = /\{\{.*\}\}/.test(text);
  return isPublicText(text) || isForOtherTool ? value : secretOf(value as Known, formatPath(path));
}

/** The hint for a misplaced secret. `DB_PASSWORD: db-password` may be a password, so only its map's name can clear it. */
export function wayToPublic([source = '']: readonly string[]): string {
  const path = source.split('.');
  const [map = '', key = ''] = path.slice(-2);
  const isInMap = path[0] === 'workload' && path.length > 2 && /^\w+$/.test(map);
  if (!isInMap || !isSecretKey(path)) return usePublicValue({ sources: [source] });
  const holder = path.slice(0, -1).join('.');
  return `the key ${key} makes it a secret; if ${holder} holds the names of secrets, call it secret_${map}, and any input that takes it likewise`;
}
