import {
  byPlace,
  type Diagnostic,
  DiagnosticError,
  diagnostic,
  hasErrors,
  isError,
  throwErrors,
} from '../core/diagnostics.ts';
import { closureOf, type Edges, reversed, topologicalOrder } from '../core/graph.ts';
import type { PlanVerb } from '../core/plan.ts';
import type { ActionSpec, Declaration, FormatStrictness, LinkResult } from '../core/resource.ts';
import { namedUrls } from '../core/services.ts';
import { localAddress, type PartialPlaybook, type Playbook, type Reconcile, type Step } from '../core/step.ts';
import type { ValueObject } from '../core/value.ts';
import type { Catalogues } from '../ownership/identity.ts';
import { isAddressOf, type Selection } from '../ownership/orphans.ts';
import type { LinkedStep } from '../ownership/step-resources.ts';
import { cycles, duplicateUrns, impossibleReferences } from './checks.ts';
import type { EnginePorts, VerbOptions } from './ports.ts';
import { inputDiagnostic } from './references.ts';

/** A step with all that is known about it before anything is read. */
export interface PreparedStep extends LinkedStep {
  /** `metadata.name` of its playbook. */
  readonly playbook: string;
  /** After flags and defaults; null for reads and deletes. */
  readonly reconcile: Reconcile | null;
  /** Why it is held whatever the cloud says. The text enters digests. */
  readonly held: string | null;
  /** Steps that must succeed first, sorted. */
  readonly dependsOn: readonly string[];
  /** Steps that must only have ended first, sorted. */
  readonly after: readonly string[];
  readonly verdict: IntendedVerdict | null;
  /** `--prune` added it for a resource that is no longer declared. */
  readonly isPruned?: true;
}

/** What `destroy` or `--prune` decided about a deletion from the log alone. */
export type IntendedVerdict =
  /** It stays: it is protected, was only found, or is needed by a resource that stays. */
  | { readonly kind: 'kept'; readonly why?: Diagnostic }
  | { readonly kind: 'blocked'; readonly why: Diagnostic }
  /** The stack does not own it. If it exists, `why` blocks the step. `wasOurs`: the log has its tombstone. */
  | { readonly kind: 'unowned'; readonly why: Diagnostic; readonly wasOurs: boolean }
  /** It is deleted together with its container. */
  | { readonly kind: 'within'; readonly container: string };

type Verb = PlanVerb | 'exec';
type Declarations = LinkResult['declarations'];

export interface Prepared {
  readonly verb: Verb;
  readonly playbook: Playbook;
  readonly options: VerbOptions;
  /** `cloud`, `emulator`, or the origins of the steps' endpoints. */
  readonly target: string;
  /** The named stacks of the selected steps, sorted. */
  readonly stacks: readonly string[];
  /** The selected steps, by address. */
  readonly steps: ReadonlyMap<string, PreparedStep>;
  /** The same, with those that `--target` and `--exclude` leave out. */
  readonly declared: ReadonlyMap<string, PreparedStep>;
  /** The selected addresses: dependencies first, ties by address. */
  readonly order: readonly string[];
  readonly skipped: readonly { readonly step: Step; readonly reason: string }[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Links, checks, orders and selects a playbook's steps. Offline. Throws DiagnosticError with every mistake. */
export function prepare(
  { catalogues }: Pick<EnginePorts, 'catalogues'>,
  playbook: Playbook,
  options: VerbOptions,
  verb: Verb,
): Prepared {
  const runnable = playbook.steps.filter((step) => step.skip === null);
  const linked = linkAll(catalogues, runnable, options, verb);
  const { declarations } = linked;
  const items = runnable.map((step) => ({
    step,
    playbook: step.playbook ?? playbook.name,
    declaration: declarations.get(step.address),
  }));
  const edges = edgesOf(runnable, declarations);
  // A deletion waits for the resource's dependants, so targeting it selects them too.
  const selection = selectSteps(items, verb === 'destroy' ? reversed(edges) : edges, options);
  const ordering = topologicalOrder(withAfter(edges, declarations));
  const duplicates = duplicatesIn(
    runnable.filter(({ address }) => selection.has(address)),
    linked,
    options,
    verb,
  );
  const mistakes = [
    ...linked.diagnostics,
    ...badReferences(catalogues, runnable, options, verb),
    ...cycles(ordering, runnable),
  ];
  // A plan may also target a step that has left the playbook. The planner checks that against the log.
  if (hasErrors(mistakes) || (verb !== 'plan' && verb !== 'apply'))
    mistakes.push(...unknownTargets(items, [...options.targets, ...options.excludes]));
  if (ordering.kind === 'cycles' || hasErrors(mistakes))
    throw new DiagnosticError(byPlace([...mistakes, ...duplicates]));

  const declared = new Map<string, PreparedStep>();
  for (const { step, declaration, playbook: name } of items) {
    const catalogue = catalogues.get(step.provider);
    if (declaration === undefined || catalogue === undefined) continue;
    const spec = declaration.action;
    declared.set(step.address, {
      step,
      playbook: name,
      catalogue,
      spec,
      declaration,
      stack: spec.kind === 'read' ? null : (step.stack ?? options.stack),
      reconcile: reconcileOf(step, spec, options),
      held: whyHeld(step, spec, options),
      dependsOn: edges.get(step.address) ?? [],
      after: afterOf(edges, declarations, step.address),
      verdict: null,
    });
  }
  const steps = new Map([...declared].filter(([address]) => selection.has(address)));
  const outside = [...steps.values()].flatMap((item) => checkGuardOffline(item, item.declaration.desired));
  const diagnostics = [...mistakes, ...duplicates, ...outside];
  throwErrors(diagnostics);
  return {
    verb,
    playbook,
    options,
    target: targetOf(steps.size === 0 ? declared : steps, playbook, options),
    stacks: [...new Set([...steps.values()].flatMap(({ stack }) => stack ?? []))].sort(),
    steps,
    declared,
    order: ordering.order.filter((address) => steps.has(address)),
    skipped: playbook.steps
      .filter(({ address, skip }) => skip !== null || !selection.has(address))
      .sort((a, b) => a.index - b.index)
      .map((step) => ({ step, reason: step.skip?.detail ?? 'not selected by --target or --exclude' })),
    diagnostics,
  };
}

/** Has each provider check its steps' inputs and turn them into declarations. */
export function linkAll(catalogues: Catalogues, steps: readonly Step[], options: VerbOptions, verb: Verb): LinkResult {
  const isDry = (step: Step) => verb === 'exec' && step.dryRun !== false;
  const strictnessOf = (step: Step): FormatStrictness =>
    !options.emulator && (step.endpoint !== null || isDry(step)) ? 'warning' : 'error';
  const linked = [...catalogues].flatMap(([provider, catalogue]) => {
    const own = steps.filter((step) => step.provider === provider);
    return own.length === 0 ? [] : [catalogue.link(own, strictnessOf, (step) => step.stack ?? options.stack, isDry)];
  });
  return {
    declarations: new Map(linked.flatMap(({ declarations }) => [...declarations])),
    diagnostics: linked.flatMap(({ diagnostics }) => diagnostics),
  };
}

/** Further errors in a playbook that failed to load, so that one run reports them all. */
export function partialErrors(
  catalogues: Catalogues,
  { steps, sound }: PartialPlaybook,
  options: VerbOptions,
  verb: Verb,
): readonly Diagnostic[] {
  const loaded = steps.filter(({ address }) => sound.has(address));
  const linked = linkAll(catalogues, loaded, options, verb);
  const edges = withAfter(edgesOf(steps, linked.declarations), linked.declarations);
  return [
    // A step that seems to be missing may be one that failed to load.
    ...linked.diagnostics.filter((item) => isError(item) && item.code !== 'UNKNOWN_STEP'),
    ...badReferences(catalogues, steps, options, verb),
    ...cycles(topologicalOrder(edges), steps),
    ...duplicatesIn(loaded, linked, options, verb),
  ];
}

/** Checks the local files that the selected steps would send. Returns warnings, and throws DiagnosticError on errors. */
export async function checkFiles(ports: EnginePorts, { steps, verb }: Prepared): Promise<readonly Diagnostic[]> {
  if (ports.checkFiles === undefined || verb === 'destroy') return [];
  const found: Diagnostic[] = [];
  for (const { step, spec, declaration } of steps.values())
    if (spec.kind === 'ensure')
      for (const problem of await ports.checkFiles(declaration)) found.push(inputDiagnostic(step, problem));
  throwErrors(found);
  return found;
}

/** The guard's offline pass, over the known part of a step's input. */
export function checkGuardOffline(
  { step, catalogue, declaration }: LinkedStep,
  desired: ValueObject,
): readonly Diagnostic[] {
  if (step.guard === null) return [];
  return catalogue.checkGuard(step.guard, declaration, desired).map((problem) => inputDiagnostic(step, problem));
}

/** A held step runs under `exec` or not at all, so it may refer to the keys of `exec`. */
function badReferences(catalogues: Catalogues, steps: readonly Step[], options: VerbOptions, verb: Verb) {
  return impossibleReferences(catalogues, steps, (step) => {
    const spec = catalogues.get(step.provider)?.findAction(step.action, null);
    return verb === 'exec' || (spec != null && whyHeld(step, spec, options) !== null);
  });
}

/** Under `exec`, a dry step and the step that confirms it name one resource on purpose. */
function duplicatesIn(steps: readonly Step[], linked: LinkResult, options: VerbOptions, verb: Verb) {
  if (verb === 'exec') return [];
  const broken = new Set(linked.diagnostics.filter(isError).map(({ address }) => address));
  return duplicateUrns(
    steps.flatMap((step) => {
      const declaration = linked.declarations.get(step.address);
      if (declaration === undefined || broken.has(step.address)) return [];
      return [{ step, urn: declaration.urn, held: whyHeld(step, declaration.action, options) }];
    }),
  );
}

function whyHeld(step: Step, spec: ActionSpec, options: VerbOptions): string | null {
  if (step.dryRun === true) return 'dry_run';
  return reconcileOf(step, spec, options) === 'report' ? 'reconcile is report' : null;
}

function reconcileOf(step: Step, spec: ActionSpec, { reconcile: flag }: VerbOptions): Reconcile | null {
  if (spec.kind !== 'ensure') return null;
  return flag === 'report' ? flag : (step.reconcile ?? flag ?? 'report');
}

/** The dependencies that the playbook states, and those that the providers found. */
export function edgesOf(steps: readonly Step[], declarations: Declarations): Edges {
  const known = new Set(steps.map((step) => step.address));
  return new Map(
    steps.map((step) => {
      const needs = new Set([...step.dependsOn, ...(declarations.get(step.address)?.dependsOn ?? [])]);
      return [step.address, [...needs].filter((address) => known.has(address)).sort()];
    }),
  );
}

export function withAfter(edges: Edges, declarations: Declarations): Edges {
  return new Map([...edges].map(([address, needs]) => [address, [...needs, ...afterOf(edges, declarations, address)]]));
}

/** The steps that this one follows without depending on them. */
export function afterOf(edges: Edges, declarations: Declarations, address: string): readonly string[] {
  const after = declarations.get(address)?.after ?? [];
  return after.filter((other) => edges.has(other) && !edges.get(address)?.includes(other)).sort();
}

export function orderOf(edges: Edges, steps: readonly Step[]): readonly string[] {
  const ordering = topologicalOrder(edges);
  if (ordering.kind === 'ordered') return ordering.order;
  throw new DiagnosticError(cycles(ordering, steps));
}

function targetOf(items: Prepared['steps'], { defaults = [] }: Playbook, options: VerbOptions): string {
  if (options.emulator) return 'emulator';
  const steps = items.size === 0 ? defaults.slice(0, 1) : [...items.values()].map(({ step }) => step);
  return [...new Set(steps.flatMap(targetsOfStep))].sort().join(' ') || 'cloud';
}

export function targetsOfStep({ endpoint }: Step): readonly string[] {
  return endpoint === null ? ['cloud'] : namedUrls(endpoint).map((url) => new URL(url).origin);
}

/** Equal for all instances of one written step, and different between playbooks. */
export function fullStepName({ playbook, step }: PreparedStep): string {
  return `${playbook}/${step.name}`;
}

/** A step whose input is wrong has no declaration. */
interface Selectable {
  readonly step: Step;
  readonly playbook: string;
  readonly declaration: Declaration | undefined;
}

/** The targets with their dependencies, without the excluded steps and their dependants. */
function selectSteps(
  steps: readonly Selectable[],
  edges: Edges,
  { targets, excludes }: Selection,
): ReadonlySet<string> {
  const named = (words: readonly string[]) =>
    steps.filter((item) => words.some((word) => isNamed(item, word))).map(({ step }) => step.address);
  const wanted = targets.length === 0 ? new Set(edges.keys()) : closureOf(named(targets), edges);
  if (excludes.length === 0) return wanted;
  const excluded = closureOf(named(excludes), reversed(edges));
  return new Set([...wanted].filter((address) => !excluded.has(address)));
}

export function unknownTargets(steps: readonly Selectable[], words: readonly string[]): readonly Diagnostic[] {
  return [...new Set(words)]
    .filter((word) => !steps.some((item) => isNamed(item, word)))
    .map((word) =>
      diagnostic('UNKNOWN_STEP', `no step has the address, name or URN ${JSON.stringify(word)}.`, {
        hint: `The steps are: ${[...new Set(steps.map(({ step }) => step.name))].slice(0, 20).join(', ')}`,
      }),
    );
}

/** A word of `--target` or `--exclude` is an address, a step's name (all its instances) or a URN. */
export function isNamed({ step, playbook, declaration }: Selectable, word: string): boolean {
  return step.name === word || isAddressOf(`${playbook}/${localAddress(step)}`, word) || declaration?.urn === word;
}
