import type { Origin, ProviderFact } from '../core/facts.ts';
import { type Owned, originOf } from '../core/fold.ts';
import type { RecordKind } from '../core/plan.ts';
import { displayObject, type Json, type JsonObject } from '../core/value.ts';
import {
  type FactInput,
  factOf,
  ownedElsewhere,
  ownFact,
  recordOf,
  renamedFrom,
  withoutForeignLabels,
  withRename,
} from '../ownership/facts.ts';
import { namesakeOf } from '../ownership/identity.ts';
import type { WriteResult } from '../providers/lifecycle-provider.ts';
import type { StepRun } from './step-run.ts';

// Which facts a step leads to. apply/journal.ts adds the run's id and digest, and writes them.

export function stepFact(run: StepRun, outcome: ProviderFact['outcome'], more: Partial<FactInput> = {}): ProviderFact {
  return factOf(run.item, {
    verb: run.kind === 'delete' ? 'delete' : 'ensure',
    outcome,
    urn: run.urn ?? '',
    desired: displayObject(run.desired),
    resourceId: run.live?.id ?? null,
    origin: null,
    executionId: 0,
    digest: null,
    ...more,
  });
}

/** The fact that a write will lead to if it succeeds. Its intent carries it, so that a later run can record it. */
export function intendedFact(run: StepRun, resourceId = run.live?.id ?? null): ProviderFact {
  if (run.change === 'delete') return stepFact(run, 'deleted', { resourceId });
  return stepFact(run, 'changed', { resourceId, origin: originAfterWrite(run) });
}

function originAfterWrite(run: StepRun): Origin | null {
  if (run.change === 'create' || run.change === 'undelete') return 'created';
  const ours = ownEntry(run);
  if (ours !== null) return originOf(ours);
  // A step that names an id chose this resource on purpose.
  return run.item.step.resourceId === null ? 'found' : 'adopted';
}

/** The entry by which the step's stack owns this very resource, and not a former one of its name. */
function ownEntry({ owned, stack, observation }: StepRun): Owned | null {
  return owned?.stack === stack && namesakeOf(owned, observation) === null ? owned : null;
}

export function factsOfWrite(run: StepRun, result: WriteResult): readonly ProviderFact[] {
  const renamed = (fact: ProviderFact) => withRename(run.ownership, run.item, fact);
  if (result.kind === 'stale') return [];
  // If only some of a step's requests succeeded, the next run needs their effect to find the resource.
  if (result.kind !== 'done' && result.kind !== 'noop')
    return result.reached === undefined ? [] : renamed({ ...intendedFact(run), desired: result.reached });
  const fact = intendedFact(run, result.id ?? undefined);
  if (result.kind === 'done') return renamed(fact);
  if (fact.verb === 'delete') return renamed({ ...fact, outcome: 'absent' });
  return renamed({ ...fact, outcome: 'noop', ...(fact.origin === 'created' ? { origin: 'found' } : {}) });
}

/** What the log learns without a cloud write: ownership, protection, a tombstone, a new URN, or an adoption. */
export function factsWithoutWrite(run: StepRun): readonly ProviderFact[] {
  const { item, ownership } = run;
  if (run.urn === null || run.held !== null || item.held !== null) return [];
  if (run.change === 'adopt') return adoption(run);
  if (run.change !== 'none') return [];
  if (run.kind === 'delete') return tombstone(run);
  if (item.reconcile === 'adopt') return newProtection(run);
  const fact = stepFact(run, 'noop', { origin: ownEntry(run) === null ? 'found' : null });
  return recordOf(ownership, item, fact) === null ? [] : withRename(ownership, item, fact);
}

export function recordKind({ facts, change, ownership, item }: StepRun): RecordKind | null {
  const own = ownFact(facts);
  if (own === null) return null;
  if (own.verb === 'delete') return 'tombstone';
  if (own.renamed_from !== undefined) return 'rename';
  return change === 'adopt' ? 'own' : recordOf(ownership, item, own);
}

/** What an adoption records as desired: the identity, and the live values of the fields that the step manages. */
export function adoptedDesired({ item, desired, live }: StepRun): JsonObject {
  const actual = live?.actual ?? {};
  const fields = Object.keys(desired).filter(
    (field) => item.declaration.fields[field] === 'identity' || Object.hasOwn(actual, field),
  );
  return Object.fromEntries(fields.map((field) => [field, actual[field] ?? (desired[field] as Json)]));
}

/** Under `--take-over`, the other stack gives the resource up first. */
function adoption(run: StepRun): readonly ProviderFact[] {
  const adopted = stepFact(run, 'adopted', {
    verb: 'adopt',
    desired: withoutForeignLabels(run.item, adoptedDesired(run)),
    origin: 'adopted',
  });
  const givenUp = ownedElsewhere(run.ownership, run.item, adopted).map(
    ({ urn, stack, resourceId, lastDesired }): ProviderFact => {
      const desired = urn === adopted.urn ? displayObject(run.desired) : lastDesired;
      const { protect: _protect, ...fact } = stepFact(run, 'absent', { verb: 'delete', urn, resourceId, desired });
      return { ...fact, stack, forgotten: true };
    },
  );
  return [...givenUp, ...withRename(run.ownership, run.item, adopted)];
}

/** The tombstone keeps the recorded id, because other facts may refer to the resource by it. */
function tombstone(run: StepRun): readonly ProviderFact[] {
  const { owned, live, ownership, item } = run;
  const liveId = namesakeOf(owned, live) === null ? live?.id : null;
  const fact = stepFact(run, 'absent', { resourceId: liveId ?? owned?.resourceId ?? null });
  return owned !== undefined || renamedFrom(ownership, item, fact).length > 0 ? withRename(ownership, item, fact) : [];
}

/** A resource that is adopted already gets a fact only if the step's `protect` is new. */
function newProtection(run: StepRun): readonly ProviderFact[] {
  const { owned, ownership } = run;
  const { protect } = run.item.step;
  if (owned === undefined || protect === null || ownership.model.protection.get(owned.urn) === protect) return [];
  const { lastDesired: desired, resourceId } = owned;
  return [stepFact(run, 'adopted', { verb: 'adopt', desired, resourceId, origin: originOf(owned) })];
}
