// The log's entries under one step's address. A step may have several: a resource that it no longer means stays owned,
// as a leftover, until it is pruned.
import type { ProviderFact } from '../../core/log/facts.ts';
import { allClaims, type Owned, stackName } from '../../core/log/fold.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import { localAddress, type Step } from '../../core/steps/step.ts';
import { onceWeakly } from '../../core/values/value.ts';
import type { Ownership } from './resource-index.ts';

/** The part of a linked step that its facts name. */
interface Recorder {
  readonly step: Step;
  readonly spec: ActionSpec;
  readonly stack: string | null;
  readonly playbook?: string;
}

const runOf = ({ lastExecutionId }: Owned) => Number(lastExecutionId);
const turnOf = ({ memory }: Owned | ProviderFact) => Number(memory?.turn) || 0;

const claimsByStep = onceWeakly(({ model }: Ownership) => Map.groupBy(allClaims(model), ({ step }) => step));
const endedByStep = onceWeakly(({ model }: Ownership) =>
  Map.groupBy([...model.tombstones.values()], ({ step }) => step),
);

/** The owned resource that the step has recorded last under its address, whatever the step declares now. */
export function lastRecordOf(item: Recorder, ownership: Ownership): Owned | undefined {
  return ownedOf(item, ownership).at(-1);
}

function ownedOf(item: Recorder, ownership: Ownership): readonly Owned[] {
  const ofAddress = claimsOfStep(ownership, item.step);
  return ofAddress.filter((one) => isRecordOf(item, one, one.resourceType)).sort((a, b) => runOf(a) - runOf(b));
}

/** The facts of the step's resources that were deleted or forgotten. */
function endedOf(item: Recorder, ownership: Ownership): readonly ProviderFact[] {
  const ofAddress = endedByStep(ownership).get(localAddress(item.step)) ?? [];
  return ofAddress.filter((one) => one.renamed_to === undefined && isRecordOf(item, one, one.resource_type));
}

/**
 * The resource that the step meant at its last apply. Undefined if it has none, or if the log can't tell that one from
 * a leftover. The newest fact alone does not: a log without turns has no fact for a step's return to a leftover.
 */
export function currentRecordOf(item: Recorder, ownership: Ownership): Owned | undefined {
  const [owned, ended] = [ownedOf(item, ownership), endedOf(item, ownership)];
  const isAfter = (one: Owned, other: Owned) =>
    turnOf(one) > turnOf(other) && (turnOf(other) > 0 || runOf(one) >= runOf(other));
  // The resource that has gone since may have been the step's, and this one its leftover.
  const outlasts = (one: Owned, fact: ProviderFact) =>
    turnOf(one) > turnOf(fact) || runOf(one) >= Number(fact.execution_id);
  return owned.find(
    (one) => owned.every((other) => other === one || isAfter(one, other)) && ended.every((fact) => outlasts(one, fact)),
  );
}

/** The `memory.turn` that makes a fact the step's current record, or undefined if it needs none. */
export function nextTurn(item: Recorder, ownership: Ownership, { urn, resource_id }: ProviderFact): number | undefined {
  const others = ownedOf(item, ownership).filter((one) => one.urn !== urn && one.resourceId !== resource_id);
  return others.length === 0 ? undefined : Math.max(...others.map(turnOf)) + 1;
}

/** Whether this step wrote the entry or fact: it has the step's address, playbook, stack and type. */
export function isRecordOf(item: Recorder, { stack, playbook, step }: Owned | ProviderFact, type: string): boolean {
  const isOfStep = step === localAddress(item.step) && (playbook ?? '') === (item.playbook ?? playbook ?? '');
  return isOfStep && stack === stackName(item.stack) && type === item.spec.resourceType;
}

/** Every stack's claims under the step's address. */
export function claimsOfStep(ownership: Ownership, step: Step): readonly Owned[] {
  return claimsByStep(ownership).get(localAddress(step)) ?? [];
}
