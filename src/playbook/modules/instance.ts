// One use of a module: its variables, defaults and steps, in a context of their own.

import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { isCollection } from '../../core/secrets/secret.ts';
import { printAddress } from '../../core/steps/address.ts';
import type { PlaceKey } from '../../core/steps/common-keys.ts';
import { sourcesAt } from '../../core/steps/result-sources.ts';
import { didYouMean, nearest } from '../../core/text/did-you-mean.ts';
import { memberAt } from '../../core/value-paths.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import { display, scalarText, type Value } from '../../core/values/value.ts';
import { KeyLevel, type Place } from '../render/inherited-keys.ts';
import { Renderer } from '../render/render.ts';
import { mentionsKey } from '../render/workload.ts';
import { type ModuleUse, type PlaybookContext, StepIndex, WorkflowEntry } from '../steps/instances.ts';
import { type Iteration, MAX_STEPS, SPLIT_HINT } from '../steps/loops.ts';
import { decideFlow } from '../steps/skips-and-routes.ts';
import { readFields, readLogicalId } from '../steps/tool-keys.ts';
import { readGuard } from '../syntax/guard.ts';
import { mergeDefaults, onlyKeys } from '../syntax/keys.ts';
import { unlessFailing } from '../template/expression.ts';
import { Missing } from '../template/path-lookup.ts';
import { entryOf, filled, type MapNode, nodeAt, positionOf } from '../yaml/tree.ts';
import { type Arguments, InputValues } from './input-values.ts';
import { Passing } from './lazy-values.ts';
import { Outputs } from './outputs.ts';
import type { Module } from './read.ts';
import { type ModuleTool, tighten } from './use-step.ts';

/** A use has variables of its own, and takes more memory than a step. */
const MAX_USES = 50_000;

interface Count {
  uses: number;
  steps: number;
  /** The entry that passed a limit. Later uses repeat its error, so that it is listed once. */
  firstRefused?: WorkflowEntry;
}

/** Opens the uses of one playbook's modules, and counts their steps: nested uses multiply, even if all are skipped. */
export function moduleOpener(
  modules: ReadonlyMap<string, Module>,
  count: Count = { uses: 0, steps: 0 },
): PlaybookContext['openModule'] {
  return (entry, iteration) => {
    const { tool } = entry.written;
    const module = tool.kind === 'module' ? modules.get(tool.use) : undefined;
    if (tool.kind !== 'module' || module === undefined) return null;
    count.steps += module.written.steps.length;
    count.uses += 1;
    const stepsOfLoop = (entry.iterations()?.length ?? 1) * module.written.steps.length;
    if (Math.max(count.steps, stepsOfLoop) <= MAX_STEPS && count.uses <= MAX_USES)
      return instantiateModule({ entry, iteration, tool, module }, moduleOpener(module.modules, count));
    const detail = `The playbook has more than ${MAX_STEPS} steps, or more than ${MAX_USES} uses of modules, after loops.`;
    count.firstRefused ??= entry;
    const { context, written } = count.firstRefused;
    return context.findings.add('YAML_LIMIT', detail, written.node, { hint: SPLIT_HINT });
  };
}

interface Call {
  readonly entry: WorkflowEntry;
  readonly iteration: Iteration;
  readonly tool: ModuleTool;
  readonly module: Module;
}

/**
 * Sets a module up for one step that says `use`, or for one iteration of that step's loop. The module's steps get a
 * context of their own: the inputs from `with`, the caller's defaults under the module's, and the guards of both.
 * Null if `with` has an error, which is then reported.
 */
function instantiateModule(call: Call, openModule: PlaybookContext['openModule']): ModuleUse | null {
  const { entry, iteration, tool, module } = call;
  const { written, sources } = module;
  const caller = entry.context;
  const fromCaller = new Passing(caller, { loop: iteration });
  const given = readArguments(call, fromCaller);
  if (given === null) return null;
  const usedAt = positionOf(nodeAt(entry.written.node, ['use']));
  const findings = caller.findings.within(usedAt, (path) => module.paths.has(path));
  const inputs = new InputValues({ declared: written.inputs, workload: sources.workload, given, findings });

  const callersDefaults = merged(caller.defaults, tool.node);
  const guards = [readGuard(written.defaults, 'the module', findings), readGuard(tool.node, 'the step', findings)];
  const callersKeys = caller.keys(iteration);
  const ownKeys = new KeyLevel({
    node: written.defaults,
    outer: callersKeys,
    renderer: (level, apart = findings) => new Renderer({ ...context, findings: apart, keys: () => level }),
    refusalOf: (key, place) => conflictWithInput(key, place, call, context),
  });
  const context: PlaybookContext = {
    ...caller,
    findings,
    keys: () => ownKeys,
    variables: caller.variables.forModule({
      ...sources,
      inputs,
      keys: () => ({ own: ownKeys, inherited: callersKeys }),
    }),
    results: new StepIndex(written.name, null),
    defaults: merged(callersDefaults, written.defaults),
    guards: [...guards.flatMap((level) => level ?? []), ...caller.guards],
    inherited: (node) => (node.origin === sources.origin ? null : (isTracing) => fromCaller.read(node, isTracing)),
    scope: scopeOf(call, callersDefaults ?? tool.node),
    openModule,
  };
  for (const step of written.steps) context.results.add(new WorkflowEntry(step, context, entry.prefix));

  let hasFlow = false;
  return {
    context,
    outputs: new Outputs(written.outputs, context),
    decideFlow: () => {
      // A condition may come back here, through an input that reads one of the outputs.
      if (hasFlow) return;
      hasFlow = true;
      decideFlow(context.results.own, findings);
    },
    checkInputs: () => inputs.check(context),
  };
}

/** The inputs that say something about a key: a region rules out the zones of other regions, and the reverse. */
const INPUTS_OF_KEY: Readonly<Record<PlaceKey, readonly PlaceKey[]>> = {
  project: ['project'],
  region: ['region', 'zone'],
  zone: ['zone', 'region'],
};

/** Whoever gives a module `project: acme-logs` does not expect its short names in the caller's project. */
function conflictWithInput(key: PlaceKey, { value }: Place, { entry, tool }: Call, { variables }: PlaybookContext) {
  const ofKey = scalarText(display(withDeclared(value)));
  for (const name of INPUTS_OF_KEY[key]) {
    const isInput = variables.trees.inputs?.names.includes(name) === true;
    const input = isInput ? unlessFailing(() => variables.lookup('workload', [name])) : null;
    if (input == null || input instanceof Missing || input === '') continue;
    const ofInput = scalarText(display(withDeclared(input as Value))).replace(`${name}s/`, '');
    const [region, zone] = key === 'zone' ? [ofInput, ofKey] : [ofKey, ofInput];
    // Only a zone of Compute Engine has its region in its name. An input `zone` may mean a DNS zone.
    if (name === key ? ofInput === ofKey : zone.startsWith(`${region}-`) || !/\d-[a-z]$/.test(zone)) continue;
    const meant = name === key ? ofInput : key === 'zone' ? `${region}-b` : zone.replace(/-[a-z]$/, '');
    const detail = `The input "${name}" of ${tool.use} is ${ofInput}, but its steps use the inherited key "${key}", which is ${ofKey}.`;
    const hint = `write ${key}: ${meant} beside \`use\`, or set ${key} in the module's defaults`;
    const source = entry.context.findings.locate(positionOf(nodeAt(entry.written.node, ['with', name])));
    return diagnostic('PLACE_CONFLICT', detail, { source, hint });
  }
  return undefined;
}

const MERGED = new WeakMap<MapNode, { readonly under: MapNode | null; readonly result: MapNode | null }>();

/** Gives the iterations of a step the same node, so that they share their tools. */
function merged(under: MapNode | null, over: MapNode | null): MapNode | null {
  if (over === null || over.entries.size === 0) return under;
  const known = MERGED.get(over);
  if (known?.under === under) return known.result;
  const result = mergeDefaults(under, over);
  MERGED.set(over, { under, result });
  return result;
}

function scopeOf({ entry, iteration, module, tool }: Call, inherited: MapNode): PlaybookContext['scope'] {
  const { scope: outer, findings } = entry.context;
  const address = entry.addressOf(iteration.keys);
  const written = onlyKeys(inherited, ['dry_run', 'reconcile', 'protect']) as MapNode;
  const renderer = new Renderer(entry.context, iteration);
  const safeguards = readFields(written, '', null, renderer);
  const ownId = readLogicalId(entry.written.node, renderer);
  const outerId = outer?.module.logicalId ?? null;
  return {
    user: entry,
    iter: iteration.iter,
    address,
    module: {
      address: entry.prefix + printAddress(address),
      folder: module.folder ?? outer?.module.folder ?? null,
      logicalId: ownId ?? (outerId && `${outerId}/${printAddress(address.slice(-1))}`),
      ...(tool.use.startsWith('infra/') && { isShipped: true }),
    },
    safeguards: outer ? tighten(outer.safeguards, safeguards, written, findings) : safeguards,
    isPositional: ownId === null && (iteration.isPositional || outer?.isPositional === true),
    lacksKey: ownId === null && (iteration.lacksKey === true || outer?.lacksKey === true),
    isCounted: iteration.isCounted === true || outer?.isCounted === true,
    dependencies: [...iteration.dependencies, ...(outer?.dependencies ?? [])],
  };
}

/** Null: an error was reported. */
function readArguments(call: Call, fromCaller: Passing): Arguments | null {
  const { written, context } = call.entry;
  const node = filled(written.node, 'with');
  const about = { use: call.tool.use, node: written.node };
  if (node?.kind !== 'scalar') {
    return {
      ...about,
      ...checkNames(node?.kind === 'map' ? [...node.entries.keys()] : [], call),
      read: (name, isTracing) => fromCaller.read(nodeAt(written.node, ['with', name]), isTracing),
    };
  }
  const whole = new Renderer(context).attempt(node, () => fromCaller.read(node, false));
  if (whole === undefined) return null;
  if (!isCollection(whole.value) || Array.isArray(whole.value))
    return context.findings.invalid('`with` must give a mapping of inputs.', node);
  return {
    ...about,
    ...checkNames(Object.keys(whole.value), call),
    read: (name, isTracing) => ({
      ...whole,
      value: memberAt(fromCaller.read(node, isTracing).value, [name]),
      sources: whole.sources && sourcesAt(whole.sources, [name]),
    }),
  };
}

/** Reports the unknown names. A module without `inputs` takes any key of `workload` that it mentions. */
function checkNames(names: readonly string[], { entry, tool, module: { written } }: Call) {
  const isKnown = (name: string) => written.inputs?.has(name) ?? mentionsKey(written.root, name);
  const node = nodeAt(entry.written.node, ['with']);
  const misspelt = new Map<string, Diagnostic>();
  for (const name of names.filter((one) => !isKnown(one))) {
    const known = [...((written.inputs ?? written.workload?.entries)?.keys() ?? [])];
    const hint = didYouMean(name, known) ?? `inputs: ${known.join(', ') || 'none'}`;
    const source = positionOf(entryOf(node, name) ?? node);
    const error = diagnostic('UNKNOWN_KEY', `${tool.use} has no input "${name}".`, { source, hint });
    entry.context.findings.push(error);
    const meant = nearest(name, known);
    if (meant !== null) misspelt.set(meant, error);
  }
  return { names: names.filter(isKnown), misspelt };
}
