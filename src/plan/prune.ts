import { type Diagnostic, DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import { type Owned, stackName } from '../core/fold.ts';
import { closureOf, groupBy } from '../core/graph.ts';
import { hasPendingWrite, isHeldChange } from '../core/plan.ts';
import type { Declaration } from '../core/resource.ts';
import { localAddress, type Step } from '../core/step.ts';
import { displayObject, isKnown, jsonEquals } from '../core/value.ts';
import { resolveAliases } from '../ownership/aliases.ts';
import { Containment, type Placed, type Uses, usesAmong } from '../ownership/containment.ts';
import type { Ownership, ResourceKey } from '../ownership/identity.ts';
import { stepNameOf } from '../ownership/orphans.ts';
import { readDeclared } from '../ownership/readers.ts';
import { type Reason, retainedFrom } from '../ownership/retention.ts';
import { fullStepName, orderOf, type Prepared, type PreparedStep, targetsOfStep } from './prepare.ts';
import { linkRemovals } from './removals.ts';
import type { PlanContext, StepRun } from './step-run.ts';
import { playbookOf, type Undeclared } from './undeclared.ts';

/** An undeclared resource and the step that would delete it. */
interface Pruned {
  readonly owned: Owned;
  readonly item: PreparedStep;
}

const UNNAMED = 'no fact names its playbook';

/** `--prune`: a delete step for each undeclared resource, dependants first. The playbook's own steps are planned already. */
export async function pruneSteps(
  context: PlanContext,
  undeclared: Undeclared,
  planned: readonly StepRun[],
): Promise<{ readonly steps: readonly PreparedStep[]; readonly diagnostics: readonly Diagnostic[] }> {
  // A playbook that does not load may declare any of them.
  if (undeclared.errors.length > 0) throw new DiagnosticError(undeclared.errors);
  const { pruned, refused, diagnostics } = deleteSteps(context, undeclared.selected);
  const ownership = await refuseAliases(context, pruned, undeclared.declaredUrns, refused);
  refuseUnsafe(context, undeclared.selected, planned, refused);
  const leaving = leavingSteps(ownership, planned);
  const unlisted = new Set(undeclared.all);
  const selected = new Set(undeclared.selected);
  const uses = usesAmong(ownership, undeclared.selected);
  // After an update, the step says what the resource needs; its fact is out of date.
  const updated = new Set(
    planned.filter((run) => run.change === 'update' && hasPendingWrite(run)).map(({ urn }) => urn),
  );
  const retained = retainedFrom({
    ownership,
    containment: new Containment(ownership, new Set(leaving.keys())),
    candidates: undeclared.selected.map((owned) => ({ owned, name: owned.urn, refused: refused.get(owned.urn) })),
    declared: [
      ...[...ownership.model.owned.values()].filter(
        (owned) => !unlisted.has(owned) && !leaving.has(ownership.keyOf(owned.urn)),
      ),
      ...planned.flatMap(placeAfterApply),
    ],
    excluded: undeclared.all.filter((owned) => !selected.has(owned)),
    whyExcluded: 'this run does not prune',
    uses: (user) => (updated.has(user.urn) && user === ownership.model.owned.get(user.urn) ? [] : uses(user)),
    includeFound: context.prepared.options.includeFound,
    shieldsByDefault: (container) => unlisted.has(container),
  });
  const kept = pruned.flatMap(({ owned, item }) => {
    const reason = retained.get(ownership.keyOf(owned.urn));
    return reason === undefined ? [] : [held(item, reason, refused.get(owned.urn) === UNNAMED)];
  });
  const going = pruned.filter(({ owned }) => !retained.has(ownership.keyOf(owned.urn)));
  return {
    steps: [...withSuccessors(dependantsFirst(ownership, going, leaving, uses), planned), ...kept],
    diagnostics,
  };
}

function deleteSteps({ ports, prepared }: PlanContext, resources: readonly Owned[]) {
  const accessOf = accessIn(prepared);
  const { removals, declarations, refused } = linkRemovals(ports.catalogues, resources, prepared.options, accessOf);
  const pruned = new Map<string, Pruned>();
  for (const { owned, step } of removals) {
    const [catalogue, linked] = [ports.catalogues.get(owned.provider), declarations.get(owned.urn)];
    if (catalogue === undefined || linked === undefined) continue;
    const { reconcile: flag, emulator } = prepared.options;
    if (!emulator && targetsOfStep(step).some((target) => !prepared.target.split(' ').includes(target)))
      refused.set(owned.urn, 'the playbook has no step or defaults for its cloud');
    const mode = flag === 'report' ? flag : (step.reconcile ?? flag ?? 'report');
    const item: PreparedStep = {
      step,
      playbook: playbookOf(prepared, owned).name,
      catalogue,
      spec: linked.action,
      declaration: { ...linked, urn: owned.urn },
      stack: owned.stack === stackName(null) ? null : owned.stack,
      reconcile: null,
      held: step.dryRun === true ? 'dry_run' : mode === 'enforce' ? null : `reconcile is ${mode}`,
      dependsOn: [],
      after: [],
      verdict: null,
      isPruned: true,
    };
    pruned.set(owned.urn, { owned, item });
  }
  const diagnostics = resources
    .filter(({ urn }) => !pruned.has(urn))
    .map(({ urn }) =>
      diagnostic('NOT_PRUNED', refused.get(urn) ?? '', { urn, hint: `Delete it by hand, then: infra forget ${urn}` }),
    );
  return { pruned: [...pruned.values()], refused, diagnostics };
}

/** A deletion borrows auth, endpoint and guard from the step that declared the resource, else from a like step or `defaults`. */
function accessIn(prepared: Prepared): (owned: Owned) => Partial<Step> {
  const steps = [...prepared.declared.values()].filter(({ spec }) => spec.kind !== 'read');
  const byStack = groupBy(steps, ({ step, stack, playbook }) => `${playbook} ${step.provider} ${stackName(stack)}`);
  return (owned) => {
    const playbook = playbookOf(prepared, owned);
    const defaults = playbook.defaults?.find(({ provider }) => provider === owned.provider);
    const alike = byStack.get(`${playbook.name} ${owned.provider} ${owned.stack}`) ?? [];
    const name = stepNameOf(owned);
    const own =
      alike.find(({ step }) => localAddress(step) === owned.step) ?? alike.find(({ step }) => step.name === name);
    const lender =
      (own ?? alike.find(({ step }) => jsonEquals(step.auth, defaults?.auth ?? null)) ?? alike[0])?.step ?? defaults;
    const source = own?.step.source ?? { file: playbook.path, line: 1, column: 1 };
    if (lender === undefined) return { source };
    const { auth, endpoint, guard, poll, timeoutMs, settings } = lender;
    const { dryRun } = defaults ?? lender;
    return {
      source,
      auth,
      endpoint,
      guard,
      poll,
      timeoutMs,
      settings,
      dryRun,
      reconcile: defaults?.reconcile ?? lender.reconcile,
    };
  };
}

/** The list was made without requests. Before anything is deleted, the cloud must rule out that it is an alias. */
async function refuseAliases(
  context: PlanContext,
  pruned: readonly Pruned[],
  declaredUrns: readonly string[],
  refused: Map<string | null, string>,
): Promise<Ownership> {
  const ask = (urn: string, item: PreparedStep) => ({
    urn,
    read: async (container: Declaration) => readDeclared(await context.open(item), container),
  });
  const lenders = new Map(pruned.map(({ item }) => [item.catalogue, item]));
  const { ownership, unresolved } = await resolveAliases(context.ownership, [
    ...pruned.map(({ owned, item }) => ({ ...ask(owned.urn, item), isDeleted: true })),
    ...[...lenders].flatMap(([catalogue, item]) =>
      declaredUrns.filter((urn) => context.ownership.catalogueOf(urn) === catalogue).map((urn) => ask(urn, item)),
    ),
  ]);
  const doubtful = new Set(
    [...declaredUrns, ...unresolved.flatMap(({ urns }) => urns)].map((urn) => ownership.keyOf(urn)),
  );
  for (const { urn, stack } of pruned.map(({ owned }) => owned))
    if (doubtful.has(ownership.keyOf(urn)) || ownership.ownedAs(urn).some((entry) => entry.stack !== stack))
      refused.set(urn, 'it may be declared or owned under another name');
  return ownership;
}

function refuseUnsafe(
  { ports, prepared }: PlanContext,
  resources: readonly Owned[],
  planned: readonly StepRun[],
  refused: Map<string | null, string>,
): void {
  // Usually a renamed step, which still needs its old resource.
  for (const { observation: seen, address } of planned)
    if (seen?.kind === 'unreadable' && seen.takenBy != null) refused.set(seen.takenBy, `${address} declares its name`);
  const active = new Set(planned.filter(({ held }) => held === null).map(({ item }) => fullStepName(item)));
  const isStuck = (run: StepRun) =>
    run.change === 'blocked' || isHeldChange(run) || !active.has(fullStepName(run.item));
  const stuck = new Map(planned.filter(isStuck).map((run) => [fullStepName(run.item), run]));
  for (const owned of resources) {
    const successor = stuck.get(`${playbookOf(prepared, owned).name}/${stepNameOf(owned)}`);
    if (successor !== undefined) refused.set(owned.urn, successor.held ?? `${successor.address} is blocked`);
    if (owned.playbook === null && ports.otherPlaybooks === undefined) refused.set(owned.urn, UNNAMED);
  }
}

/** The steps that take an owned resource out of its container, by moving or deleting it. */
function leavingSteps(ownership: Ownership, planned: readonly StepRun[]): ReadonlyMap<ResourceKey, PreparedStep> {
  const leaving = planned.filter((run) => hasPendingWrite(run) && ['move', 'delete'].includes(run.change));
  return new Map(
    leaving.map(({ item, live, urn }) => [ownership.keyOf(ownership.withId(live?.id)[0]?.urn ?? urn ?? ''), item]),
  );
}

/** A parent that is not known yet is one that this plan creates, so it keeps nothing. */
function placeAfterApply({ item: { spec, declaration }, urn, address, desired }: StepRun): readonly Placed[] {
  if (
    spec.kind !== 'ensure' ||
    Object.entries(desired).some(([field, value]) => !isKnown(value) && declaration.fields[field] === 'movable')
  )
    return [];
  return [{ ...spec, urn: urn ?? address, lastDesired: displayObject(desired) }];
}

const RELEASE: Partial<Record<Reason['kind'], string>> = {
  protected: 'Declare it again with protect: false, apply that, then remove the step.',
  contained: 'Apply protect: false to it or to its container, then remove the step.',
  part: 'It is deleted with its container, once no other resource needs that.',
  needed:
    'Change or prune the resource that needs it; with --target, name both. To keep it unmanaged, use infra forget.',
  found: 'Pass --include-found to delete it.',
};
const NAME_PLAYBOOKS = 'List every playbook of the stack in infra.yaml, such as';

function held(item: PreparedStep, { kind, text }: Reason, isUnnamed: boolean): PreparedStep {
  const { address, source } = item.step;
  const hints = [RELEASE[kind] ?? [], isUnnamed ? `${NAME_PLAYBOOKS} playbooks: [${source.file}]` : []].flat();
  const why = diagnostic('NOT_PRUNED', `It stays: ${text}.`, {
    address,
    urn: address,
    source,
    hint: hints.join(' ') || null,
  });
  return { ...item, held: text, verdict: { kind: 'kept', why } };
}

function dependantsFirst(
  ownership: Ownership,
  going: readonly Pruned[],
  leaving: ReadonlyMap<ResourceKey, PreparedStep>,
  uses: Uses,
): readonly PreparedStep[] {
  const containment = new Containment(ownership);
  const removers = new Map([
    ...going.map(({ owned, item }) => [ownership.keyOf(owned.urn), item] as const),
    ...leaving,
  ]);
  const carriers = new Map(going.map((one) => [one.owned.urn, carrierOf(one, ownership, containment, removers)]));
  const isSent = (address: string) => carriers.get(address) === null;
  const inside = [...removers].flatMap(([key, { step }]) =>
    leaving.has(key) || isSent(step.address)
      ? containment.ancestorsOf(key).map((outer) => ({ outer, address: step.address }))
      : [],
  );
  const contents = groupBy(inside, ({ outer }) => outer);
  const addresses = new Set([...removers.values()].map(({ step }) => step.address));
  const steps = going.map(({ owned, item }): PreparedStep => {
    const container = carriers.get(owned.urn) ?? null;
    if (container !== null)
      return {
        ...item,
        verdict: { kind: 'within', container },
        dependsOn: addresses.has(container) ? [container] : [],
      };
    if (item.spec.isGrant) return item;
    const { dependsOn, after = [] } = item.declaration;
    const first = new Set([
      ...dependsOn.filter(isSent),
      ...(contents.get(ownership.keyOf(owned.urn)) ?? []).map(({ address }) => address),
    ]);
    return {
      ...item,
      dependsOn: [...first].sort(),
      after: after.filter((other) => isSent(other) && !first.has(other)),
    };
  });
  const byAddress = new Map(steps.map((item) => [item.step.address, item]));
  const edges = new Map(
    [...byAddress].map(([address, item]) => [
      address,
      [...item.dependsOn, ...item.after].filter((other) => byAddress.has(other)),
    ]),
  );
  // Delete steps have only names. The facts also tell what a resource uses.
  for (const { owned } of going.filter(({ owned }) => isSent(owned.urn)))
    for (const address of uses(owned).flatMap((key) => removers.get(key)?.step.address ?? [])) {
      const used = byAddress.get(address);
      if (used === undefined || !isSent(address) || used.dependsOn.includes(owned.urn)) continue;
      if (closureOf([owned.urn], edges).has(address)) continue;
      edges.get(address)?.push(owned.urn);
      byAddress.set(address, { ...used, dependsOn: [...used.dependsOn, owned.urn].sort() });
    }
  return orderOf(
    edges,
    steps.map(({ step }) => step),
  ).flatMap((address) => byAddress.get(address) ?? []);
}

/** The deletion that takes this resource along: of its alias, or of its container, in this plan or an earlier one. */
function carrierOf(
  { owned, item }: Pruned,
  ownership: Ownership,
  containment: Containment,
  removers: ReadonlyMap<ResourceKey, PreparedStep>,
): string | null {
  const { catalogue } = item;
  const key = ownership.keyOf(owned.urn);
  const alias = removers.get(key) ?? item;
  if (alias !== item) return alias.step.address;
  if (!catalogue.traitsOf(owned.resourceType).endsWithContainer) return null;
  for (const { spec, step } of containment.ancestorsOf(key).flatMap((outer) => removers.get(outer) ?? []))
    if (spec.kind === 'delete' && catalogue.traitsOf(spec.resourceType).takesContents) return step.address;
  const deleted = catalogue.containersOf(owned.resourceType, owned.urn, owned.lastDesired).find((urn) => {
    const fact = ownership.model.tombstones.get(urn);
    return fact?.outcome === 'deleted' && catalogue.traitsOf(fact.resource_type).takesContents;
  });
  return deleted ?? null;
}

/**
 * Ties each deletion to its successors: the resources that its former step now creates. A grant waits only for
 * successors in its own policy, so that each policy is written once.
 */
function withSuccessors(deletions: readonly PreparedStep[], planned: readonly StepRun[]): readonly PreparedStep[] {
  const creates = planned.filter((run) => run.change === 'create' && hasPendingWrite(run));
  const byStep = groupBy(creates, (run) => fullStepName(run.item));
  const byPolicy = groupBy(
    creates.filter(({ item }) => item.spec.isGrant),
    policyOf,
  );
  return deletions.map((item) => {
    const gains = item.spec.isGrant ? (byPolicy.get(item.declaration.batchKey) ?? []) : [];
    const near = gains.filter((run) => fullStepName(run.item) === fullStepName(item));
    const successors = (near.length > 0 ? near : (byStep.get(fullStepName(item)) ?? [])).map((run) => run.address);
    return {
      ...item,
      declaration: { ...item.declaration, successors, alongside: gains.map(({ desired }) => desired) },
    };
  });
}

/**
 * Pruned resources go after the playbook's own writes. Grants go earlier, in the request that adds their policy's new
 * grants. Returns the steps whose `after` or batch changes; neither is part of the digest.
 */
export function schedulePruning(planned: readonly StepRun[]): readonly PreparedStep[] {
  const writes = planned.filter((run) => hasPendingWrite(run));
  const own = writes.flatMap(({ item }) => (item.isPruned ? [] : [item.step.address]));
  const late = writes.filter(({ item }) => item.isPruned && !item.spec.isGrant);
  const scheduled: PreparedStep[] = late.map(({ item }) => ({ ...item, after: [...item.after, ...own] }));
  const edges = new Map(planned.map(({ item }) => [item.step.address, [...item.dependsOn, ...item.after]]));
  for (const [batchKey, policy] of groupBy(
    writes.filter(({ item }) => item.spec.isGrant),
    policyOf,
  )) {
    const items = policy.map(({ item }) => item);
    if (!items.some(({ isPruned }) => isPruned)) continue;
    // Steps that wait for the same steps become ready together, and the walker batches them.
    const members = new Set(items.map(({ step }) => step.address));
    const elsewhere = items
      .flatMap(({ declaration }) => declaration.successors ?? [])
      .filter((address) => !members.has(address));
    const after = [...new Set([...elsewhere, ...[...members].flatMap((address) => edges.get(address) ?? [])])];
    // A new grant that another one depends on has to be written on its own, earlier.
    const earlier = closureOf(after, edges);
    for (const item of items.filter(({ step }) => !earlier.has(step.address))) {
      edges.set(item.step.address, after);
      scheduled.push({ ...item, after, declaration: { ...item.declaration, batchKey } });
    }
  }
  return scheduled;
}

/** The batch key with references resolved, as a step made from a fact has it. */
function policyOf({ item: { catalogue, spec, declaration }, urn, desired }: StepRun): string | null {
  const resolved = urn === null ? null : catalogue.declarationOf(spec.resourceType, urn, displayObject(desired));
  return (resolved ?? declaration).batchKey;
}
