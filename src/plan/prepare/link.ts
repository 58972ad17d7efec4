import { type Diagnostic, DiagnosticError, isError } from '../../core/diagnostics.ts';
import type { PlanVerb } from '../../core/documents/plan.ts';
import { type Edges, topologicalOrder } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { namesNobody } from '../../core/steps/authority.ts';
import type { Catalogues, ProviderCatalogue } from '../../core/steps/catalogue.ts';
import type { Hold } from '../../core/steps/hold.ts';
import { type Phrase, phrase } from '../../core/steps/phrases.ts';
import type { ActionSpec, Declaration, FormatStrictness, LinkResult } from '../../core/steps/resource.ts';
import { BLANK_STEP, type Reconcile, type Step } from '../../core/steps/step.ts';
import { isJsonObject, type JsonObject } from '../../core/values/value.ts';
import type { ResourceKey } from '../../ownership/identity.ts';
import { stepNameOf } from '../../ownership/selection.ts';
import type { LinkedStep } from '../../ownership/step-resources.ts';
import type { VerbOptions } from '../ports.ts';
import { awaitedReads, isRefusedResult, standIn } from './awaited-reads.ts';
import { cycles } from './checks.ts';
import { linkKeys } from './keys.ts';
import { withSoftDependencies } from './soft-dependencies.ts';

/** A step with all that is known about it before anything is read. */
export interface PreparedStep extends LinkedStep {
  readonly catalogue: ProviderCatalogue;
  /** `metadata.name` of its playbook. */
  readonly playbook: string;
  /** After flags and defaults; null for reads and deletes. */
  readonly reconcile: Reconcile | null;
  /** Why it is held whatever the cloud says. */
  readonly held: Hold | null;
  /** Steps that must succeed first, sorted. */
  readonly dependsOn: readonly string[];
  /** The part of `dependsOn` that is soft; see soft-dependencies.ts. */
  readonly soft?: readonly string[];
  /** Steps that must only have ended first, sorted. */
  readonly after: readonly string[];
  /** The part of `after` that a deletion needs to have succeeded: the writes to its users and its contents. */
  readonly awaits?: readonly string[];
  readonly verdict: IntendedVerdict | null;
  /** The owned resources that a read has shown to be gone. A deletion does not take them along. */
  readonly gone?: ReadonlySet<ResourceKey>;
  /** No playbook has it: `--prune` or an authoritative step added it for a resource that is not declared. */
  readonly isPruned?: true;
}

/** A decision about a deletion that `destroy` or `--prune` made beforehand. */
export type IntendedVerdict =
  /** It stays: it is protected, was only found, or is needed by a resource that stays. */
  | { readonly kind: 'kept'; readonly why?: Diagnostic }
  | { readonly kind: 'blocked'; readonly why: Diagnostic }
  /** The stack does not own it. If it exists, `why` blocks the step. `wasOurs`: the log has its tombstone. */
  | { readonly kind: 'unowned'; readonly why: Diagnostic; readonly wasOurs: boolean }
  /** It would be kept, but a read has shown that it no longer exists. */
  | { readonly kind: 'gone' }
  /** It stays for another stack. `claims` has the one to give up under each URN of the resource; none if the stack has done so. */
  | { readonly kind: 'shared'; readonly claims: readonly Owned[]; readonly text: string }
  /** It is deleted together with its container. */
  | { readonly kind: 'within'; readonly container: string };

export interface LinkRequest {
  readonly catalogues: Catalogues;
  readonly options: VerbOptions;
  readonly verb: PlanVerb | 'exec';
}

export interface Linked {
  /** By address. A step whose input is wrong may be missing. */
  readonly items: ReadonlyMap<string, PreparedStep>;
  readonly diagnostics: readonly Diagnostic[];
}

/** Has each provider check its steps' inputs and turn them into declarations. */
export function linkSteps({ catalogues, options, verb }: LinkRequest, steps: readonly Step[], playbook = ''): Linked {
  const isDry = (step: Step) => verb === 'exec' && step.dryRun !== false;
  const stackOf = (step: Step) => step.stack ?? options.stack;
  const strictnessOf = (step: Step): FormatStrictness =>
    !options.emulator && (step.endpoint !== null || isDry(step)) ? 'warning' : 'error';
  const linked = new Map<string, LinkResult>();
  for (const [provider, catalogue] of catalogues) {
    const own = steps.filter((step) => step.provider === provider);
    if (own.length > 0) linked.set(provider, catalogue.link(own, strictnessOf, stackOf, isDry));
  }
  const addresses = new Set(steps.map(({ address }) => address));
  const items = new Map<string, PreparedStep>();
  const found = [...linked.values()].flatMap(({ diagnostics }) => diagnostics);
  // `exec` makes no plan, so nothing is read before its first step.
  const awaited = awaitedReads(catalogues, steps, verb === 'exec' ? [] : found);
  for (const step of steps) {
    const reads = awaited.get(step.address);
    let catalogue = catalogues.get(step.provider);
    let declaration = linked.get(step.provider)?.declarations.get(step.address);
    const action = reads && catalogue?.findAction(step.action, null);
    if (action && catalogue) ({ declaration, catalogue } = standIn(step, action, catalogue, declaration));
    if (declaration === undefined || catalogue === undefined) continue;
    const spec = declaration.action;
    const kind = namesNobody(declaration) ? 'ensure' : spec.kind;
    const { dependsOn, after } = nodeOf(step, declaration, addresses);
    items.set(step.address, {
      step,
      playbook: step.playbook ?? playbook,
      catalogue,
      spec,
      declaration,
      stack: kind === 'read' ? null : stackOf(step),
      reconcile: kind === 'ensure' ? reconcileOf(step, options) : null,
      held: whyHeld(step, { kind }, options),
      dependsOn,
      after,
      verdict: null,
      ...(reads && { awaitedReads: reads }),
    });
  }
  for (const item of withSoftDependencies([...items.values()])) items.set(item.step.address, item);
  const { keys, diagnostics: misused } = linkKeys(items);
  for (const key of keys) items.set(key.step.address, key);
  const remaining = found.filter((one) => !(isRefusedResult(one) && awaited.has(one.address ?? '')));
  return { items, diagnostics: [...remaining, ...misused] };
}

export function whyHeld(step: Step, spec: Pick<ActionSpec, 'kind'>, options: VerbOptions): Hold | null {
  if (step.dryRun === true) return { reason: 'dry_run' };
  return spec.kind === 'ensure' && reconcileOf(step, options) === 'report' ? { reason: 'report' } : null;
}

export function reconcileOf(step: Step, { reconcile: flag }: VerbOptions): Reconcile {
  return flag === 'report' ? flag : (step.reconcile ?? flag ?? 'report');
}

/** Whether it is a removal by an authoritative step. It goes out in the write that adds its policy's new grants. */
export function isByAuthority({ declaration }: PreparedStep): boolean {
  return declaration.removedWith !== undefined;
}

/** Equal for all instances of one written step, and different between playbooks. */
export function fullStepName({ playbook, step }: PreparedStep): string {
  return `${playbook}/${step.name}`;
}

/** The step, to run only after the other one has succeeded. Unlike a dependency, this enters no digest and no plan. */
export function awaiting(item: PreparedStep, address: string): PreparedStep {
  const { after, awaits = [] } = item;
  return { ...item, after: after.includes(address) ? after : [...after, address], awaits: [...awaits, address] };
}

/** A step's place in the dependency graph. */
export type StepNode = Pick<PreparedStep, 'step' | 'dependsOn' | 'after'>;

/** Joins the dependencies that the playbook states with those that the provider found, within `addresses`. */
export function nodeOf(step: Step, declaration: Declaration | undefined, addresses: ReadonlySet<string>): StepNode {
  const needed = new Set([...step.dependsOn, ...(declaration?.dependsOn ?? [])]);
  const after = (declaration?.after ?? []).filter((other) => addresses.has(other) && !needed.has(other));
  return { step, dependsOn: [...needed].filter((other) => addresses.has(other)).sort(), after: after.sort() };
}

/** For each of these steps, the others among them that it waits for. */
export function graphOf(nodes: readonly StepNode[]): Map<string, string[]> {
  const addresses = new Set(nodes.map(({ step }) => step.address));
  const earlier = ({ dependsOn, after }: StepNode) => [...dependsOn, ...after].filter((other) => addresses.has(other));
  return new Map(nodes.map((node) => [node.step.address, earlier(node)]));
}

/** The addresses, dependencies first. Throws DiagnosticError if steps wait for each other in a circle. */
export function orderOf(nodes: readonly StepNode[], edges: Edges = graphOf(nodes)): readonly string[] {
  const ordering = topologicalOrder(edges);
  if (ordering.kind === 'ordered') return ordering.order;
  throw new DiagnosticError(cycles(ordering, nodes));
}

/** The delete step for an owned resource that no playbook has a step for. Its address is the resource's URN. */
export interface Removal {
  readonly owned: Owned;
  readonly item: PreparedStep;
  /** The step's `tool`, as a playbook would have it. */
  readonly tool: JsonObject;
}

/** Builds and links delete steps from facts. `accessOf` gives auth, endpoint and guard, which no fact may decide. */
export function linkRemovals(
  request: LinkRequest,
  resources: readonly Owned[],
  accessOf: (owned: Owned) => Partial<Step>,
) {
  /** Why a resource has no usable step, by URN. */
  const undeletable = new Map<string | null, Phrase>();
  const drafts = resources.flatMap((owned, index) => {
    const draft = draftRemoval(request.catalogues, owned, { index, ...accessOf(owned) });
    if (draft === null) undeletable.set(owned.urn, phrase('no_delete_step'));
    return draft ?? [];
  });
  const steps = drafts.map(({ step }) => step);
  const { items, diagnostics } = linkSteps(request, steps);
  for (const { address, detail } of diagnostics.filter(isError)) undeletable.set(address, phrase('verbatim', detail));
  const removals = drafts.flatMap(({ owned, tool }): Removal[] => {
    const item = items.get(owned.urn);
    return item === undefined ? [] : [{ owned, item, tool }];
  });
  return { removals, undeletable };
}

function draftRemoval(catalogues: Catalogues, owned: Owned, access: Partial<Step>) {
  const { urn, provider } = owned;
  const removal = catalogues.get(provider)?.removalOf(owned.resourceType, urn, owned.lastDesired);
  if (removal == null) return null;
  const { action, input, tool = {} } = removal;
  const { settings, identity, logical_id: logicalId, ...modifiers } = tool;
  const step: Step = {
    ...BLANK_STEP,
    source: { file: urn, line: 1, column: 1 },
    ...access,
    address: urn,
    name: stepNameOf(owned) ?? urn,
    provider,
    action,
    input,
    modifiers,
    stack: owned.stack,
    settings: isJsonObject(settings) ? { ...access.settings, ...settings } : null,
    identity: isJsonObject(identity) ? identity : null,
    logicalId: typeof logicalId === 'string' ? logicalId : null,
  };
  return { owned, step, tool: { provider, action, ...tool, input } };
}
