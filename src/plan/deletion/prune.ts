import { advice } from '../../core/advice.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite, isHeldChange } from '../../core/documents/plan.ts';
import { append, closureOf, groupBy } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { reasonPhrase } from '../../core/steps/hold.ts';
import { type Phrase, phrase, phraseText } from '../../core/steps/phrases.ts';
import { displayObject, isKnown, objectOf, textAt } from '../../core/values/value.ts';
import { underEachUrn } from '../../ownership/claims.ts';
import { Containment, type Uses, usesAmong } from '../../ownership/containment.ts';
import { ownedReader, type ReadOwned, retainedUnlessGone } from '../../ownership/gone.ts';
import type { Ownership, Placed, ResourceKey } from '../../ownership/identity.ts';
import { readLiveGuards } from '../../ownership/live-guards.ts';
import { keptNeedsAmong, needsAmong } from '../../ownership/needs.ts';
import type { Deletion, Reason } from '../../ownership/retention.ts';
import type { Fates } from '../../ownership/riders.ts';
import { stepNameOf } from '../../ownership/selection.ts';
import type { Planning } from '../context.ts';
import type { Removal } from '../prepare/delete-steps.ts';
import { fullStepName, graphOf, orderOf, type PreparedStep } from '../prepare/link.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { withSoftDependencies } from '../prepare/soft-dependencies.ts';
import type { StepRun } from '../step-run.ts';
import { pruneAlone } from './delete-first.ts';
import { leftoversOf, outdatedUsers, pinnedUsers } from './former-users.ts';
import { uniqueName, withLeavingGrants } from './obstacles.ts';
import { grantsByPolicy } from './prune-schedule.ts';
import { carrierOf, notPruned, removalsOf } from './removals.ts';
import { playbookOf, type Undeclared } from './undeclared.ts';

const GONE = { kind: 'gone' } as const;

/**
 * Makes the steps of `--prune`: a delete step for each resource in `undeclared.selected`, with users and contents
 * first. A resource that must stay gets a held step. A resource that another stack claims too gets a step that only
 * gives up this stack's claim, and a resource that no action can delete gets only a diagnostic. `planned` has the
 * playbook's own steps, which must be planned already.
 */
export async function pruneSteps(context: Planning, undeclared: Undeclared, planned: readonly StepRun[]) {
  const { ownership, pruned, undeletable, diagnostics } = await removalsOf(
    context,
    undeclared,
    unsafeToPrune(context, undeclared.selected, planned),
  );
  const leaving = stepsThatMoveOrDelete(ownership, planned);
  const unlisted = new Set(undeclared.all);
  const selected = new Set(undeclared.selected);
  const uses = usesAmong(ownership, undeclared.selected);
  // The fact of a resource that this plan updates is out of date. What that resource uses is taken from its step
  // instead.
  const updated = new Set(planned.filter((run) => run.change === 'update' && run.held === null).map(({ urn }) => urn));
  const staysPut = (owned: Owned) => !unlisted.has(owned) && !leaving.has(ownership.keyOf(owned.urn));
  const readers = pruned.map(({ owned, item }) => ({ owned, open: () => context.open(item) }));
  const read = ownedReader(ownership, readers, context.sessionOf, context.openIntents);
  const leftovers = planned
    .flatMap(leftoversOf)
    .map((user) => ({ name: phrase('user_by_live_value', user.urn), needs: uses(user) }));
  const deletion: Deletion = {
    ownership,
    live: await readLiveGuards(ownership, readers, context.sessionOf),
    containment: new Containment(ownership, new Set(leaving.keys())),
    candidates: [...selected].map((owned) => ({ owned, name: owned.urn, whyUndeletable: undeletable.get(owned.urn) })),
    declared: [...[...ownership.model.owned.values()].filter(staysPut), ...planned.flatMap(placeAfterApply)],
    excluded: undeclared.all.filter((owned) => !selected.has(owned)),
    whyExcluded: 'user_not_pruned',
    uses: (user) => (updated.has(user.urn) && user === ownership.model.owned.get(user.urn) ? [] : uses(user)),
    needs: keptNeedsAmong(ownership, undeclared.selected),
    users: [
      ...(await outdatedNeeds({ ...context, ownership }, planned, undeclared.selected, read)),
      ...leftovers,
      ...(await pinnedUsers({ ...context, ownership }, planned, undeclared.selected)),
    ],
    includeFound: context.prepared.options.includeFound,
    shieldsByDefault: (container) => unlisted.has(container),
  };
  const { retained, riders, gone } = await retainedUnlessGone(deletion, read);
  const stuck = stuckSuccessors(context.prepared, undeclared.selected, planned);
  const withRemedy = ({ urn }: Owned, reason: Reason): Reason => {
    const successor = stuck.get(urn);
    if (reason.kind !== 'undeletable' || successor?.change !== 'blocked' || successor.held !== null) return reason;
    const hint = advice`Fix ${successor.address}. If this resource is in its way, delete it first: ${pruneAlone([urn], context.prepared.options)}`;
    return { ...reason, hint };
  };
  const kept = pruned.flatMap(({ owned, item }) => {
    const reason = retained.get(ownership.keyOf(owned.urn));
    if (reason?.kind === 'shared' && item.held === null)
      return [
        {
          ...item,
          verdict: { kind: 'shared', claims: underEachUrn(ownership, owned), text: phraseText(reason.why) },
        } as const,
      ];
    if (reason === undefined) return [];
    const why = notPruned({ ...context, ownership }, item, withRemedy(owned, reason), undeletable.get(owned.urn));
    return [keptStep(item, reason, why)];
  });
  const going = pruned
    .filter(({ owned }) => !retained.has(ownership.keyOf(owned.urn)))
    .map((one) => {
      const verdict = gone.has(ownership.keyOf(one.owned.urn)) ? GONE : null;
      return { ...one, item: { ...one.item, gone, verdict } };
    });
  const deletions = withSuccessors(dependantsFirst(ownership, going, { leaving, riders }, uses), planned);
  return { steps: [...deletions, ...kept], diagnostics };
}

/**
 * For each declared resource that lags behind the playbook and that this plan does not update, the resources that it
 * still needs among `all`, the resources to prune. If there is such a resource, `all` are read from the cloud first,
 * because it may name them by a live value such as an IP address.
 */
async function outdatedNeeds(context: Planning, planned: readonly StepRun[], all: readonly Owned[], read: ReadOwned) {
  const users = await outdatedUsers(context, planned, needsAmong(context.ownership, all));
  if (users.length === 0) return [];
  const withLive = all.map(async (owned) => {
    const seen = await read(owned);
    return { ...owned, live: seen?.kind === 'present' ? seen.resource : undefined };
  });
  const needs = needsAmong(context.ownership, await Promise.all(withLive));
  return users.map(({ user, name }) => ({ name, needs: needs(user) }));
}

/** The URN of an undeclared resource, and the reason why `--prune` must keep that resource. */
type Kept = readonly [urn: string, why: Phrase];

/**
 * By URN, the reason why a resource must not be pruned because of a `planned` step. The reasons are: a step declares
 * the resource's name, a read step reads the resource, or the step that once declared it is now blocked or held. If
 * several apply, the last of these wins.
 */
function unsafeToPrune(context: Planning, resources: readonly Owned[], planned: readonly StepRun[]) {
  const { prepared, ownership } = context;
  return new Map([
    ...wantedByBlockedSteps(ownership, resources, planned),
    ...holdingDeclaredNames(planned),
    ...readBySteps(ownership, planned),
    ...withStuckSuccessors(prepared, resources, planned),
  ]);
}

/**
 * The URN of each of the undeclared `resources` whose unique name, such as a folder's display name, a blocked ensure
 * step declares, with the reason to keep it. A step that a dependency has blocked was never read, so it has not noticed
 * that the name is taken.
 */
function wantedByBlockedSteps(ownership: Ownership, resources: readonly Owned[], planned: readonly StepRun[]): Kept[] {
  const blocked = planned.filter(({ change, item }) => change === 'blocked' && item.spec.kind === 'ensure');
  const wantedBy = new Map(blocked.map(({ item, address }) => [uniqueName(item), address]));
  return resources.flatMap((owned) => {
    const name = ownership.catalogueOf(owned.urn)?.uniqueName?.(owned) ?? null;
    const address = name === null ? undefined : wantedBy.get(name);
    return address === undefined ? [] : [[owned.urn, phrase('name_declared_by', address)]];
  });
}

/**
 * The URN of each resource that made a step's read report "this name is taken by another resource", with the reason to
 * keep it from a prune. Usually the step itself was renamed, and still means that resource.
 */
function holdingDeclaredNames(planned: readonly StepRun[]): Kept[] {
  return planned.flatMap(({ observation: seen, address }) =>
    seen?.kind === 'unreadable' && seen.takenBy != null ? [[seen.takenBy, phrase('name_declared_by', address)]] : [],
  );
}

/**
 * The URN of each owned resource whose cloud id is the `name` in a read step's input or answer, with the reason to keep
 * it from a prune. Often an ensure step was turned into a describe step, and deleting its resource would block every
 * later plan.
 */
function readBySteps(ownership: Ownership, planned: readonly StepRun[]): Kept[] {
  return planned
    .filter(({ kind }) => kind === 'read')
    .flatMap(({ desired, result, address }) =>
      [textAt(desired, 'name'), textAt(objectOf(result.data['resource']), 'name')]
        .flatMap((name) => ownership.withId(name))
        .map(({ urn }): Kept => [urn, phrase('read_by', address)]),
    );
}

function withStuckSuccessors(prepared: Prepared, resources: readonly Owned[], planned: readonly StepRun[]): Kept[] {
  return [...stuckSuccessors(prepared, resources, planned)].map(([urn, { held, address }]) => [
    urn,
    held ? reasonPhrase(held) : phrase('successor_blocked', address),
  ]);
}

/**
 * For the URN of each of the undeclared `resources`, the step that once declared it, if that step is now blocked or
 * held. The step's new resource may never be created, so the old resource must stay. In a loop, any element that is
 * blocked or has a held change counts for the whole step.
 */
function stuckSuccessors(prepared: Prepared, resources: readonly Owned[], planned: readonly StepRun[]) {
  const active = new Set(planned.filter(({ held }) => held === null).map(({ item }) => fullStepName(item)));
  const isStuck = (run: StepRun) =>
    run.change === 'blocked' || isHeldChange(run) || !active.has(fullStepName(run.item));
  const stuck = new Map(planned.filter(isStuck).map((run) => [fullStepName(run.item), run]));
  return new Map(
    resources.flatMap((owned) => {
      const successor = stuck.get(`${playbookOf(prepared, owned).name}/${stepNameOf(owned)}`);
      return successor === undefined ? [] : [[owned.urn, successor] as const];
    }),
  );
}

/**
 * The planned steps that will move or delete a resource, and so take it out of its container, by the key of that
 * resource. Held steps are left out.
 */
function stepsThatMoveOrDelete(
  ownership: Ownership,
  planned: readonly StepRun[],
): ReadonlyMap<ResourceKey, PreparedStep> {
  const leaving = planned.filter((run) => hasPendingWrite(run) && ['move', 'delete'].includes(run.change));
  const keyOf = ({ liveId, urn }: StepRun) => ownership.keyOf(ownership.withId(liveId)[0]?.urn ?? urn ?? '');
  return new Map(leaving.map((run) => [keyOf(run), run.item]));
}

/**
 * Describes an ensure step's resource as it will be after the apply, to find the containers that it needs. Empty for
 * any other step. Also empty for a resource that can be moved, such as a folder, whose parent is not known yet: this
 * plan creates that parent, so no pruned resource can be it.
 */
function placeAfterApply({ item: { spec, declaration }, urn, address, desired }: StepRun): readonly Placed[] {
  const parents = Object.entries(desired).filter(([field]) => declaration.fields[field] === 'movable');
  if (spec.kind !== 'ensure' || !parents.every(([, value]) => isKnown(value))) return [];
  return [{ ...spec, urn: urn ?? address, lastDesired: displayObject(desired) }];
}

function keptStep(item: PreparedStep, reason: Reason, why: Diagnostic): PreparedStep {
  return { ...item, held: { reason: 'retained', why: reason.why }, verdict: { kind: 'kept', why } };
}

function dependantsFirst(
  ownership: Ownership,
  going: readonly Removal[],
  { leaving, riders }: Pick<Fates, 'riders'> & { readonly leaving: ReadonlyMap<ResourceKey, PreparedStep> },
  uses: Uses,
): readonly PreparedStep[] {
  const containment = new Containment(ownership);
  const removers = new Map(going.map(({ owned, item }) => [ownership.keyOf(owned.urn), item]));
  for (const [key, item] of leaving) removers.set(key, item);
  const holderOf = ({ owned }: Removal) => {
    const holder = riders.get(ownership.keyOf(owned.urn));
    return (holder && removers.get(holder)?.step.address) ?? null;
  };
  const carriers = new Map(
    going.map((one) => [one.owned.urn, carrierOf(one, ownership, containment, removers) ?? holderOf(one)]),
  );
  const isSent = (address: string) => carriers.get(address) === null;
  const contents = new Map<ResourceKey, string[]>();
  for (const [key, { step }] of removers)
    if (leaving.has(key) || isSent(step.address))
      for (const outer of containment.ancestorsOf(key)) append(contents, outer, step.address);
  const addresses = new Set([...removers.values()].map(({ step }) => step.address));
  const steps = going.map(({ owned, item }): PreparedStep => {
    const container = carriers.get(owned.urn) ?? null;
    if (container !== null) {
      const dependsOn = addresses.has(container) ? [container] : [];
      return { ...item, verdict: { kind: 'within', container }, dependsOn };
    }
    if (item.spec.isGrant) return item;
    const { dependsOn, after = [] } = item.declaration;
    const first = new Set([...dependsOn.filter(isSent), ...(contents.get(ownership.keyOf(owned.urn)) ?? [])]);
    return { ...item, dependsOn: [...first].sort(), after: after.filter((one) => isSent(one) && !first.has(one)) };
  });
  const byAddress = new Map(steps.map((item) => [item.step.address, item]));
  const edges = graphOf(steps);
  // A delete step declares only its resource's name. The facts also tell which resources use each other, so add that
  // order: a user is deleted first.
  for (const { owned } of going.filter(({ owned }) => isSent(owned.urn)))
    for (const address of uses(owned).flatMap((key) => removers.get(key)?.step.address ?? [])) {
      const used = byAddress.get(address);
      if (used === undefined || !isSent(address) || used.dependsOn.includes(owned.urn)) continue;
      if (used.declaration.softDependsOn?.includes(owned.urn) || closureOf([owned.urn], edges).has(address)) continue;
      edges.get(address)?.push(owned.urn);
      byAddress.set(address, { ...used, dependsOn: [...used.dependsOn, owned.urn].sort() });
    }
  const dependants = containment.dependantsAmong(going.map(({ owned }) => owned));
  const ordered = withSoftDependencies([...byAddress.values()], ({ step, declaration: { softDependsOn = [] } }) =>
    isSent(step.address) ? [...softDependsOn, ...(dependants.get(step.address) ?? [])].filter(isSent) : [],
  );
  for (const item of ordered) byAddress.set(item.step.address, item);
  return orderOf(ordered).flatMap((address) => byAddress.get(address) ?? []);
}

/**
 * Gives each of the `deletions` its successors: the `planned` steps that create new resources under the step name that
 * once declared the pruned resource. The delete runs only if they succeed: if step `logs` now declares bucket b, its
 * former bucket a is deleted only once b exists. A grant waits only for the successors in its own IAM policy if it has
 * any, so that the policy is written once. A grant also gets the lists of the grants that join and leave its policy.
 */
function withSuccessors(deletions: readonly PreparedStep[], planned: readonly StepRun[]): readonly PreparedStep[] {
  const creates = planned.filter((run) => run.change === 'create' && hasPendingWrite(run));
  const byStep = groupBy(creates, (run) => fullStepName(run.item));
  const byPolicy = grantsByPolicy(creates);
  return withLeavingGrants(deletions).map((item) => {
    const gains = item.spec.isGrant ? (byPolicy.get(item.declaration.batchKey) ?? []) : [];
    const near = gains.filter((run) => fullStepName(run.item) === fullStepName(item));
    const successors = (near.length > 0 ? near : (byStep.get(fullStepName(item)) ?? [])).map((run) => run.address);
    const alongside = gains.map(({ desired }) => desired);
    return { ...item, declaration: { ...item.declaration, successors, alongside } };
  });
}
