// The resources of a destroy's playbooks that have no ensure step in the run. `--prune` deletes the undeclared ones.

import { advice, infra, mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, isError } from '../../core/diagnostics.ts';
import type { UndeclaredEntry } from '../../core/documents/plan.ts';
import { foldFacts, type Owned } from '../../core/log/fold.ts';
import { reasonPhrase } from '../../core/steps/hold-reasons.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { localAddress } from '../../core/steps/step.ts';
import { displayObject, once, textAt } from '../../core/values/value.ts';
import type { Ownership, ResourceKey } from '../../ownership/identity/resource-index.ts';
import { isNameOf, isTargeted } from '../../ownership/identity/target-selection.ts';
import type { Staying } from '../../ownership/protection/deletion-candidates.ts';
import { assessDeleteOf } from '../../ownership/protection/live-protection.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import { KEPT_NEEDS, useGraph } from '../../ownership/uses/use-graph.ts';
import type { Planning } from '../../plan/context.ts';
import { declaredElsewhere, invalidPlaybook, stackOf } from '../../plan/declared/in-own-stack.ts';
import { mayBeOf, stacksOfPlaybooks } from '../../plan/declared/in-playbook.ts';
import { findUndeclared, recordedBy, type Undeclared } from '../../plan/declared/undeclared-resources.ts';
import { removalsOf } from '../../plan/deletion/undeclared-delete-steps.ts';
import { WAIT_FOR_RUN } from '../../plan/intents/messages.ts';
import { fulfilledFact } from '../../plan/intents/resolve-intent.ts';
import { type Prepared, prunesUndeclared } from '../../plan/prepare/prepare.ts';
import { ownedOnes, type Teardown, type Teardowns } from './steps.ts';

export interface Leftovers {
  /** Under `--prune`, it knows the aliases of the undeclared resources too. */
  readonly ownership: Ownership;
  readonly undeclared: readonly UndeclaredEntry[];
  readonly pruned: Teardowns;
  /** The owned resources that get no step, each with a phrase that names it and says why it stays. */
  readonly staying: readonly { readonly resource: Owned; readonly name: Phrase }[];
  readonly elsewhere: Staying['elsewhere'];
  readonly diagnostics: readonly Diagnostic[];
}

export async function findLeftovers(planning: Planning, ensured: Teardowns): Promise<Leftovers> {
  const { playbook, declared, steps, options } = planning.prepared;
  const meant = [...ensured].map(
    ([address, { owned, urn }]) => [address, { urn: owned?.urn ?? urn, id: null }] as const,
  );
  const query = { playbooks: [playbook], declared, steps, resolved: new Map(meant), options };
  const undeclared = await findUndeclared(planning.ports, planning.ownership, query);
  const { ownership, pruned, diagnostics } = await prunedResources(planning, undeclared);
  const withStep = new Set(ownedOnes(ensured).map(({ owned }) => ownership.keyOf(owned.urn)));
  const hasNoStep = ({ urn }: Owned) => !withStep.has(ownership.keyOf(urn));
  const inactive = undeclared.declared.filter(hasNoStep).filter(isSelectedBy(planning.prepared));
  const interrupted = interruptedCreates(planning);
  // A targeted destroy is meant to leave resources behind.
  const warnings = isTargeted(options)
    ? []
    : [...inactive.map(skippedWarning), ...interrupted.map((one) => interruptedWarning(planning, one))];
  const elsewhere = withStep.size + pruned.size === 0 ? undefined : await declaredElsewhere(planning);
  const [unloaded] = elsewhere === undefined ? [] : (await stackOf(planning).others()).errors;
  if (unloaded !== undefined && undeclared.errors.length === 0) warnings.push(invalidPlaybook(unloaded));
  const others = ofOtherPlaybooks(planning, undeclared).filter(hasNoStep);
  const unpruned = undeclared.all.filter(({ urn }) => !pruned.has(urn));
  return {
    ownership,
    undeclared: undeclared.entries,
    pruned,
    staying: [
      ...unpruned.map((resource) => ({ resource, name: phrase('user_undeclared', resource.urn) })),
      ...inactive.map((resource) => ({ resource, name: phrase('user_skipped', resource.urn) })),
      ...interrupted.map((resource) => ({ resource, name: phrase('user_interrupted', resource.urn) })),
      ...others
        .filter((resource) => isProtected(protectionOf(planning.ownership, resource)))
        .map((resource) => ({ resource, name: phrase('user_is', resource.urn, phrase('protected')) })),
      ...others.flatMap((resource) => {
        const why = elsewhere?.(resource);
        return why === undefined ? [] : { resource, name: phrase('user_is', resource.urn, why) };
      }),
    ],
    elsewhere,
    diagnostics: [...diagnostics, ...warnings],
  };
}

/** Returns a test for whether `--target` and `--exclude` select a resource, by the step in its fact. */
function isSelectedBy({ skipped }: Prepared): (owned: Owned) => boolean {
  const unselected = skipped.filter(({ why }) => why.reason === 'unselected');
  const byAddress = Map.groupBy(
    unselected.map(({ step }) => step),
    (step): string | null => localAddress(step),
  );
  return ({ step, stack }) => !byAddress.get(step)?.some((one) => mayBeOf(one, stack));
}

async function prunedResources(planning: Planning, undeclared: Undeclared) {
  const pruned = new Map<string, Teardown>();
  const { unlisted } = undeclared;
  const selected = prunesUndeclared(planning.prepared) ? undeclared.selected : [...unlisted];
  if (selected.length === 0) return { ownership: planning.ownership, pruned, diagnostics: undeclared.diagnostics };
  const removals = await removalsOf(planning, { ...undeclared, selected }, describedResources(planning));
  for (const { owned, item } of removals.pruned) {
    const { urn } = owned;
    const whyUndeletable = item.held === null ? removals.undeletable.get(urn) : reasonPhrase(item.held);
    pruned.set(urn, {
      item,
      urn,
      owned,
      tombstone: null,
      verdict: null,
      whyUndeletable,
      isUnlisted: unlisted.has(owned),
    });
  }
  return { ...removals, pruned };
}

/** By URN, why a prune keeps each resource that a read step names: its ensure step may have become a describe step. */
function describedResources({ prepared, ownership }: Planning): ReadonlyMap<string, Phrase> {
  const reads = [...prepared.declared.values()].filter(({ spec }) => spec.kind === 'read');
  return new Map(
    reads.flatMap(({ spec, step, declaration }) =>
      ownership
        .withId(spec, textAt(displayObject(declaration.desired), 'name'))
        .map(({ urn }) => [urn, phrase('read_by', step.address)]),
    ),
  );
}

/** The resources that open creates of the playbooks may have made, where no step of this run settles them. */
function interruptedCreates({ prepared, ownership, openIntents, settledBefore }: Planning): readonly Owned[] {
  const settled = new Set([...(settledBefore?.values() ?? [])].map(({ open }) => open));
  const facts = [...openIntents.values()]
    .filter((open) => open.intent.operation !== 'delete' && !settled.has(open))
    .filter(({ intent }) => ownership.entryOf(intent.urn) === null)
    .map((open) => fulfilledFact(open, null));
  return [...foldFacts(facts).owned.values()].filter(recordedBy([prepared.playbook], prepared.options));
}

/** The resources that the stacks have from their other playbooks. */
function ofOtherPlaybooks({ prepared, ownership }: Planning, { all, declared }: Undeclared): readonly Owned[] {
  const stacks = stacksOfPlaybooks([prepared.playbook], prepared.options);
  const here = new Set([...all, ...declared].map(({ urn }) => urn));
  return [...ownership.model.owned.values()].filter((owned) => stacks.has(owned.stack) && !here.has(owned.urn));
}

function skippedWarning({ urn }: Owned): Diagnostic {
  const detail = sentence`The stack still owns ${mention(urn)}. Its step is held, is skipped or is no ensure step, so destroy leaves it.`;
  const hint = advice`To keep the resource unmanaged, run \`${infra('forget', urn)}\`. To delete it, let the step run under reconcile: enforce, or remove it and destroy with --prune.`;
  return diagnostic('STILL_OWNED', detail, { urn, hint });
}

function interruptedWarning({ openIntents }: Planning, { urn }: Owned): Diagnostic {
  if (openIntents.get(urn)?.isRunning) {
    const detail = sentence`A running command is creating ${mention(urn)}, and no step of this destroy declares it.`;
    return diagnostic('STILL_OWNED', detail, { urn, hint: WAIT_FOR_RUN });
  }
  const detail = sentence`An interrupted run may have created ${mention(urn)}, and no step of this destroy declares it.`;
  const hint = advice`Find out how it ended with \`${infra('recover')}\`, then destroy with --prune.`;
  return diagnostic('STILL_OWNED', detail, { urn, hint });
}

/**
 * The dependencies of the resources that get no step. A leftover keeps all that it needs, unless it is a grant that no
 * playbook declares. Any other resource in the log keeps the pruned resources that contain it or that it uses, as in
 * every prune.
 */
export async function needsOfTheRest(
  planning: Planning,
  { ownership, staying, pruned, elsewhere }: Leftovers,
  all: Teardowns,
): Promise<Staying> {
  const graph = useGraph({ ...planning, ownership });
  const resources = ownedOnes(all).map(({ owned }) => owned);
  graph.addCandidates(resources);
  const blocks = obstacleTest({ ...planning, ownership }, all);
  const leftovers = await Promise.all(
    staying
      .filter(({ resource }) => !ownership.hasTrait(resource, 'isGrant') || elsewhere?.(resource) !== undefined)
      .map(async ({ resource, name }) => {
        const needed = graph.usedBy(resource, ['inside', ...KEPT_NEEDS]);
        const blocked = await Promise.all(needed.map(async (key) => ((await blocks(resource, key)) ? [key] : [])));
        return { resource, name, needs: needed, blocks: blocked.flat() };
      }),
  );
  const excluded = accountsLeftForUsers({ ...planning, ownership }, resources);
  if (pruned.size === 0) return { leftovers, excluded, elsewhere };
  const keyOf = ({ urn }: Owned) => ownership.keyOf(urn);
  const withStep = new Set(resources.map(keyOf));
  const prunedKeys = new Set(ownedOnes(pruned).map(({ owned }) => keyOf(owned)));
  const users = [...ownership.model.owned.values()]
    .filter((owned) => !withStep.has(keyOf(owned)))
    .map((owned) => ({
      name: phrase('user_stays', owned.urn),
      needs: graph.usedBy(owned, ['inside', 'reference']).filter((key) => prunedKeys.has(key)),
    }));
  return { leftovers, excluded, users, elsewhere };
}

/** The members of the grants among `going` that `--exclude` leaves only because an excluded step depends on them. */
function accountsLeftForUsers(planning: Planning, going: readonly Owned[]): readonly Owned[] {
  const { ownership, prepared } = planning;
  const { options } = prepared;
  if (options.targets.length > 0 || options.excludes.length === 0) return [];
  const members = new Set(going.flatMap((owned) => useGraph(planning).membersOf(owned)));
  const isSelected = isSelectedBy(prepared);
  return [...members]
    .flatMap((key) => ownership.resources.get(key) ?? [])
    .filter(
      (owned) => !isSelected(owned) && !options.excludes.some((word) => isNameOf(ownership, owned, word, options)),
    );
}

/** Tells whether the cloud names a resource among the obstacles to another one's delete. */
function obstacleTest({ ownership, sessionOf, open }: Planning, all: Teardowns) {
  const byKey = new Map(ownedOnes(all).map((one) => [ownership.keyOf(one.owned.urn) as string, one]));
  const obstaclesTo = once(async (key) => {
    const one = byKey.get(key);
    if (one === undefined) return [];
    const deleted = { owned: one.owned, open: () => open(one.item) };
    const { obstacles, occupants = [] } = await assessDeleteOf(ownership, deleted, sessionOf);
    return [
      ...occupants,
      ...obstacles
        .filter(isError)
        .map(({ urn, blocker }) => ({ urn, id: blocker?.resourceId ?? null, resourceType: blocker?.resourceType })),
    ];
  });
  return async (owned: Owned, key: ResourceKey) =>
    (await obstaclesTo(key)).some(
      ({ urn, id, resourceType = owned.resourceType }) =>
        urn === owned.urn ||
        (id !== null && id === owned.resourceId && ownership.areOneKind(owned, { ...owned, resourceType })),
    );
}
