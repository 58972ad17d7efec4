// A playbook that prunes by default deletes only what has left it since its last apply. Anything else that it no longer
// declares is a leftover: somebody may have left it on purpose, so it is held until they decide.

import { hasPendingWrite } from '../../core/documents/plan.ts';
import { allClaims, type Owned, type OwnershipModel, stackName } from '../../core/log/fold.ts';
import { type LeftoversRow, leftoversOf, type StackRow } from '../../core/log/stack-rows.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { type Playbook, playbooksIn } from '../../core/steps/step.ts';
import { jsonEquals, once } from '../../core/values/value.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import type { Planning } from '../context.ts';
import { editedQueues } from '../deletion/edited-queues.ts';
import { hasStep } from '../deletion/rename-suggestions.ts';
import { listedInUnprotect } from '../deletion/unprotect-entries.ts';
import type { EnginePorts } from '../engine-ports.ts';
import { ownEntry } from '../facts/log-entries.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import type { GivenPlaybooks } from './in-own-stack.ts';
import { mayBeOf, stacksOfPlaybooks } from './in-playbook.ts';
import { defaultFor, isPruning, playbookOf, recordedBy, type Undeclared } from './undeclared-resources.ts';

/** The playbooks that a plan would be given, and the log. */
interface PlainPlan extends Pick<Planning, 'stackRows'>, Pick<GivenPlaybooks, 'playbooks' | 'options'> {
  readonly ports: Pick<EnginePorts, 'otherPlaybooks'>;
  readonly model: OwnershipModel;
  /** Those of another playbook of the stack, which does not load. */
  readonly errors?: Undeclared['errors'];
}

/** Without a row, nothing tells what an earlier release or `exec` has left, so every resource is a leftover. */
function isLeftover(rows: readonly StackRow[], owned: Owned, { name }: Playbook): boolean {
  return leftoversOf(rows, owned.stack, name)?.has(owned.urn) ?? true;
}

/** Returns a function that says why the default does not prune an undeclared resource of a playbook. Else null. */
function holdsOfDefault({ ports, model, stackRows, playbooks, options, errors = [] }: PlainPlan) {
  const isGiven = recordedBy(playbooks, options);
  const unseenPlaybook = once((stack: string) => {
    if (ports.otherPlaybooks?.hasSharedList || ports.otherPlaybooks?.listsStack(stack)) return undefined;
    const claims = allClaims(model);
    return claims.find((claim) => claim.stack === stack && !isGiven(claim))?.playbook;
  });
  return (owned: Owned, playbook: Playbook): Phrase | null => {
    if (playbook.byDefault === undefined) return null;
    if (playbook.byDefault === 'holds') return phrase('not_enforcing');
    if (errors.length > 0) return phrase('broken_playbook');
    const unseen = unseenPlaybook(owned.stack);
    if (unseen != null) return phrase('unseen_playbook', unseen);
    return isLeftover(stackRows, owned, playbook) ? phrase('leftover') : null;
  };
}

/** By URN: why the resources stay whose prune neither a flag nor a key has asked for. */
export function heldByDefault(context: Planning, { selected, errors }: Undeclared): ReadonlyMap<string, Phrase> {
  const { prepared, ownership, stackRows, ports } = context;
  const { playbook, options } = prepared;
  const whyHeld = holdsOfDefault({ ports, model: ownership.model, stackRows, playbooks: [playbook], options, errors });
  const isListed = listedInUnprotect(context);
  const holds = selected.flatMap((owned) => {
    const own = playbookOf(prepared, owned);
    const why = defaultFor(prepared, owned) && whyHeld(owned, own);
    // The prune of an API only ends its claim.
    if (why?.key === 'leftover' && ownership.hasTrait(owned, 'staysEnabled')) return [];
    if (why?.key !== 'leftover' || !isListed(owned)) return why == null ? [] : [[owned.urn, why] as const];
    // An entry may be from a release in which it deleted nothing without `--prune`.
    return leftoversOf(stackRows, owned.stack, own.name) ? [] : [[owned.urn, phrase('first_apply')] as const];
  });
  return new Map(holds);
}

/** For a report: whether a plan of the playbooks needs no `--prune` for these undeclared resources. */
export function prunesWithoutFlag(plan: PlainPlan, undeclared: readonly Owned[]): boolean {
  const [parts, whyHeld] = [plan.playbooks.flatMap(playbooksIn), holdsOfDefault(plan)];
  return undeclared.every((owned) => {
    const playbook = parts.find((part) => part.name === owned.playbook && mayBeOf(part, owned.stack)) ?? parts[0];
    return playbook?.prune === true && whyHeld(owned, playbook) === null;
  });
}

/**
 * A row for each `infra/v1` playbook and stack of the run whose leftovers change, or that has none yet. Only an apply
 * writes the first, because no other verb searches for the `undeclared` resources.
 */
export function leftoversRows(context: Planning, undeclared: readonly Owned[], runs: readonly StepRun[]) {
  const { prepared, ownership, stackRows } = context;
  const isEnforced = ({ item }: StepRun) => isConverging(prepared) && item.reconcile === 'enforce' && !item.step.dryRun;
  const ensured = runs.filter(({ kind }) => kind === 'ensure');
  const ended = new Set([
    ...ensured
      .filter((run) => isEnforced(run) && run.change !== 'blocked')
      .flatMap((run) => [run.urn, ownEntry(run)?.urn]),
    ...runs
      .filter((run) => run.item.isPruned && (hasPendingWrite(run) || run.record === 'release'))
      .map(({ address }) => address),
  ]);
  const unenforced = ensured
    .filter((run) => !isEnforced(run) && (isConverging(prepared) || run.facts.length > 0))
    .flatMap((run) => {
      const urn = ownEntry(run)?.urn ?? run.facts[0]?.urn;
      return urn === undefined ? [] : { urn, stack: stackName(run.stack), playbook: run.item.playbook };
    });
  const mustRemember = heldForLaterPlans(context);
  const rowOf = (playbook: Playbook, stack: string): readonly LeftoversRow[] => {
    const logged = leftoversOf(stackRows, stack, playbook.name);
    if (logged === undefined && !isConverging(prepared)) return [];
    const left =
      logged === undefined
        ? [...undeclared, ...ownership.model.owned.values().filter(({ isAdoption }) => isAdoption)]
        : undeclared.filter((owned) => !isPruning(prepared, owned) || mustRemember(owned));
    const added = [...left, ...unenforced].filter(
      (one) => one.stack === stack && playbookOf(prepared, one) === playbook,
    );
    const earlier = [...(logged ?? [])].filter((urn) => ownership.entryOf(urn, stack)?.stack === stack);
    const urns = [...new Set([...earlier, ...added.map(({ urn }) => urn)]).difference(ended)].sort();
    const isLogged = logged !== undefined && jsonEquals(urns, [...logged]);
    return isLogged ? [] : [{ type: 'stack.leftovers', stack, playbook: playbook.name, urns }];
  };
  return playbooksIn(prepared.playbook)
    .filter(({ isOwnSyntax }) => isOwnSyntax)
    .flatMap((part) => [...stacksOfPlaybooks([part], prepared.options)].flatMap((stack) => rowOf(part, stack)));
}

/**
 * Returns a test for the protected resources that count as leftovers although the run prunes. A later plan must know
 * that a queue's element was edited, and that a step with a new title is not the one that has made the old resource.
 */
function heldForLaterPlans(context: Planning): (owned: Owned) => boolean {
  const { ownership, prepared } = context;
  const isEditedQueue = editedQueues(context);
  return (owned) => {
    const title = ownership.catalogueOf(owned.urn)?.traitsOf(owned.resourceType).title;
    const needsConsent = isEditedQueue(owned);
    if (!needsConsent && !title?.hasContents) return false;
    return !hasStep(prepared, owned) && isProtected(protectionOf(ownership, owned, { needsConsent }));
  };
}

/** Whether the rows decide what a later plain apply deletes. A plan without changes then still offers its apply. */
export function areDecisive(rows: readonly LeftoversRow[], { prepared, ownership, stackRows }: Planning): boolean {
  const prunes = playbooksIn(prepared.playbook).some(({ byDefault }) => byDefault === 'prunes');
  return rows.some(({ stack, playbook, urns }) => {
    const logged = leftoversOf(stackRows, stack, playbook);
    if (logged !== undefined) return urns.some((urn) => !logged.has(urn));
    return prunes && ownership.model.owned.values().some((owned) => owned.stack === stack);
  });
}
