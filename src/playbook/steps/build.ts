import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import type { DiagnosticFields } from '../../core/diagnostics.ts';
import type { ActionSpec, ExpandedInput } from '../../core/steps/action-spec.ts';
import { brackets } from '../../core/steps/address.ts';
import { AUTHORITATIVE } from '../../core/steps/authoritative-grants.ts';
import { flattened, joinSources, NO_SOURCES } from '../../core/steps/result-sources.ts';
import { BLANK_STEP, type Playbook, type Step } from '../../core/steps/step.ts';
import { didYouMean, meantInput } from '../../core/text/did-you-mean.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { keysIn } from '../../core/value-paths.ts';
import { knownLater } from '../../core/values/placeholders.ts';
import {
  display,
  lazily,
  omit,
  referencesIn,
  scalarText,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { tighten } from '../modules/use-step.ts';
import { Positions, type RenderedTool } from '../render/positions.ts';
import { Renderer } from '../render/render.ts';
import { readUntil } from '../render/until.ts';
import { SecretInput } from '../secrets/secret-input.ts';
import { addGuards, ownPins, readGuard } from '../syntax/guard.ts';
import { onlyKeys, withDefaults } from '../syntax/keys.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import {
  child,
  entryOf,
  filled,
  type MapNode,
  mapNode,
  nodeAt,
  positionOf,
  scalarOf,
  type TreeNode,
} from '../yaml/tree.ts';
import { withoutStrayLabels } from './default-labels.ts';
import { awaitedSources, sourcesOfPart } from './input-sources.ts';
import { type ChosenTool, commonKeysOf, type PlaybookContext, type WorkflowEntry } from './instances.ts';
import { elementOf, type Iteration, MAX_STEPS, SPLIT_HINT } from './loops.ts';
import { checkOwnKeys, usePlaceKeys } from './place-keys.ts';
import { readReplaceOn } from './replace-on.ts';
import { type FieldReader, fieldReader, readFields, readFlag, readModifiers, renderField } from './tool-keys.ts';

/** Stands for `execution_id` in a `desc` outside of `infra exec`. */
const FUTURE_EXECUTION = knownLater('execution_id');

interface RenderedInstance extends RenderedTool, Pick<Iteration, 'iter'> {
  readonly entry: WorkflowEntry;
}

/** The positions of a built step. With its entry and iterators, `adopt --write` can follow its templates. */
export class InstancePositions extends Positions<RenderedInstance> {}

/** A skipped step has no rendered values, but advice may edit its keys. */
export class SkippedPositions extends Map<string, never> {
  readonly entry: WorkflowEntry;

  constructor(entry: WorkflowEntry) {
    super();
    this.entry = entry;
  }
}

/** Renders the workflow entries of one playbook into steps. `Order` adds `depends_on` and `next` afterwards. */
export class StepBuilder {
  /** The names of the entries that have an error. */
  readonly broken = new Set<string>();
  /** Those of them with an error outside their action and input. A key that they seem to lack may be the faulty one. */
  readonly withBrokenKeys = new Set<string>();
  /** Those of them whose input could not be rendered. */
  readonly withoutInput = new Set<string>();
  #count = 0;

  /** Gives each entry that is not skipped its steps. */
  buildAll({ results }: PlaybookContext): void {
    for (const entry of results.own.values()) if (entry.skip === null) entry.steps = this.#build(entry);
  }

  #build(entry: WorkflowEntry): readonly Step[] {
    return entry.written.tool.kind === 'module' ? this.#buildUses(entry) : this.#buildInstances(entry);
  }

  #buildUses(entry: WorkflowEntry): readonly Step[] {
    const { findings } = entry.context;
    const before = findings.reports;
    for (const iteration of entry.iterations() ?? []) {
      const use = entry.useOf(iteration);
      if (use === null) continue;
      const build = () => {
        use.decideFlow();
        this.buildAll(use.context);
      };
      if (!use.checkInputs()) {
        // The steps would only repeat the error, but they show which variables are secret.
        use.context.findings.tentatively(build);
        continue;
      }
      build();
      // Reports the errors of outputs that nothing reads.
      use.outputs.list();
      for (const inner of use.context.results.own.values()) entry.inner.push(inner);
    }
    // A step that is switched off may be the one that uses a key.
    const mayUseLater = (inner: WorkflowEntry) => inner.skip !== null && inner.context.scope?.module.isShipped !== true;
    if (findings.reports === before && !entry.withInner().some(mayUseLater)) checkOwnKeys(entry);
    return entry.inner.flatMap(({ steps }) => steps);
  }

  /** One step for each iteration, and for each service or grant of a list input. */
  #buildInstances(entry: WorkflowEntry): readonly Step[] {
    if (this.#count > MAX_STEPS) return [];
    const { findings } = entry.context;
    const { node } = entry.written;
    const before = findings.reports;
    const iterations = entry.iterations() ?? [];
    if (entry.iterations() === null) checkWithoutLoop(entry);
    if (entry.iterations()?.length === 0) warnOfIdleAuthority(entry);
    const guards = iterations.length === 0 ? { guard: null } : guardsOf(entry);
    const [steps, fieldsOf] = [new Map<string, Step>(), fieldReader(node)];
    for (const iteration of iterations) {
      for (const step of this.#instance(entry, iteration, guards, fieldsOf)) {
        const { address } = step;
        if (steps.has(address))
          findings.add('DUPLICATE_STEP', `Two steps have the address "${address}".`, node, { address });
        steps.set(address, step);
      }
      if (this.#count <= MAX_STEPS) continue;
      const detail = `The playbook has more than ${MAX_STEPS} steps after loops.`;
      findings.add('YAML_LIMIT', detail, node, { hint: SPLIT_HINT });
      return [];
    }
    if (findings.reports === before && steps.size > 0 && !this.broken.has(entry.name)) checkOwnKeys(entry);
    if (findings.reports > before) this.broken.add(entry.name);
    return [...steps.values()];
  }

  /** A step that the plan lists and never runs. */
  skipped(entry: WorkflowEntry, index: number): Step {
    const { address, written, skip } = entry;
    const text = scalarOf(child(written.node, 'desc'));
    const desc = typeof text === 'string' ? text : null;
    const step = {
      ...blankStep(entry.name, written.node),
      ...placeOf(entry),
      address,
      segments: entry.addressOf([]),
      index,
      desc,
      skip,
      positions: new SkippedPositions(entry),
    };
    const declares = this.#declaredBySkipped(entry);
    return declares.length === 0 ? step : { ...step, declares };
  }

  /** A skipped entry still declares its resources. It need not render: its variables may exist only when it runs. */
  #declaredBySkipped(entry: WorkflowEntry): readonly Step[] {
    if (entry.skip?.kind !== 'unreachable') return [];
    const { results, findings } = entry.context;
    results.allowsSkipped = true;
    const own = findings.tentatively(() => this.#build(entry)) ?? [];
    const inModule = entry.inner.flatMap((inner) => inner.withInner());
    const ofSkippedInModule = inModule.flatMap((inner) => this.#declaredBySkipped(inner));
    results.allowsSkipped = false;
    return [...own, ...ofSkippedInModule];
  }

  #inputOf(entry: WorkflowEntry, chosen: ChosenTool, renderer: Renderer): Pick<Step, 'input' | 'secrets'> {
    if (chosen.guess !== undefined) this.broken.add(entry.name);
    const before = renderer.findings.reports;
    const read = readInput(entry, chosen, renderer);
    if (renderer.findings.reports === before || Object.keys(read.input).length > 0) return read;
    this.withoutInput.add(entry.name);
    // A faulty template may read another step than it means, and so close a cycle.
    renderer.dependencies.clear();
    return read;
  }

  #instance(entry: WorkflowEntry, iteration: Iteration, guards: StepGuards, fieldsOf: FieldReader): readonly Step[] {
    const chosen = entry.toolOf(iteration);
    if (chosen === null) return [];
    const { tool, catalogue, action } = chosen;
    const { scope, findings } = entry.context;
    const renderer = new Renderer(entry.context, iteration);
    const { input: given, secrets } = this.#inputOf(entry, chosen, renderer);
    const ofInput = renderer.takeSources();
    const ownTool = entry.written.tool.kind === 'provider' ? entry.written.tool.node : null;
    const input = action.traits?.checksOwnKeys
      ? withoutStrayLabels(given, chosen, ownTool, () => new Renderer(entry.context, iteration))
      : checkInputKeys(entry, chosen, renderer, given);
    const afterInput = findings.reports;
    const level = entry.context.keys(iteration);
    const rendered = {
      tool,
      entry,
      level,
      iter: iteration.iter,
      dataReads: renderer.dataReads,
      locate: findings.locate,
    };
    const { parts, writtenAs } = expand(rendered, chosen, renderer, input);
    this.#count += Math.max(1, parts.length);
    const fields = fieldsOf(tool, catalogue.provider, renderer);
    const until = untilOf(entry, chosen, renderer);
    const safeguards = scope && tighten(scope.safeguards, fields, tool, findings);
    const hasOwnRelease = (safeguards ?? fields).protect === false && statesProtect(entry, renderer);
    // Keys such as `auth` and `until` are not written to the resource.
    renderer.takeSources();
    const commonKeys = commonKeysOf(level, chosen);
    const beside = readModifiers(tool, action, renderer);
    const shared = {
      name: entry.name,
      index: 0,
      desc: descriptionOf(entry, iteration),
      ...placeOf(entry),
      skip: null,
      provider: catalogue.provider,
      action: action.name,
      ...guards,
      ...(commonKeys && { commonKeys }),
      ...(secrets && { secrets }),
      ...fields,
      ...(until && { until }),
      ...safeguards,
      ...(hasOwnRelease && { hasOwnRelease }),
      ...readReplaceOn(tool, action, renderer, { input, ...beside }),
      ...beside,
      ...(renderer.usesDeclared ? { inputWithReferences: withReferences(entry, iteration, chosen) } : {}),
      ...(iteration.isPositional || scope?.isPositional ? { isPositional: true } : {}),
      ...(iteration.lacksKey || scope?.lacksKey ? { lacksKey: true } : {}),
      ...(iteration.isCounted || scope?.isCounted ? { isCounted: true } : {}),
      ...(action.inputKeys.includes('was') && !isInLoopedModule(entry) ? elementOf(iteration) : {}),
      dependsOn: [...new Set([...renderer.dependencies, ...iteration.dependencies, ...(scope?.dependencies ?? [])])],
    };
    if (findings.reports > afterInput) this.withBrokenKeys.add(entry.name);
    const ofModifiers = flattened(renderer.takeSources());
    const sourcesOf = (own: ValueObject, mayWait: boolean) => {
      const awaited = mayWait ? awaitedSources(own, shared) : NO_SOURCES;
      const sources = joinSources([sourcesOfPart(ofInput, input, own), ofModifiers, awaited]);
      return sources === NO_SOURCES ? undefined : sources;
    };
    const address = entry.address + brackets(iteration.keys);
    const { modifiers } = shared;
    return parts.map((part) => {
      const own = usePlaceKeys(entry, level, chosen, { input: part.input, modifiers, commonKeys });
      const awaited = own === part.input ? [] : referencesIn(own).map((reference) => reference.address);
      const sources = sourcesOf(own, shared.dependsOn.length + awaited.length > 0);
      // A map of the workload is computed once, so only its sources tell a later reader whose results it has.
      const further = [...awaited, ...(sources?.steps ?? [])];
      const dependsOn = further.length === 0 ? shared.dependsOn : [...new Set([...shared.dependsOn, ...further])];
      return {
        address: address + brackets(part.keys),
        segments: entry.addressOf([...iteration.keys, ...part.keys]),
        ...shared,
        dependsOn,
        input: own,
        // `addInputFiles` sets it. Adding a key to so large an object takes a kilobyte.
        file: undefined,
        sources,
        positions: new InstancePositions(rendered, own, writtenAs),
      };
    });
  }
}

/** A loop's error hides neither an unknown action nor an unknown input. */
function checkWithoutLoop(entry: WorkflowEntry): void {
  // The loop may only wait for another stack, and the step then counts as unchecked.
  const chosen = entry.context.variables.hasUnreadNeeds ? null : entry.toolWithoutLoop();
  if (chosen && !chosen.action.traits?.checksOwnKeys) checkInputKeys(entry, chosen, new Renderer(entry.context), {});
}

function statesProtect({ written: { tool } }: WorkflowEntry, renderer: Renderer): boolean {
  const node = tool.kind === 'provider' ? filled(tool.node, 'protect') : null;
  return node !== null && !renderer.omits(node);
}

/** An empty loop leaves no step. Whoever empties a list of members may expect that the last one is removed. */
function warnOfIdleAuthority({ written: { name, node, tool }, context, address, skip }: WorkflowEntry): void {
  const input = tool.kind === 'provider' && skip === null ? child(tool.node, 'input') : null;
  const written = input?.kind === 'map' ? child(input, AUTHORITATIVE) : null;
  if (written === null) return;
  const renderer = new Renderer(context);
  // A template that reads the loop's element does not render, and then counts as authoritative.
  const isOff = context.findings.tentatively(
    () => renderer.omits(written) || renderer.static(written, AUTHORITATIVE) === null,
  );
  if (isOff === true) return;
  const detail = `Step "${name}" is authoritative, but its loop is empty. So it covers nothing, and removes nobody.`;
  const hint = 'To remove all members of the role, give the list as "members", without a loop.';
  context.findings.add('COVERS_NOTHING', detail, child(node, 'loop'), { address, hint });
}

/** No template of the step can then tell all its instances apart. */
function isInLoopedModule({ context }: WorkflowEntry): boolean {
  return context.scope?.address.some(({ keys }) => keys.length > 0) === true;
}

export function placeOf({ written, prefix, context: { scope, findings } }: WorkflowEntry) {
  const source = findings.locate(positionOf(written.node));
  return { source, ...(prefix === '' ? {} : { prefix }), ...(scope && { module: scope.module }) };
}

function readInput(
  { written, context }: WorkflowEntry,
  chosen: ChosenTool,
  renderer: Renderer,
): Pick<Step, 'input' | 'secrets'> {
  const { tool, action } = chosen;
  const { variables } = context;
  const node = child(tool, 'input');
  if (node === null) return { input: {} };
  renderer.isDry = scalarOf(child(tool, 'dry_run')) === true;
  renderer.payloads = payloadsOf(context, chosen);
  const read = new SecretInput({
    step: written.name,
    action,
    node,
    renderer,
    environment: variables.environment,
  }).split();
  renderer.isDry = false;
  renderer.payloads = [];
  return read;
}

/** `exec` has no plan that could refuse before the first write, and a module can't read `env`. */
function payloadsOf({ executionId, scope }: PlaybookContext, { tool, action }: ChosenTool): readonly TreeNode[] {
  if (executionId !== null || scope !== null || !action.secrets?.hasPayload) return [];
  const keys = new Set(action.secrets.inputs?.map(lastKey));
  const search = (node: TreeNode | null): readonly TreeNode[] => {
    if (node?.kind === 'list') return node.items.flatMap(search);
    const entries = node?.kind === 'map' ? [...node.entries.values()] : [];
    return entries.flatMap(({ key, value }) => (keys.has(key) ? value : search(value)));
  };
  return search(child(tool, 'input'));
}

function untilOf({ written, context, address }: WorkflowEntry, { tool, action }: ChosenTool, renderer: Renderer) {
  const node = child(tool, 'until') ?? child(written.node, 'until');
  if (node === null) return undefined;
  if (action.kind === 'ensure') return readUntil(node, context, renderer);
  const hint = 'give it to the `ensure` step of the resource';
  context.findings.add('UNKNOWN_KEY', `${action.name} takes no "until".`, node, { hint, address });
  return undefined;
}

type StepGuards = Pick<Step, 'guard' | 'ownGuard'>;

function guardsOf({ written: { name, node, tool }, context: { guards, findings } }: WorkflowEntry): StepGuards {
  const own = tool.kind === 'provider' ? readGuard(tool.node, 'the step', findings) : null;
  const levels = own === null ? guards : [own, ...guards];
  const ownGuard = ownPins(levels);
  return { guard: addGuards(levels, name, node, findings), ...(ownGuard && { ownGuard }) };
}

function expand(rendered: RenderedInstance, chosen: ChosenTool, renderer: Renderer, input: ValueObject): ExpandedInput {
  const { catalogue, action, tool } = chosen;
  const expansion = catalogue.expandInput(action, input);
  if (expansion !== null && 'parts' in expansion) return expansion;
  if (expansion !== null) {
    const { code, detail, hint = null } = expansion.problem;
    const path = ['input', ...expansion.problem.path];
    const positions = new Positions(rendered, input, {});
    const source = positions.get(path.join('.')) ?? positionOf(renderer.sourceOf(nodeAt(tool, path)));
    renderer.findings.add(code, detail, null, { address: rendered.entry.address, hint, source });
  }
  return { parts: [{ keys: [], input }], writtenAs: {} };
}

/** Renders the input again when it is first asked for, with a reference in place of each result of another step. */
function withReferences({ context }: WorkflowEntry, iteration: Iteration, chosen: ChosenTool): () => ValueObject {
  return lazily(() => {
    const renderer = new Renderer(context, iteration);
    renderer.keepsReferences = true;
    renderer.payloads = payloadsOf(context, chosen);
    return context.findings.tentatively(() => renderer.input(child(chosen.tool, 'input'), '')) ?? {};
  });
}

/** NoETL passes every input on, so `infra exec` refuses only keys that look like a typo, and drops the others. */
function checkInputKeys(entry: WorkflowEntry, { action, tool }: ChosenTool, renderer: Renderer, input: ValueObject) {
  const node = child(tool, 'input');
  if (node === null) return input;
  const ignored: string[] = [];
  for (const key of node.kind === 'map' ? node.entries.keys() : Object.keys(input)) {
    if (action.inputKeys.includes(key)) continue;
    const place = entryOf(renderer.sourceOf(node), key) ?? node;
    const near = didYouMean(key, action.inputKeys);
    const isIgnored = near === null && entry.context.executionId !== null;
    if (isIgnored) ignored.push(key);
    const detail = `The input of ${action.name} has no key "${key}"${isIgnored ? ': it has no effect' : ''}.`;
    const written = child(node, key);
    const fields = {
      address: entry.address,
      ...unknownInput(action, key, input[key] ?? (written && literalValue(written)), input),
    };
    renderer.findings.add(isIgnored ? 'KEY_IGNORED' : 'UNKNOWN_KEY', detail, place, fields);
  }
  return ignored.length === 0 ? input : omit(input, ignored);
}

function unknownInput(action: ActionSpec, key: string, value: Value, input: ValueObject): DiagnosticFields {
  const { inputKeys, resourceType } = action;
  const inner = keysIn(value);
  // Most kinds take their id as `name`. In Terraform, a project's `name` is its title.
  const id = `${resourceType}_id`;
  const lacksId = inputKeys.includes(id) && key in input && !(id in input || resourceType in input);
  if (key === 'name' && lacksId && /^[a-z\d-]+$/.test(String(value)))
    return { hint: `did you mean "${id}"?`, inPlaybook: { strayKey: { key: id, inner }, path: ['input', key] } };
  const own = action.hintForKey?.(key, input);
  const meant = own?.hint ?? meantInput(key, inputKeys, inner);
  return {
    hint: meant ?? `keys: ${inputKeys.join(', ') || 'none'}`,
    inPlaybook: {
      unknownWord: { action: action.name, path: [key] },
      strayKey: { key: own?.insteadOf ?? key, inner, isUnexplained: meant === null },
    },
  };
}

/** Uses a renderer of its own, because a reference in `desc` gives no order. */
function descriptionOf({ written, context }: WorkflowEntry, iteration: Iteration): string | null {
  const node = filled(written.node, 'desc');
  if (node === null) return null;
  const executionId = context.executionId ?? FUTURE_EXECUTION;
  const renderer = new Renderer({ ...context, executionId }, iteration);
  renderer.isProse = true;
  if (renderer.omits(node)) return null;
  const value = renderer.shown(node);
  return value === undefined ? null : scalarText(display(value));
}

export function blankStep(name: string, node: MapNode): Step {
  return { ...BLANK_STEP, address: name, name, source: positionOf(node), provider: '', action: '', input: {} };
}

/** A playbook whose loops are all empty has no step. It still reaches its cloud as the first loop with an `auth` would. */
function idleLender({ results }: PlaybookContext): WorkflowEntry | null {
  const entries = [...results.own.values()].filter(({ skip }) => skip === null);
  if (!entries.every((entry) => entry.written.node.entries.has('loop') && entry.iterations()?.length === 0))
    return null;
  return entries.find((entry) => child(accessOf(entry), 'auth') !== null) ?? null;
}

function accessOf({ written: { tool } }: WorkflowEntry): MapNode | null {
  const keys = ['auth', 'endpoint', 'settings', 'stack', 'reconcile', 'dry_run'];
  const access = tool.kind === 'provider' ? onlyKeys(tool.node, keys) : null;
  return access?.kind === 'map' ? access : null;
}

/** Reads `defaults` on their own, for resources that have no step any more. */
export function buildDefaults(context: PlaybookContext): Pick<Playbook, 'prune' | 'defaults'> {
  const { defaults, guards, findings } = context;
  const lender = child(defaults, 'auth') === null ? idleLender(context) : null;
  const lent = lender && accessOf(lender);
  const place = defaults ?? lent;
  if (place === null) return {};
  const renderer = new Renderer(context);
  const stepFor = (provider: string): Step => ({
    ...blankStep('defaults', place),
    ...readFields(
      withDefaults(lent ?? mapNode([], place), defaults, { provider, inputKeys: [] }),
      provider,
      null,
      renderer,
    ),
    guard: lender === null ? addGuards(guards, 'defaults', place, findings) : guardsOf(lender).guard,
    provider,
  });
  const prune = readFlag(renderField(defaults, 'prune', renderer));
  return {
    ...(typeof prune === 'boolean' && { prune }),
    // Defaults may suit only one provider, or need a loop's `iter`. The real steps report real mistakes.
    defaults: CLOUD_NAMES.flatMap((provider) => findings.tentatively(() => stepFor(provider)) ?? []),
  };
}
