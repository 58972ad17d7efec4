import { throwErrors } from '../../core/diagnostics.ts';
import { type Edges, reversed } from '../../core/graph.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import type { ActionSpec, Declaration } from '../../core/steps/action-spec.ts';
import { namesNobody } from '../../core/steps/authoritative-grants.ts';
import type { Hold, Skip } from '../../core/steps/hold-reasons.ts';
import type { Phrase } from '../../core/steps/reason-phrases.ts';
import type { Step } from '../../core/steps/step.ts';
import { displayObject, isJsonObject, isKnown, mapMembers } from '../../core/values/value.ts';
import { isRenamable } from '../../ownership/identity/resource-index.ts';
import type { DeletionPlan } from '../../plan/deletion/deletion-planner.ts';
import { orderOf } from '../../plan/graph/edges.ts';
import {
  type IntendedVerdict,
  type Linked,
  linkSteps,
  nodeOf,
  type PreparedStep,
} from '../../plan/prepare/link-steps.ts';
import type { Prepared } from '../../plan/prepare/prepare.ts';
import { firmDependencies } from '../../plan/prepare/soft-dependencies.ts';

/** An ensure step or a pruned resource's step, and its resource in the log. */
export interface Teardown {
  readonly item: PreparedStep;
  readonly urn: string | null;
  readonly owned: Owned | null;
  /** The fact that ended an earlier ownership. */
  readonly tombstone: ProviderFact | null;
  readonly whyUndeletable?: Phrase | undefined;
  /** See `Undeclared.unlisted`. Its step is made as for a prune, though the playbook still declares it. */
  readonly isUnlisted?: boolean;
  readonly held?: Hold;
  readonly verdict: IntendedVerdict | null;
}

/** Keyed by step address. */
export type Teardowns = ReadonlyMap<string, Teardown>;

export function ownedOnes(all: Teardowns) {
  return [...all.values()].filter((one): one is Teardown & { readonly owned: Owned } => one.owned !== null);
}

/** Mirrors ensure steps as delete steps under the same addresses, dependants first. */
export function asDeleteSteps(base: Prepared, all: Teardowns, order: DeletionPlan['order']): Prepared {
  const dependantsBy = (dependencies: (item: PreparedStep) => readonly string[]) =>
    reversed(new Map([...base.steps].map(([address, item]) => [address, dependencies(item)])));
  const firmDependants = dependantsBy(firmDependencies);
  const allDependants = dependantsBy((item) => dependenciesThroughReads(item, base));
  const mirrored = [...all.values()].map((one) => ({
    ...one,
    step: deleteStep(one, waitsFor(one, all, firmDependants)),
  }));
  const { items, diagnostics } = linkOwned(base, mirrored);
  const addresses = new Set(all.keys());
  const firm = mirrored.map((one): PreparedStep => {
    const { item, step, urn, held = null, verdict } = one;
    const linked = items.get(step.address)?.declaration;
    const deletion = linked ?? unownedDeclaration(item, step);
    const softDependsOn = [...waitsFor(one, all, allDependants), ...(linked?.softDependsOn ?? [])];
    const declaration = { ...deletion, urn: urn ?? deletion.urn, softDependsOn };
    const node = { ...nodeOf(step, linked, addresses), soft: [] };
    // The fact already identifies the resource, so its step waits for no read.
    const { awaitedReads: _, ...named } = item;
    const { catalogue } = items.get(step.address) ?? item;
    return { ...named, ...node, catalogue, spec: declaration.action, declaration, reconcile: null, held, verdict };
  });
  const deletes = order(firm);
  const left = [...base.steps.values()].filter(({ step }) => !all.has(step.address));
  return {
    ...base,
    steps: new Map(deletes.map((item) => [item.step.address, item])),
    order: orderOf(deletes),
    skipped: [...base.skipped, ...left.map((item) => ({ step: item.step, why: skipReason(item) }))],
    diagnostics: [...base.diagnostics, ...diagnostics],
  };
}

/** The step's dependencies, with those of the read steps among them. A read has no delete step to carry its order. */
function dependenciesThroughReads({ dependsOn }: PreparedStep, { steps }: Prepared): readonly string[] {
  const all = new Set(dependsOn);
  for (const address of all) {
    const other = steps.get(address);
    if (other?.spec.kind === 'read') for (const next of other.dependsOn) all.add(next);
  }
  return [...all];
}

/**
 * Links the delete steps of the owned resources. One that goes with its container is linked alone, or the provider
 * would order it first.
 */
function linkOwned(base: Prepared, mirrored: readonly (Teardown & { readonly step: Step })[]): Linked {
  // A pruned resource that needs no request keeps the declaration that it has.
  const owned = mirrored.filter((one) => one.owned !== null && (!one.item.isPruned || one.verdict === null));
  const together = owned.flatMap(({ step, verdict }) => (verdict?.kind === 'within' ? [] : [step]));
  const alone = owned.flatMap(({ step, verdict }) => (verdict?.kind === 'within' ? [[step]] : []));
  const linked = [together, ...alone].map((steps) => linkSteps(base, steps));
  // Format warnings were reported for the ensure steps already.
  const diagnostics = linked.flatMap((one) => one.diagnostics).filter(({ code }) => code !== 'FORMAT_WARNING');
  throwErrors(diagnostics);
  return { items: new Map(linked.flatMap(({ items }) => [...items])), diagnostics };
}

/** The steps that a delete waits for: its dependants, and those of the contents that it takes along. */
function waitsFor({ item, verdict }: Teardown, all: Teardowns, dependants: Edges): readonly string[] {
  if (verdict?.kind === 'within') return [verdict.container];
  const first = new Set<string>();
  const together = new Set([item.step.address]);
  for (const address of together)
    for (const dependant of (dependants.get(address) ?? []).filter((other) => all.has(other)))
      (all.get(dependant)?.verdict?.kind === 'within' ? together : first).add(dependant);
  return [...first];
}

function deleteStep(one: Teardown, dependsOn: readonly string[]): Step {
  const { step } = one.item;
  const removal = removalOf(one);
  const { action, input } = removal ?? step;
  const deleting = {
    ...step,
    action,
    input,
    dependsOn,
    reconcile: null,
    dryRun: null,
    confirm: null,
    knownDesired: null,
  };
  if (removal === null || step.modifiers === undefined) return deleting;
  // No step of a destroy gives a result, so the log supplies the options that refer to one.
  const modifiers = mapMembers(step.modifiers, (value, key) =>
    isKnown(value) ? value : (removal.tool?.[key] ?? null),
  );
  return { ...deleting, modifiers };
}

/**
 * The delete action and input for the resource, from its recorded values. Where the log's name is only an alias of the
 * playbook's, the playbook's is used.
 */
function removalOf({ item: { catalogue, spec, declaration }, urn, owned, tombstone }: Teardown) {
  if (urn === null) return null;
  const declared = displayObject(declaration.desired);
  const recorded = hideLike(owned?.lastDesired ?? tombstone?.desired ?? declared, [declared]);
  if (owned === null || owned.urn === urn || isRenamable(declaration) || !isJsonObject(recorded))
    return catalogue.removalOf(spec.resourceType, owned?.urn ?? urn, recorded);
  const identity = Object.entries(declaration.desired).filter(
    ([field, value]) => declaration.fields[field] === 'identity' && isKnown(value),
  );
  return catalogue.removalOf(spec.resourceType, urn, { ...recorded, ...displayObject(Object.fromEntries(identity)) });
}

/** The declaration of a delete step whose resource the stack does not own. It is only read, so it stays as declared. */
function unownedDeclaration({ catalogue, declaration, spec }: PreparedStep, step: Step): Declaration {
  const removal = catalogue.findAction(step.action, null);
  const action: ActionSpec = removal?.kind === 'delete' ? removal : { ...spec, kind: 'delete', converge: 'destroy' };
  return { ...declaration, action, dependsOn: [] };
}

function skipReason({ spec, held, declaration }: PreparedStep): Skip {
  if (spec.kind !== 'ensure') return { reason: 'not_destroyable', namesNobody: namesNobody(declaration) };
  return held === null ? { reason: 'with_container' } : { reason: 'held', hold: held };
}
