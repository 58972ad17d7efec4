// An update or delete whose response was lost is planned again if a read does not show it. For some writes, that proves
// nothing.

import { driftFrom, withCleared } from '../../../core/changes/diff.ts';
import { advice, infra } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Declaration, PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject, type JsonObject, objectOf } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import type { LostRequest, OperationFinding, TracedOperation } from '../../write-records.ts';
import { findKind, kindOf } from '../actions.ts';
import { isIssued } from '../children/child.ts';
import { findLostOperation, findRunning } from '../children/lost-operation.ts';
import { ENTRIES_TO_REMOVE } from '../children/observe.ts';
import type { KindDefinition } from '../kind-types.ts';
import { spelledAsDeclared } from '../read/compare.ts';
import { completionWords, setAfterCreate } from '../yc/commands.ts';
import { readWhole, type Yc } from '../yc/reads.ts';

/** Null if the lists of operations are inconclusive. */
export async function traceLostWrite(yc: Yc, request: LostRequest): Promise<TracedOperation | null> {
  const definition = kindOfLost(request);
  return definition && (await findLostOperation(yc, definition, request));
}

/** Keeps an untraced write's intent open, until a read shows its effect or the user abandons it. */
export function whyUndecided(lost: LostRequest, seen: PresentObservation, declaration: Declaration): Diagnostic | null {
  const definition = kindOfLost(lost);
  if (definition === null || !needsOperation(definition, lost)) return null;
  const isUndecided = lost.change === 'delete' ? isUnsafeToDelete(seen, lost) : !showsUpdate(seen, lost, declaration);
  return isUndecided ? undecided(lost) : null;
}

/** Null if the kind is unknown, or has no further command that could have been lost. */
function kindOfLost(request: LostRequest): KindDefinition | null {
  const definition = findKind(request.fact.resource_type);
  return definition === null || (request.isFollowUp && !hasFollowUps(definition, request)) ? null : definition;
}

/** A slow child has one command, and a delete ends with its only slow one. `withCompletion` handles a create. */
function hasFollowUps({ child }: KindDefinition, { change }: LostRequest): boolean {
  return child === undefined && change === 'update';
}

/** The nonce proves a create, but says nothing of its next command, such as a container's first deployment. */
export async function withCompletion(yc: Yc, target: Target, finding: OperationFinding): Promise<OperationFinding> {
  const { declaration, interrupted } = target;
  const { fact, operationState } = interrupted ?? {};
  if (finding.kind !== 'found' || operationState === 'running' || fact === undefined) return finding;
  const [definition, desired] = [kindOf(fact.resource_type), objectOf(fact.desired)];
  const later = setAfterCreate(definition, desired);
  if (later.length === 0) return finding;
  const mayRun = operationState === 'succeeded' && (await findRunning(yc, definition, finding.id))?.state !== 'failed';
  const fields = spelledAsDeclared(await readWhole(yc, definition, finding.id), desired);
  const isCompleteWith = (live: JsonObject) => completionWords(declaration, desired, finding.id, live).length === 0;
  if (isCompleteWith(fields)) return finding;
  if (mayRun) return { kind: 'unreadable', why: undecided({ change: 'create', fact }) };
  const isUnapplied = (key: string) => !(key in fields) || !isCompleteWith({ ...desired, [key]: fields[key] ?? null });
  return { ...finding, unappliedFields: later.filter(isUnapplied) };
}

/** Whether a write that left no trace may block its step, until the user abandons it. */
export function mayBlock(definition: KindDefinition, change: LostRequest['change']): boolean {
  return change === 'create' || needsOperation(definition, { change });
}

/** Whether the write may have arrived although a read shows the resource as it was. A create has its nonce. */
function needsOperation(definition: KindDefinition, { change }: Pick<LostRequest, 'change'>): boolean {
  const { child } = definition;
  const { isSlow } = definition.requests;
  // A slow update may still be running, or have set a password. An update of a version or key creates a new item, which
  // may still appear.
  if (change === 'update') return isSlow === true || isIssued(definition);
  // Without an id from the server, a child that was recreated out of band looks like the old one.
  return change === 'delete' && child !== undefined && (!isIssued(definition) || child.removalOf !== undefined);
}

/** The version that takes an entry out may still appear. Once a read shows it, the rest of that delete can go on. */
function isUnsafeToDelete({ resource }: PresentObservation, { fact }: LostRequest): boolean {
  return kindOf(fact.resource_type).child?.removalOf === undefined || ENTRIES_TO_REMOVE in objectOf(resource);
}

/** The derived fields follow from later commands, so they don't say whether the first one has arrived. */
function showsUpdate(seen: PresentObservation, { fact }: LostRequest, declaration: Declaration): boolean {
  const derived = kindOf(fact.resource_type).child?.derived ?? [];
  const intended = displayObject(withCleared(objectOf(fact.desired), seen.change));
  return Object.keys(driftFrom(intended, seen, declaration.fields)).every((key) => derived.includes(key));
}

function undecided({ change, fact: { urn, resource_type } }: Pick<LostRequest, 'change' | 'fact'>): Diagnostic {
  const { noun, child } = kindOf(resource_type);
  const abandon = infra('recover', '--abandon', urn);
  if (change === 'delete' && child?.removalOf === undefined) {
    const detail = `The ${noun} exists. Nothing shows whether its delete never arrived, or somebody has made it again.`;
    const hint = advice`Run \`${abandon}\`, and the next plan deletes it. To keep it, then run \`${infra('forget', urn)}\`.`;
    return diagnostic('OUTCOME_UNKNOWN', detail, { urn, hint });
  }
  const write = change === 'create' ? `the command that completes the new ${noun}` : `the ${change} of the ${noun}`;
  const detail = `No read shows ${write}, and no list of operations shows how it ended.`;
  const hint = advice`It may still be running. To have the next apply send it again, run \`${abandon}\`.`;
  return diagnostic('OUTCOME_UNKNOWN', detail, { urn, hint });
}
