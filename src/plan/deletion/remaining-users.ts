// Holds a whole plan against the graph of uses. Whatever way of deleting chose a removal, and whatever that way waives,
// the plan names each resource that loses something.

import {
  advice,
  type Hint,
  hintText,
  infra,
  joinHints,
  mention,
  PLAYBOOK,
  sentence,
} from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { closureOf, reversed } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { mentions, outdatedUserIn, type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { textsIn } from '../../core/value-paths.ts';
import { objectOf, once, referencesIn } from '../../core/values/value.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Keeper } from '../../ownership/protection/deletion-candidates.ts';
import { usesOfKeeper, withRestOfLog } from '../../ownership/protection/mark-and-sweep.ts';
import { needsOfOldMachines } from '../../ownership/protection/old-machines-firewall-rules.ts';
import { contentsAtAnyDepth } from '../../ownership/uses/containment.ts';
import {
  ACTS_WITH,
  ADVISORY,
  RUNS_ON,
  type Use,
  type User,
  type UseSort,
  useGraph,
  userName,
} from '../../ownership/uses/use-graph.ts';
import type { Planning } from '../context.ts';
import { hasImmutableEdit } from '../decide/immutable-edit.ts';
import { improveHints, type RemovalHold, type Revision } from '../decide/set-decision.ts';
import { recordedBy } from '../declared/undeclared-resources.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import { isByAuthority } from '../prepare/link-steps.ts';
import { isConverging, prunesUndeclared } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import { declaredUsers } from './declared-users.ts';
import { isAccess } from './phases.ts';
import { PlannedRemovals, removesResource, resourceOfStep, sendsDelete } from './steps-that-remove.ts';
import { changedUsers, neededByWrites } from './wait-for-users.ts';

/** The resources of all stacks that exist after the plan's `removals`. */
async function remainingUsers(context: Planning, runs: readonly StepRun[], removals: readonly StepRun[]) {
  const { ownership, prepared } = context;
  const deleted = removals.filter(({ kind }) => kind === 'delete').map(resourceOfStep);
  const absent = runs.filter(({ kind, present }) => kind === 'delete' && present === false).map(resourceOfStep);
  const going = [...deleted, ...absent, ...contentsAtAnyDepth(ownership, deleted)];
  const keys = new Set(going.map(({ urn }) => ownership.keyOf(urn)));
  const declared = isConverging(prepared) ? await declaredUsers(context, runs) : [];
  const settling = new Set(isConverging(prepared) ? [] : removals.map(({ stack }) => stack));
  return withRestOfLog(ownership, useGraph(context), declared, (key) => keys.has(key), settling);
}

/**
 * Blocks each of `deletes` whose resource an outdated resource still runs on, with the deletes that depend on it. For
 * example, a secret's delete step is blocked while the update that makes a service stop using the secret is held.
 */
export async function neededDeletes(
  context: Planning,
  deletes: readonly StepRun[],
  all: readonly StepRun[],
): Promise<readonly Revision[]> {
  const sent = deletes.filter(sendsDelete);
  if (sent.length === 0) return [];
  const removals = new PlannedRemovals(context, sent);
  const dependants = reversed(new Map(deletes.map(({ address, item }) => [address, item.dependsOn])));
  const blocks = new Map<StepRun, Revision>();
  for (const { resource, name, standing } of await declaredUsers(context, all)) {
    if (standing !== 'outdated') continue;
    const needed = removals.usedBy(resource, [...RUNS_ON, 'dependency']).map(({ address }) => address);
    const blocked = closureOf(needed, dependants);
    const hint = endOfLag(name, infra('plan', PLAYBOOK));
    const why = blockedBy('still_needed', sentence`it is needed by ${phraseSentence(name)}.`, { hint });
    for (const run of sent.filter((one) => blocked.has(one.address) && !blocks.has(one)))
      blocks.set(run, { run, change: 'blocked', diagnostics: [why] });
  }
  return [...blocks.values()];
}

/**
 * Holds an authoritative step's removal of a grant with which a remaining resource acts, if the account has left the
 * playbook or the resource has yet to move away from it.
 */
export async function neededGrants(context: Planning, runs: readonly StepRun[], undeclared: readonly Owned[]) {
  const holds = new Map<StepRun, RemovalHold>();
  const revocations = runs.filter((run) => sendsDelete(run) && isByAuthority(run.item));
  if (revocations.length === 0) return holds;
  const removals = new PlannedRemovals(context, revocations);
  const dropped = new Set(undeclared.map(({ urn }) => context.ownership.keyOf(urn)));
  const users = await remainingUsers(context, runs, runs.filter(removesResource));
  const isOfDropped = (run: StepRun) => removals.graph.membersOf(resourceOfStep(run)).some((key) => dropped.has(key));
  const hold = (needed: readonly StepRun[], keeper: Keeper) => {
    for (const run of needed)
      holds.set(run, { why: phrase('needed_by', keeper.name), hint: wayPastKeeper(context, keeper) });
  };
  for (const keeper of users) {
    const uses = usesOfKeeper(removals.graph, keeper).filter(({ sort }) => ACTS_WITH.includes(sort));
    hold(removals.among(uses).filter(isOfDropped), keeper);
  }
  // The last reason wins. An update that is still to come says best how to end the hold.
  const leftBehindBy = grantsLeftBehind(context, removals, users);
  for (const lag of ['pinned', 'outdated'] as const)
    for (const keeper of users.filter(({ standing }) => standing === lag)) hold(leftBehindBy(keeper), keeper);
  return holds;
}

/**
 * Finds the removals of grants that a resource acts with now, but won't once it runs as declared. Old machines and
 * pinned revisions may last for weeks. So, as in a prune, they keep only grants that the log has.
 */
function grantsLeftBehind({ ownership }: Planning, removals: PlannedRemovals, users: readonly Keeper[]) {
  const afterApply = users.filter(({ standing }) => standing === 'declared' || standing === 'logged');
  const byAddress = new Map(afterApply.map(({ address, resource }) => [address, resource]));
  const { graph } = removals;
  const logged = (keys: readonly ResourceKey[]) =>
    keys.filter((key) => ownership.resources.has(key)).flatMap((key) => removals.of(key) ?? []);

  function usedNow(keeper: Keeper): readonly StepRun[] {
    const { resource, standing } = keeper;
    if (standing === 'pinned') return logged(graph.usedBy(resource, ['pinned']));
    const hasMachines = ownership.hasTrait(resource, 'rolledOutFields');
    const ofMachines = hasMachines ? needsOfOldMachines({ ownership, graph }, 'access', keeper, afterApply) : [];
    return [...removals.usedBy(resource, ['access']), ...logged(ofMachines)];
  }

  return (keeper: Keeper): readonly StepRun[] => {
    const next = byAddress.get(keeper.address);
    if (next === undefined) return [];
    const usedNext = new Set(removals.usedBy(next, ['access']));
    return usedNow(keeper).filter((run) => !usedNext.has(run));
  };
}

function wayPastKeeper(context: Planning, { standing, name, resource }: Keeper): Hint {
  const again = advice`Then plan again: \`${infra('plan', PLAYBOOK)}\`. To revoke the role now, use a delete step.`;
  if (standing === 'pinned')
    return advice`Send all traffic to the latest revision, drop the tags of earlier ones, and apply that. ${again}`;
  const rollout = endOfRollout(name);
  if (rollout !== null) return advice`${rollout} ${again}`;
  return advice`${endOfUse(context, resource)} In an emergency, revoke the role by hand.`;
}

/** Tells the user how to end a use that lasts until an update. No `plan` has that update while its own step stops it. */
export function endOfLag(why: Phrase, plan: Hint): Hint {
  const state = mentions(why, 'update_held') ? 'held' : mentions(why, 'update_blocked') ? 'blocked' : null;
  return state === null
    ? advice`Apply that update first, or in the same plan: ${plan}`
    : `The update of ${outdatedUserIn(why)} is ${state}: see that step. This delete can follow that update.`;
}

/** Tells the user how to end a use that only a roll-out still has. The resource itself already names the successor. */
export function endOfRollout(why: Phrase): string | null {
  if (mentions(why, 'update_not_rolled_out')) return "Update the group's machines if its step warns of old ones.";
  return mentions(why, 'update_unfinished') ? 'Wait until that roll-out has ended.' : null;
}

/** If another stack's resource blocks the delete, gives the error a hint with that stack's command. */
export function adviseOnBlockingUsers(context: Planning, run: StepRun): void {
  if (run.kind !== 'delete' || run.change !== 'blocked') return;
  improveHints(run, (found) => {
    const user = found.code === 'CONFLICT' && found.urn !== run.urn ? context.ownership.entryOf(found.urn ?? '') : null;
    return user === null || user.stack === run.stack ? null : endOfUse(context, user);
  });
}

/** Whether the step's edit may end its use of a resource: it needs a replacement, or changes a field with that id. */
export function mayEndUse(run: StepRun, { resourceId }: Owned): boolean {
  const changed = Object.values(run.diff).flatMap(({ actual }) => textsIn(actual));
  return hasImmutableEdit(run) || (resourceId !== null && changed.some((text) => text.endsWith(resourceId)));
}

/** Tells the user how to make a resource that stays stop using another. */
export function endOfUse({ ports, prepared, ownership, openIntents }: Planning, { urn, stack }: User): Hint {
  const { playbook, options } = prepared;
  const author = ownership.entryOf(urn, stack);
  const open = author === null ? openIntents.get(urn) : undefined;
  if (open !== undefined)
    return advice`Find out whether ${mention(urn)} exists: \`${infra('recover', '--stack', open.intent.stack)}\`.`;
  const edit = sentence`Point ${mention(urn)} elsewhere or remove it, and apply that`;
  if (author === null || recordedBy([playbook], options)(author)) {
    if (prunesUndeclared(prepared) || playbook.prune)
      return advice`${edit}: \`${infra('plan', PLAYBOOK, '--prune')}\`.`;
    return advice`${edit}: \`${infra('plan', PLAYBOOK)}\`. ${WITH_PRUNE}`;
  }
  const refresh = author.resultsOf === undefined ? '' : ' Apply it even if the plan has no changes.';
  const plan = planOfStack(ports, author.stack);
  return advice`${edit}: \`${plan}\`.${refresh}${playbook.byDefault === 'prunes' ? '' : ` ${WITH_PRUNE}`}`;
}

const WITH_PRUNE = 'If its step is gone, add --prune.';

/** The command that plans a stack, whichever playbooks the run was given. */
export function planOfStack({ otherPlaybooks }: Planning['ports'], stack: string, ...flags: readonly string[]): Hint {
  return otherPlaybooks?.knowsPlaybooksOf(stack)
    ? infra('plan', '--stack', stack, ...flags)
    : planElsewhere(stack, ...flags);
}

/** The command that plans a stack whose playbooks the run does not know. */
export function planElsewhere(stack: string, ...flags: readonly string[]): Hint {
  return infra('plan', { placeholder: '<its playbook>' }, '--stack', stack, ...flags);
}

const LOSSES = {
  use: {
    lead: 'These resources still use it',
    hint: 'Point them elsewhere or delete them first. Otherwise they may stop working.',
  },
  access: {
    lead: 'These resources run as its member, or rely on it',
    hint: 'Make sure that they no longer need the role.',
  },
  key: {
    lead: 'These resources were encrypted with it, and their older data may still be',
    hint: "Rewrite that data with the present key first. Otherwise it can't be read again.",
  },
  stored: {
    lead: 'These resources read the key from a secret',
    hint: 'Give them another key first. Otherwise they lose their access.',
  },
  version: {
    lead: 'These resources use its key, so their data may be encrypted with it',
    hint: "Make sure that another version is the primary one, and rewrite that data first. Otherwise it can't be read again.",
  },
  gap: {
    lead: 'These resources use it until their own steps have run, which is after its delete',
    hint: 'To avoid that gap, move them in an earlier apply.',
  },
};

type Loss = keyof typeof LOSSES;
type Loser = { readonly name: Hint; readonly loss: Loss };

/** Warns on each removal of the resources that lose something by it. */
export async function warnOfUsers(context: Planning, order: StepGraph): Promise<void> {
  const { runs } = order;
  const removed = runs.filter(removesResource);
  if (removed.length === 0) return;
  const removals = new PlannedRemovals(context, removed);
  const losers = new Map<StepRun, Map<string, Loser>>();
  const add = (run: StepRun, user: User, address: string | undefined, loss: Loss) => {
    const name = userName(user, address);
    losers.getOrInsertComputed(run, () => new Map()).getOrInsert(hintText(name), { name, loss });
  };
  const byAddress = new Map(runs.map((run) => [run.address, run]));
  const follows = (address: string | undefined, run: StepRun) => followsReplacement(byAddress.get(address ?? ''), run);
  const further: UseSort[] = ['container', ...(removed.some((run) => isDeleteStep(context, run)) ? ADVISORY : [])];
  const remaining = await remainingUsers(context, runs, removed);
  for (const keeper of remaining)
    for (const { run, sort } of lostBy(context, removals, keeper, further))
      if (sort !== 'result' || !follows(keeper.address, run))
        add(run, keeper.resource, keeper.address, lossOf(run, sort));
  const keys = runs.filter(({ item }) => context.ownership.hasTrait(item.spec, 'isKey'));
  const newKeys = keys.filter((run) => run.kind === 'ensure' && hasPendingWrite(run));
  for (const key of keys.filter(sendsDelete))
    for (const { resource, address } of remaining) {
      const isGivenAnother = newKeys.some((other) => readsEntryOf(other, resource));
      if (readsCopyOf(key, resource, removals) || (readsEntryOf(key, resource) && !isGivenAnother))
        add(key, resource, address, 'stored');
    }
  for (const { run, user, address } of usedUntilLater(context, removals, order))
    if (!follows(address, run)) add(run, user, address, 'gap');
  for (const [run, users] of losers)
    for (const [loss, alike] of Map.groupBy(users.values(), (user) => user.loss))
      run.note(
        lossWarning(
          loss,
          alike.map(({ name }) => name),
        ),
      );
}

/**
 * Whether the plan gives `user` the new resource of a replacement: it points that record at it, or adds it to
 * that group again. The gap in between is the replacement's own, and no earlier apply could close it.
 */
function followsReplacement(user: StepRun | undefined, replaced: StepRun): boolean {
  if (replaced.change !== 'replace' || user === undefined || !hasPendingWrite(user)) return false;
  const isGroup = user.ownership.isGroupOf(user.item.spec, replaced.item.spec);
  if (isGroup && user.item.dependsOn.includes(replaced.address)) return true;
  if (!user.ownership.hasTrait(user.item.spec, 'onlyPoints')) return false;
  return referencesIn(user.desired).some(({ address }) => address === replaced.address);
}

export function lossWarning(loss: Loss, users: readonly Hint[]): Diagnostic {
  const { lead, hint } = LOSSES[loss];
  return diagnostic('IN_USE', sentence`${lead}: ${joinHints(users, ', ')}.`, {
    severity: 'warning',
    hint,
    ...(loss !== 'gap' && { inReport: { users: joinHints(users, ', ') } }),
    retryable: null,
  });
}

function lossOf(run: StepRun, sort: UseSort): Loss {
  if (sort === 'former key') return 'key';
  if (sort === 'parts' && isKeyVersion(run)) return 'version';
  return sort === 'access' && isAccess(run) ? 'access' : 'use';
}

/** Whether the step's resource, which is known to be a part of another, is a version of a key. */
function isKeyVersion(run: StepRun): boolean {
  return run.ownership.hasTrait(run.item.spec, 'hasFirmProtection');
}

function isDeleteStep({ prepared }: Planning, { kind, item }: StepRun): boolean {
  return kind === 'delete' && !item.isPruned && isConverging(prepared);
}

/** The removals by which a remaining resource loses something that it uses, each with the sort of use. */
function lostBy(context: Planning, removals: PlannedRemovals, keeper: Keeper, furtherSorts: readonly UseSort[]) {
  const { ownership } = context;
  const { graph } = removals;
  const further = furtherSorts.flatMap((sort) =>
    graph.usedBy(keeper.resource, [sort]).map((key): Use => ({ key, sort })),
  );
  return [...usesOfKeeper(graph, keeper), ...graph.usesByOpenEdits(keeper.resource), ...further].flatMap(
    ({ key, sort }) => {
      const run = removals.of(key);
      if (run === undefined) return [];
      // A replacement makes the grants on its resource again, or warns that they are lost.
      if (run.change === 'replace' && ownership.hasTrait(keeper.resource, 'isGrant')) return [];
      // It also names the groups that the resource leaves.
      if (run.change === 'replace' && ownership.isGroupOf(keeper.resource, resourceOfStep(run))) return [];
      // That a user of a network needs each subnet is only a guess, and would make every prune warn.
      const isGuess = sort === 'parts' && !isKeyVersion(run);
      return !isDeleteStep(context, run) && (isGuess || ADVISORY.includes(sort)) ? [] : { run, sort };
    },
  );
}

/** Whether `user` reads a secret version that was made from the key. Such a version holds no key: see `usesOf`. */
function readsCopyOf(key: StepRun, user: User, { graph }: PlannedRemovals): boolean {
  const { ownership } = key;
  const versions = graph
    .usesOf(user)
    .flatMap((use) => (use.sort === 'parts' ? [] : (ownership.resources.get(use.key) ?? [])));
  return versions.some(
    (one) =>
      ownership.declarationOf(one)?.action.secrets?.hasPayload &&
      graph.usedBy(one, ['result']).includes(ownership.keyOf(key.urn ?? '')),
  );
}

/** The same for a key whose own step writes it into a secret. */
function readsEntryOf(key: StepRun, { provider, resourceType: type, lastDesired }: User): boolean {
  const { catalogue, spec } = key.item;
  const misses = provider === spec.provider ? catalogue.updates.missesVersion(spec.resourceType) : undefined;
  const version = {
    desired: key.kind === 'delete' ? objectOf(resourceOfStep(key).lastDesired) : key.desired,
    resource: {},
  };
  return misses?.(version, { type, desired: objectOf(lastDesired), written: [], live: null }) != null;
}

/** The uses that this plan ends, but only after the delete, because a write needs that first. */
function usedUntilLater(context: Planning, removals: PlannedRemovals, order: StepGraph) {
  if (!isConverging(context.prepared)) return [];
  const early = neededByWrites(order);
  const before = once((run: StepRun) => order.upTo([run]));
  return changedUsers(context, order.runs).flatMap(({ run: { address, item }, user }) => {
    const uses = item.spec.isGrant ? [] : removals.graph.usesOf(user).filter(({ sort }) => sort !== 'parts');
    return removals
      .among(uses)
      .filter((run) => early.has(run.address) && !before(run).has(address))
      .map((run) => ({ run, user, address }));
  });
}
