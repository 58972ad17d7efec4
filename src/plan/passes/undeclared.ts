// The passes that find the resources and grants that no step declares, and add their delete steps.

import type { Owned } from '../../core/log/fold.ts';
import { referencesIn } from '../../core/values/value.ts';
import { revise } from '../decide/set-decision.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import { heldByDefault } from '../declared/leftovers.ts';
import { movedWithPlaybook } from '../declared/moved-between-stacks.ts';
import { leaveTogether, releasingAll, undeclaredShares } from '../declared/shared-between-stacks.ts';
import { defaultFor, findUndeclared, isPruning, withNewStacks } from '../declared/undeclared-resources.ts';
import { advisePrune, isBlockedByContents, stepsFreedByPrunes } from '../deletion/pruned-contents.ts';
import { neededDeletes } from '../deletion/remaining-users.ts';
import { askAboutRenamedSteps, askAboutRenames } from '../deletion/rename-suggestions.ts';
import { leftoverEntries } from '../deletion/unprotect-entries.ts';
import { entriesOfStep } from '../facts/log-entries.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import { blockNeededDeletes } from './own-steps.ts';

/** Finds the owned resources that the playbook no longer declares. For `adopt` and `destroy` it searches nothing. */
export async function findUndeclaredResources(draft: PlanDraft): Promise<void> {
  const { ports, prepared } = draft.context;
  if (!isConverging(prepared)) return;
  const { playbook, declared, steps, excludedDependants } = prepared;
  const options = { ...prepared.options, excludes: [...prepared.options.excludes, ...excludedDependants] };
  const [resolved, placed] = [resolvedResources(draft.own), placedEntries(draft.own)];
  const query = { playbooks: [playbook], declared, steps, resolved, placed, options };
  const { ownership, leaving } = leaveTogether(draft.context.ownership, undeclaredShares(draft.context, resolved));
  draft.context = { ...draft.context, ownership };
  draft.leavingClaims = leaving;
  draft.undeclared = await findUndeclared(ports, ownership, query);
  // The review of authoritative steps warns of a playbook that does not load too. Keep only one of the warnings.
  const { diagnostics } = draft.undeclared;
  draft.diagnostics.push(...(diagnostics.length > 0 ? diagnostics : (draft.authorities?.diagnostics ?? [])));
}

/**
 * By address, the resource that each step's read has shown it to mean. If a step's name or member comes from a resource
 * that this plan replaces or updates, its read proves nothing. The step may still turn out to mean the resource that it
 * owns now.
 */
function resolvedResources(own: readonly StepRun[]) {
  const replaced = new Set(own.flatMap(({ deletion }) => deletion?.address ?? []));
  const updated = new Set(own.flatMap(({ change, address }) => (change === 'update' ? address : [])));
  const awaitsName = ({ urn, item, desired }: StepRun) =>
    urn === null &&
    (item.dependsOn.some((one) => replaced.has(one)) ||
      referencesIn(desired['member'] ?? null).some(({ address }) => updated.has(address)));
  const read = own.filter((run) => run.present !== 'unknown' && !awaitsName(run) && !run.isNamedByLateRead);
  return new Map(read.map(({ address, urn, live }) => [address, { urn, id: live?.id ?? null }]));
}

/** A step's fact renames such an entry, which only its parent's id and its name tie to the resource. */
function placedEntries(own: readonly StepRun[]): ReadonlySet<string> {
  const entriesWithoutId = (run: StepRun) =>
    entriesOfStep(run).filter(
      ({ resourceId, stack, urn }) => resourceId === null && stack === run.stack && urn !== run.urn,
    );
  const present = own.filter(({ kind, present }) => kind === 'ensure' && present === true);
  return new Set(present.flatMap(entriesWithoutId).map(({ urn }) => urn));
}

export function suggestRenames({ context, own, undeclared }: PlanDraft): void {
  if (undeclared === null) return;
  askAboutRenames(context.prepared, own, undeclared.all);
  askAboutRenamedSteps(context, own, undeclared.all);
}

export async function nameLeftoverEntries({ context, own, diagnostics }: PlanDraft): Promise<void> {
  diagnostics.push(...(await leftoverEntries(context, own)));
}

/** Adds a delete step for each grant that an authoritative step removes. */
export async function planRevocations(draft: PlanDraft): Promise<void> {
  const { context, authorities, own } = draft;
  if (authorities === null) return;
  const { removalSteps } = await import('../authority/grant-removals.ts');
  const { steps, notes, excluded, diagnostics } = removalSteps(context, authorities, own);
  for (const run of await draft.planAdded(steps)) for (const note of notes.get(run.address) ?? []) run.note(note);
  draft.excluded = excluded;
  draft.diagnostics.push(...diagnostics);
}

/** Gives each undeclared resource a delete step if pruning is on. If not, finds whether another stack declares it. */
export async function planPrunes(draft: PlanDraft): Promise<void> {
  await addPruneSteps(draft);
  const { context, undeclared } = draft;
  if (undeclared === null) return;
  const { playbook, options, target, declared } = context.prepared;
  const held = heldByDefault(context, undeclared);
  const unpruned = undeclared.selected.filter((owned) => !isPruning(context.prepared, owned) || held.has(owned.urn));
  if (unpruned.length === 0) return;
  const run = { ...context, target, declared, stacks: stacksOfPlaybooks([playbook], options) };
  draft.undeclared = await withNewStacks(run, undeclared, unpruned);
}

async function addPruneSteps(draft: PlanDraft): Promise<void> {
  const { context, undeclared, own, runs } = draft;
  const lacksStepIn = (steps: readonly StepRun[]) => {
    const keys = new Set(steps.map(({ address }) => context.ownership.keyOf(address)));
    return ({ urn }: Owned) => !keys.has(context.ownership.keyOf(urn));
  };
  const revoked = runs.slice(own.length);
  const selected = [...resourcesToPrune(draft), ...(await movedWithPlaybook(context))].filter(lacksStepIn(revoked));
  if (undeclared === null || selected.length === 0) return;
  const { pruneSteps } = await import('../deletion/prune.ts');
  // A grant that an authoritative step removes must not keep `--prune` from deleting the resources that the grant
  // names.
  const going = revoked.filter(({ held, change }) => held === null && change !== 'blocked');
  const left = { ...undeclared, all: undeclared.all.filter(lacksStepIn(going)), selected };
  const { steps, diagnostics } = await pruneSteps(context, left, [...own, ...going]);
  draft.diagnostics.push(...diagnostics.filter((one) => !draft.diagnostics.includes(one)));
  await draft.planAdded(steps.map((item) => releasingAll(item, context.ownership, draft.leavingClaims)));
}

/** Lets a delete step follow the prunes of the contents that have blocked it, such as a bucket's objects. */
export async function planEmptiedContainers(draft: PlanDraft): Promise<void> {
  const { context, undeclared, own, graph } = draft;
  const blocked = own.filter(isBlockedByContents);
  if (undeclared === null || blocked.length === 0) return;
  const held = heldByDefault(context, undeclared);
  const unpruned = undeclared.selected.filter((owned) => !isPruning(context.prepared, owned) || held.has(owned.urn));
  for (const run of blocked) advisePrune(run, unpruned);
  const freed = stepsFreedByPrunes(graph);
  if (freed.length === 0) return;
  await draft.planAgain(freed);
  draft.isReordered = true;
  await blockNeededDeletes(draft);
}

/**
 * Blocks each step that wants the domain, queue or disk of a resource that the plan keeps. Such a step's resource still
 * needs what it uses now, so deletes may be blocked too, and those may keep a further holder.
 */
export async function refuseKeptHolders(draft: PlanDraft): Promise<void> {
  const { context, own, runs } = draft;
  if (own.every(({ wanted }) => wanted.length === 0)) return;
  const { unfreedTakers } = await import('../decide/exclusive-handovers.ts');
  const revisions = unfreedTakers(context, runs);
  if (revisions.length === 0) return;
  revise(revisions);
  const needed = await neededDeletes(
    context,
    runs.filter(({ kind }) => kind === 'delete'),
    own,
  );
  revise(needed);
  for (const { run } of [...revisions, ...needed]) if (draft.shown.has(run)) draft.show(run);
  await refuseKeptHolders(draft);
}

/** They include those that get only a held step. */
function resourcesToPrune({ context, undeclared }: PlanDraft): readonly Owned[] {
  const { prepared } = context;
  return undeclared?.selected.filter((owned) => isPruning(prepared, owned) || defaultFor(prepared, owned)) ?? [];
}
