import { sentence } from '../../../core/command-hints.ts';
import { blockedBy, diagnostic } from '../../../core/diagnostics.ts';
import type { Observation, PresentObservation } from '../../../core/steps/action-spec.ts';
import type { PollSpec } from '../../../core/steps/step.ts';
import { display, type JsonObject, textAt } from '../../../core/values/value.ts';
import { changeOfFields, type Declared } from '../../kit/build-change.ts';
import { about } from '../../kit/linking.ts';
import type { Target } from '../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import { bareProject } from '../names.ts';
import { type FailedRead, isApiOff, isProject, type Reads } from './cached-reads.ts';
import { creationTimeIn } from './creation-time.ts';

const DAY_MS = 86_400_000;

export const ABSENT: Observation = { kind: 'absent' };

/** A live resource. Unless `seen` has a `change`, the rules in the step's `fields` compare the two. */
export function found(
  step: Declared,
  resource: JsonObject,
  seen: Partial<PresentObservation> & Pick<PresentObservation, 'actual'>,
): PresentObservation {
  return {
    kind: 'present',
    id: null,
    etag: null,
    state: null,
    createdAt: creationTimeIn(resource),
    resource,
    warnings: [],
    ...seen,
    change: seen.change ?? changeOfFields(step, seen.actual),
  };
}

export function unreadable({ why }: Pick<FailedRead, 'why'>, target: Target): Observation {
  return { kind: 'unreadable', why: about(target.declaration, why) };
}

/** A project has no resources of an API that this plan has yet to enable, and none once it is being deleted. */
export async function afterFailedRead(
  answer: FailedRead,
  target: Target,
  reads: Reads,
  project: string,
): Promise<Observation> {
  const isEmpty = (await awaitsApi(answer, target, reads)) || (await reads.isBeingDeleted(project));
  return isEmpty ? ABSENT : unreadable(answer, target);
}

/**
 * Whether the read was refused for an API that this plan has yet to enable. In a quota project, only a step that
 * enables it there counts. Then the resource may exist after all, and `apply` reads it before it writes.
 */
export async function awaitsApi(answer: FailedRead, { pending, peers = [] }: Target, reads: Reads): Promise<boolean> {
  if (answer.why.code !== 'API_DISABLED' || pending.size === 0) return false;
  if (isApiOff(answer)) return true;
  const { service, consumer = '' } = answer.refusal?.metadata ?? {};
  const named = bareProject(consumer);
  for (const { address, desired } of peers) {
    if (!pending.has(address) || service === undefined || desired['service'] !== service) continue;
    const id = textAt(desired, 'project_id');
    if (id === named) return true;
    const project = /^\d+$/.test(named) ? await reads.project(id) : null;
    if (project !== null && (project.kind === 'failed' || isProject(project.value, named))) return true;
  }
  return false;
}

/** A 403 or 404 about the resource may mean that the resource does not exist. Any other failure leaves it unreadable. */
export function invisible(answer: FailedRead, target: Target, name: string): Observation {
  return answer.status === 403 || answer.status === 404 ? notVisible(answer, target, name) : unreadable(answer, target);
}

export function notVisible(answer: FailedRead, target: Target, name: string): Observation {
  const { detail, hint } = answer.why;
  const why = diagnostic('NOT_VISIBLE', sentence`${name}: ${detail}`, { severity: 'warning', hint });
  return { kind: 'not_visible', why: about(target.declaration, why) };
}

/** Whether this plan has yet to create the resource's container. */
export function isInsidePending(target: Target): boolean {
  return target.declaration.needs.some((address) => target.pending.has(address));
}

export function knownPlace(target: Target, key: string): string | null {
  const value = target.desired[key];
  return typeof value === 'string' ? value : null;
}

export function placeUnknown(target: Target, key: string): Observation {
  const shown = JSON.stringify(display(target.desired[key] ?? null));
  return unreadable({ why: blockedBy('unknown_value', `The parent or resource is not known yet: ${shown}.`) }, target);
}

/** Some responses leave the state of an active resource out. */
export function stateOf(resource: JsonObject): string {
  return textAt(resource, 'state') || 'ACTIVE';
}

export function isActive(resource: JsonObject): boolean {
  return stateOf(resource) === 'ACTIVE';
}

/** A deleted folder or project can be restored for this long. */
export const CONTAINER_RETENTION = { days: 30, undelete: true };

/** When Google purges a deleted folder or project. */
export function purgeTimeOf(resource: JsonObject): string | null {
  const purged = Date.parse(textAt(resource, 'deleteTime')) + CONTAINER_RETENTION.days * DAY_MS;
  return Number.isNaN(purged) ? null : new Date(purged).toISOString();
}

/** The observation of a live folder or project. */
export function foundContainer(step: Declared, resource: JsonObject, actual: JsonObject): PresentObservation {
  const state = stateOf(resource);
  return found(step, resource, {
    id: textAt(resource, 'name'),
    actual,
    etag: textAt(resource, 'etag') || null,
    state,
    softDeleted: state === 'DELETE_REQUESTED' ? { purgeTime: purgeTimeOf(resource) } : undefined,
  });
}

/**
 * The result if Google refused a repeated create and no read shows the resource: the first attempt is still running.
 */
export function stillCreating({ declaration, pendingOperation }: WriteOperation, what: string): WriteResult {
  const why = diagnostic(
    'OPERATION_PENDING',
    `An earlier attempt to create ${what} is under way, and not visible yet.`,
  );
  return { kind: 'pending', operation: pendingOperation ?? '', why: about(declaration, why) };
}

/** The delays before each read for a resource that an earlier attempt may have created. */
export const CLASH_LOOKS_MS: readonly number[] = [0, 1_000, 3_000, 8_000];

/** The delays before each read of a resource whose reads lag behind its writes. */
export const LOOKS_MS: readonly number[] = [0, 1_000, 3_000, 8_000, 21_000];

/** The waits that fit into the step's `poll` limits. */
export function looksWithin(delays: readonly number[], { maxAttempts, maxWaitSecs }: PollSpec): readonly number[] {
  let waited = 0;
  return delays.slice(0, maxAttempts).filter((delay) => {
    waited += delay;
    return waited <= maxWaitSecs * 1000;
  });
}
