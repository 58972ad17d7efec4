// Finds the prunes that suggest a wrong stack, wrong variables or a wrong playbook. docs/reference/deletion.md has the rule.

import { shortList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { claimsOn, type Owned, stackName } from '../../core/log/fold.ts';
import { leftoversOf } from '../../core/log/stack-rows.ts';
import { isWithin, outermostUse, withoutKeys } from '../../core/steps/address.ts';
import { isPartOf, localAddress, type Playbook } from '../../core/steps/step.ts';
import { displayObject, lazily, onceWeakly } from '../../core/values/value.ts';
import { type Ownership, type Placed, soleAccessOf } from '../../ownership/identity/resource-index.ts';
import { STATED, UseGraph, type UseSort } from '../../ownership/uses/use-graph.ts';
import type { Planning } from '../context.ts';
import { playbookOf, recordedBy, type Undeclared } from '../declared/undeclared-resources.ts';
import type { StepRun } from '../step-run.ts';
import { listedInUnprotect } from './unprotect-entries.ts';

/** A playbook whose plan does not fit one of its stacks. */
export interface MixUp {
  readonly stack: string;
  readonly playbook: Playbook;
  /** The first sign that still refuses the plan. */
  readonly sign: Sign;
  /** The pruned resources of the steps that need an entry. */
  readonly pruned: readonly Owned[];
  /** One pruned resource of each step that needs an entry of `unprotect`. */
  readonly toList: readonly Owned[];
}

interface Sign {
  readonly kind: 'moved' | 'renamed' | 'empty_loop' | 'most_steps';
  /** Continues "In <file>, ". */
  readonly words: string;
  readonly resources: readonly Owned[];
}

/** The resources that one playbook has in one stack, without APIs and recorded leftovers. */
interface Holdings {
  readonly context: Planning;
  readonly stack: string;
  readonly playbook: Playbook;
  /** No step declares them any more, whether the plan deletes or holds them. */
  readonly lost: readonly Owned[];
  /** A resource that the plan leaves to another stack is neither lost nor kept. */
  readonly kept: readonly Owned[];
  /** All of them, even those that stay for another stack or playbook. */
  readonly claimed: readonly Owned[];
  /** The resources that the playbook's ensure steps name now. */
  readonly declared: readonly Declared[];
  /** Those that take the place of a lost one. */
  successorsOf(owned: Owned): readonly Declared[];
  /** Whether a resource that remains was last applied with a use of one of these. */
  isUsed(urns: readonly string[]): boolean;
}

interface Declared extends Placed {
  readonly address: string;
  /** The stack's claim on it. Null if it is new. */
  readonly owned: Owned | null;
}

/** The most telling sign comes first. */
const SIGNS: readonly ((holdings: Holdings) => readonly Sign[])[] = [movedSteps, renamedSteps, emptyLoops, mostSteps];

/** `runs` has all the steps of the plan, with their final decisions. */
export function findMixUps(context: Planning, undeclared: Undeclared, runs: readonly StepRun[]): readonly MixUp[] {
  const { prepared, ownership, stackRows, ports } = context;
  const prunes = runs.filter(({ item }) => item.isPruned && !item.declaration.isByAuthority);
  const deleted = new Set(prunes.filter(hasPendingWrite).map(({ address }) => address));
  const atStake = deleted.union(new Set(prunes.filter(waitsForSibling).map(({ address }) => address)));
  const handedOver = new Set(prunes.flatMap(({ item, address }) => (item.verdict?.kind === 'shared' ? address : [])));
  const lost = new Set(undeclared.all.filter(({ urn }) => !handedOver.has(urn)));
  const all = [...ownership.resources.values()].flat();
  const used = lazily(() => usedByRemaining(context, all, lost));
  const isListed = listedInUnprotect(context);

  const isRecorded = recordedBy([prepared.playbook], prepared.options);
  const recorded = new Set([...lost, ...all.filter(isRecorded)]);
  const byPlaybook = Map.groupBy([...recorded], (owned) => `${owned.stack} ${playbookOf(prepared, owned).name}`);
  return [...byPlaybook.values()].flatMap((resources) => {
    const first = resources.find((owned) => lost.has(owned) && atStake.has(owned.urn));
    if (first === undefined) return [];
    const [stack, playbook] = [first.stack, playbookOf(prepared, first)];
    if (!playbook.isOwnSyntax || ports.isEphemeral?.(stack)) return [];
    const leftovers = leftoversOf(stackRows, stack, playbook.name);
    const counts = (one: Owned) => !ownership.hasTrait(one, 'isProjectWide') && !leftovers?.has(one.urn);
    const isHere = (one: Owned) => one.stack === stack && isRecorded(one) && playbookOf(prepared, one) === playbook;
    const counted = resources.filter(counts);
    const declared = declaredBy(context, playbook, stack, runs);
    const kept = counted.filter((owned) => !lost.has(owned) && !handedOver.has(owned.urn));
    const holdings: Holdings = {
      context,
      stack,
      playbook,
      lost: counted.filter((owned) => lost.has(owned)),
      kept,
      claimed: [...resources, ...all.flatMap(claimsOn).filter(isHere)].filter(counts),
      declared,
      successorsOf: successorFinder(declared),
      isUsed: (urns) => urns.some((urn) => used().has(ownership.keyOf(urn))),
    };

    const confirmed = new Set(holdings.lost.filter((one) => atStake.has(one.urn) && isListed(one)).map(writtenStepOf));
    const signs = SIGNS.flatMap((find) => find(holdings)).flatMap((sign) => {
      // Steps that are gone may have moved to the sibling, but one that names a new resource has not.
      const counted = sign.kind === 'moved' || sign.kind === 'renamed' ? atStake : deleted;
      const resources = sign.resources.filter((one) => counted.has(one.urn) && !confirmed.has(writtenStepOf(one)));
      return resources.length === 0 ? [] : { ...sign, resources };
    });
    const [sign] = signs;
    if (sign === undefined) return [];
    const pruned = [...new Set(signs.flatMap((one) => one.resources))];
    const bySteps = Map.groupBy(pruned, writtenStepOf);
    // A grant's URN says least about its step.
    const toList = [...bySteps.values()].flatMap(
      (own) => own.find((owned) => !ownership.givesAccess(owned)) ?? own.slice(0, 1),
    );
    return { stack, playbook, sign, pruned, toList };
  });
}

/** Such a hold ends by itself, so it does not make the rest of the plan right. */
function waitsForSibling({ held }: StepRun): boolean {
  return held?.reason === 'retained' && ['broken_playbook', 'unseen_playbook'].includes(held.why.key);
}

/** A step names a resource in another project, or whatever its cloud has in place of one. */
function movedSteps({ context, lost, successorsOf }: Holdings): readonly Sign[] {
  const homeOf = (resource: Placed) => context.ownership.catalogues.get(resource.provider)?.deletion.homeOf(resource);
  const homesOf = onceWeakly((successors: readonly Declared[]) => [...new Set(successors.map(homeOf))]);
  return lost.flatMap((owned) => {
    const [before, homes] = [homeOf(owned), homesOf(successorsOf(owned))];
    if (before == null || homes.length === 0 || homes.some((home) => home == null || home === before)) return [];
    const words = `step ${writtenStepOf(owned)} moves from ${before} to ${homes[0]}`;
    return { kind: 'moved', words, resources: [owned] };
  });
}

/** A run that names no stack brings values of its own, and a step names a new resource that nothing has moved to. */
function renamedSteps({ context, stack, lost, successorsOf, isUsed }: Holdings): readonly Sign[] {
  const { ports, ownership } = context;
  if (ports.invocation?.values == null || ports.invocation.namesStack(stack)) return [];
  return lost.flatMap((owned) => {
    const successors = successorsOf(owned);
    if (successors.length === 0 || successors.some((one) => differsOnlyInMember(ownership, owned, one))) return [];
    // An earlier apply may have moved the users already, and kept the old resource until its roll-out ended.
    if (isUsed([owned.urn, ...successors.flatMap((one) => one.owned?.urn ?? [])])) return [];
    return { kind: 'renamed', words: `step ${writtenStepOf(owned)} names a new resource`, resources: [owned] };
  });
}

function emptyLoops({ context, playbook, lost, claimed }: Holdings): readonly Sign[] {
  return (playbook.emptyLoops ?? []).flatMap((loop) => {
    const isElement = (owned: Owned) => isWithin(owned.step, loop) && !context.ownership.givesAccess(owned);
    const resources = lost.filter(isElement);
    const { size } = new Set(
      claimed.filter(isElement).map(({ step }) => /^\[.*?\](?=[[/]|$)/.exec(step?.slice(loop.length) ?? '')?.[0]),
    );
    const words = `the loop of step ${loop} had ${size} elements, and is now empty`;
    return size < 2 ? [] : { kind: 'empty_loop', words, resources };
  });
}

/** More than half of the steps that have resources lose them all. */
function mostSteps({ context: { ownership }, lost: allLost, kept: allKept, declared }: Holdings): readonly Sign[] {
  const counts = (owned: Owned) => !ownership.givesAccess(owned);
  const kept = new Set(allKept.filter(counts).map(writtenStepOf));
  const resources = allLost.filter((owned) => counts(owned) && !kept.has(writtenStepOf(owned)));
  const emptied = [...new Set(resources.map(writtenStepOf))];
  const isLoneRename =
    resources.length === 1 && declared.some(({ resourceType }) => resourceType === resources[0]?.resourceType);
  if (emptied.length <= kept.size || isLoneRename) return [];
  const words =
    emptied.length === 1
      ? `the only step with resources (${emptied[0]}) loses them all`
      : `${emptied.length} of ${emptied.length + kept.size} steps lose all their resources (${shortList(emptied)})`;
  return [{ kind: 'most_steps', words, resources }];
}

/** The step as the playbook's file has it: a whole loop, or a whole module. */
function writtenStepOf({ step, urn }: Owned): string {
  return step === null ? urn : withoutKeys(outermostUse(step) ?? step);
}

function differsOnlyInMember(ownership: Ownership, owned: Owned, successor: Declared): boolean {
  const [before, after] = [soleAccessOf(ownership, owned), soleAccessOf(ownership, successor)];
  if (before === undefined || after === undefined) return false;
  return before.member !== after.member && before.role === after.role && before.resource === after.resource;
}

function declaredBy({ prepared, ownership }: Planning, playbook: Playbook, stack: string, runs: readonly StepRun[]) {
  const planned = new Map(runs.map((run) => [run.address, run]));
  return [...prepared.declared.values()].flatMap(({ step, spec, declaration, stack: own }): readonly Declared[] => {
    if (spec.kind !== 'ensure' || stackName(own) !== stack || !isPartOf(playbook, step)) return [];
    const run = planned.get(step.address);
    const urn = (run ?? declaration).urn ?? '';
    const entry = run?.owned ?? ownership.entryOf(urn, stack);
    const owned = entry?.stack === stack ? entry : null;
    const lastDesired = displayObject((run ?? declaration).desired);
    return [{ ...spec, address: localAddress(step), urn, lastDesired, owned }];
  });
}

const NONE: readonly Declared[] = [];

/**
 * A resource's successor is at its step's address. If its element is gone, and the loop has only new resources, they all
 * are. A resource that has only shifted there from another position of a list is none.
 */
function successorFinder(declared: readonly Declared[]): Holdings['successorsOf'] {
  const unshifted = declared.filter(({ owned, address }) => owned === null || owned.step === address);
  const atAddress = Map.groupBy(unshifted, ({ address }) => address);
  const steps = [...Map.groupBy(declared, ({ address }) => withoutKeys(address))];
  const renewed = new Map(steps.filter(([, all]) => all.every(({ owned }) => owned === null)));
  return ({ step }) => (step === null ? NONE : (atAddress.get(step) ?? renewed.get(withoutKeys(step)) ?? NONE));
}

/** The run's own graph already has live values and this plan's candidates, and only the log's say counts here. */
function usedByRemaining(context: Planning, all: readonly Owned[], lost: ReadonlySet<Owned>): ReadonlySet<string> {
  const graph = new UseGraph(context);
  graph.addCandidates(all);
  const usesOf = (owned: Owned) => [
    ...graph.usesOf(owned).flatMap(({ key, sort }) => (USES.includes(sort) ? key : [])),
    ...graph.usedBy(owned, ['dependency']),
  ];
  return new Set(all.filter((owned) => !lost.has(owned)).flatMap(usesOf));
}

const USES: readonly UseSort[] = [...STATED, 'access', 'latest'];
