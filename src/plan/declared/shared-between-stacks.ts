// Two stacks of one plan may declare the same resource, such as an API or a grant. Each keeps its own claim, as if the
// stacks ran one after the other.

import { claimsOn, isMade, type Owned, ownedBy, stackName, withoutClaim } from '../../core/log/fold.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import type { Step } from '../../core/steps/step.ts';
import { display, isKnown, jsonEquals } from '../../core/values/value.ts';
import { asSeenBy, underEachUrn } from '../../ownership/claims.ts';
import { Ownership, type ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Resolved } from '../../ownership/identity/step-matcher.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import type { Planning } from '../context.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { prunesUndeclared, withoutSteps } from '../prepare/prepare.ts';
import { isExclusive, isShareable } from '../stack-isolation.ts';
import type { StepRun } from '../step-run.ts';
import { StackDeclarations } from './in-own-stack.ts';
import { recordedBy } from './undeclared-resources.ts';

/** The log as a run of this stack alone sees it: as the owner of each resource that it claims. */
export function seenByStack(ownership: Ownership, stack: string): Ownership {
  const isCoOwner = ({ sharing }: Owned) => sharing?.rivals.some((claim) => claim.stack === stack) === true;
  if (![...ownership.model.owned.values()].some(isCoOwner)) return ownership;
  return new Ownership(ownership.catalogues, asSeenBy(ownership.model, new Set([stack]), 'respected'));
}

/**
 * Whether two steps may both manage their resource. Those of two stacks must ask for the same values, or each apply would
 * undo the other's. If either step is exclusive, only grants and APIs are shared.
 */
export function mayShare(planning: Planning, run: StepRun, other: StepRun): boolean {
  if (run.kind !== other.kind) return false;
  if (run.item.step.selectedStack === other.item.step.selectedStack) return coincide(run, other);
  if (run.kind !== 'ensure' || isShareable(run)) return run.kind === 'ensure';
  return ![run, other].some((one) => isExclusive(planning, one)) && jsonEquals(run.declared, other.declared);
}

/**
 * Whether two steps of one stack have the same grant only through other steps' results, as the grants to two sinks do
 * if the cloud gives both one writer. The first plan could not have refused that.
 */
function coincide(run: StepRun, other: StepRun): boolean {
  const takesResult = ({ item }: StepRun) => !isKnown(item.declaration.desired);
  const isGrant = run.kind === 'ensure' && run.urn !== null && run.item.spec.isGrant === true;
  return (
    isGrant &&
    [run, other].some(takesResult) &&
    !jsonEquals(display(run.item.declaration.desired), display(other.item.declaration.desired))
  );
}

/** Keeps the sequence of these steps, except that each comes after those that it waits for. */
export function inPossibleOrder(graph: StepGraph, runs: readonly StepRun[]): readonly StepRun[] {
  const placed = new Set<StepRun>();
  const place = (run: StepRun) => {
    if (placed.has(run)) return;
    const earlier = graph.upTo([run]);
    for (const other of runs) if (other !== run && earlier.has(other.address)) place(other);
    placed.add(run);
  };
  for (const run of runs) place(run);
  return [...placed];
}

/** The claims that the selected stacks give up together, by resource. The first claim's step acts for all. */
export type LeavingClaims = ReadonlyMap<ResourceKey, readonly Owned[]>;

function sharedClaims({ ownership, prepared }: Planning): readonly Owned[] {
  const stacks = [...(prepared.playbook.selectedStacks ?? [])];
  if (stacks.length < 2) return [];
  return [...ownership.resources.values()]
    .map((entries) => entries.flatMap(claimsOn).filter(({ stack }) => stacks.includes(stack)))
    .filter((claims) => claims.some(({ stack }) => stack !== claims[0]?.stack))
    .flatMap((claims) => claims.toSorted((a, b) => stacks.indexOf(a.stack) - stacks.indexOf(b.stack)));
}

/** The claims on resources that several selected stacks claim, which their own stack no longer declares. */
export function undeclaredShares(planning: Planning, resolved?: ReadonlyMap<string, Resolved>): readonly Owned[] {
  const claims = sharedClaims(planning);
  if (claims.length === 0) return [];
  const { playbook, declared, steps, options } = planning.prepared;
  const query = { playbooks: [playbook], declared, steps, options, ...(resolved && { resolved }) };
  const declarations = new StackDeclarations(planning.ports, planning.ownership, query).given();
  return claims.filter(recordedBy([playbook], options)).filter((claim) => !declarations.has(claim));
}

/**
 * The log with the first of each resource's `leaving` claims as its owner, and without the others. A delete then ends
 * all claims. If the resource stays for another stack, `releasingAll` gives the others up too.
 */
export function leaveTogether(ownership: Ownership, claims: readonly Owned[]) {
  const leaving: LeavingClaims = Map.groupBy(claims, ({ urn }) => ownership.keyOf(urn));
  if (leaving.size === 0) return { ownership, leaving };
  const owned = new Map(ownership.model.owned);
  for (const [key, [first, ...others]] of leaving)
    for (const entry of ownership.resources.get(key) ?? []) {
      const origin = isMade(entry) ? 'created' : 'found';
      let rest: Owned | undefined = ownedBy(entry, new Set([first?.stack ?? '']));
      for (const { stack } of others)
        if (rest !== undefined && stack !== first?.stack) rest = withoutClaim(rest, { stack, origin, shared: true });
      if (rest !== undefined) owned.set(entry.urn, rest);
    }
  return { ownership: new Ownership(ownership.catalogues, { ...ownership.model, owned }), leaving };
}

/** If the step gives up its stack's claim, adds the claims that other selected stacks give up with it. */
export function releasingAll(item: PreparedStep, ownership: Ownership, leaving: LeavingClaims): PreparedStep {
  const { verdict, declaration, stack } = item;
  const others = leaving.get(ownership.keyOf(declaration.urn ?? ''))?.filter((claim) => claim.stack !== stack) ?? [];
  if (verdict?.kind !== 'shared' || others.length === 0) return item;
  const claims = [...others.flatMap((claim) => underEachUrn(ownership, claim)), ...verdict.claims];
  return { ...item, verdict: { ...verdict, claims } };
}

/** For a destroy: of the steps that share a resource, only that of the stack which is destroyed last is planned. */
export function destroyingSharesOnce(planning: Planning): Planning & { readonly leaving: LeavingClaims } {
  const { prepared, ownership: logged } = planning;
  const resources = new StepResources(logged, prepared.declared);
  const ensured = [...prepared.steps.values()].filter(({ spec, held }) => spec.kind === 'ensure' && held === null);
  const byResource = Map.groupBy(
    ensured.sort((a, b) => a.step.index - b.step.index),
    (item) => {
      const urn = resources.ownedOf(item)?.urn ?? resources.urnOf(item);
      return urn === null ? null : logged.keyOf(urn);
    },
  );
  const claims: Owned[] = [];
  const skipped = new Map<Step, Phrase>();
  for (const [key, items] of byResource) {
    const all = key === null ? [] : (logged.resources.get(key) ?? []).flatMap(claimsOn);
    const claimsOf = ({ stack }: PreparedStep) => all.filter((claim) => claim.stack === stackName(stack));
    const acting = items.find((item) => claimsOf(item).length > 0) ?? items[0];
    if (key === null || acting === undefined) continue;
    if (all.length > 1) claims.push(...items.flatMap(claimsOf));
    for (const { step } of items.filter(({ stack }) => stack !== acting.stack))
      skipped.set(step, phrase('verbatim', `${acting.step.address} has the same resource`));
  }
  const undeclared = prunesUndeclared(prepared) ? undeclaredShares(planning) : [];
  return {
    ...planning,
    ...leaveTogether(logged, [...claims, ...undeclared]),
    prepared: withoutSteps(prepared, skipped),
  };
}
