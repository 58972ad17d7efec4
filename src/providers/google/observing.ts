import { diagnostic } from '../../core/diagnostics.ts';
import type { Observation, PresentObservation } from '../../core/resource.ts';
import type { PollSpec } from '../../core/step.ts';
import { display, isKnown, type Json, type JsonObject, textAt } from '../../core/value.ts';
import { about } from '../kit/linking.ts';
import type { Target } from '../lifecycle-provider.ts';
import type { Answer, Reads } from './reads.ts';

const DAY_MS = 86_400_000;

export const ABSENT: Observation = { kind: 'absent' };

export function found(
  resource: JsonObject,
  seen: Partial<PresentObservation> & Pick<PresentObservation, 'actual'>,
): PresentObservation {
  return {
    kind: 'present',
    id: null,
    etag: null,
    state: null,
    purgeTime: null,
    resource: resource as Json,
    warnings: [],
    blockers: [],
    ...seen,
  };
}

export function unreadable(answer: Extract<Answer<unknown>, { kind: 'failed' }>, target: Target): Observation {
  return { kind: 'unreadable', why: about(target.declaration, answer.why) };
}

/** A 403 or 404 may mean that the resource does not exist. Any other failure leaves it unreadable. */
export function invisible(
  answer: Extract<Answer<unknown>, { kind: 'failed' }>,
  target: Target,
  name: string,
): Observation {
  if (answer.status !== 403 && answer.status !== 404) return unreadable(answer, target);
  const { detail, hint } = answer.why;
  const why = diagnostic('NOT_VISIBLE', `${name}: ${detail}`, { severity: 'warning', hint });
  return { kind: 'not_visible', why: about(target.declaration, why) };
}

/** Whether this plan has yet to create the resource's container. */
export function isInsidePending(target: Target): boolean {
  return target.declaration.needs.some((address) => target.pending.has(address));
}

/** Whether a project is pending deletion. Google still lists its contents for a while. */
export async function isGoing(projectId: string, reads: Reads): Promise<boolean> {
  return (await reads.projectState(projectId)) === 'DELETE_REQUESTED';
}

export function knownPlace(target: Target, key: string): string | null {
  const value = target.desired[key];
  return typeof value === 'string' && isKnown(value) ? value : null;
}

export function placeUnknown(target: Target, key: string): Observation {
  const shown = JSON.stringify(display(target.desired[key] ?? null));
  const why = diagnostic('BLOCKED', `The parent or resource is not known yet: ${shown}.`);
  return { kind: 'unreadable', why: about(target.declaration, why) };
}

/** Some answers leave the state of an active resource out. */
export function stateOf(resource: JsonObject): string {
  return textAt(resource, 'state') || 'ACTIVE';
}

export function isActive(resource: JsonObject): boolean {
  return stateOf(resource) === 'ACTIVE';
}

/** When a deleted resource is purged, as ISO time. */
export function purgeTimeOf(resource: JsonObject, retentionDays: number): string | null {
  const deleted = Date.parse(textAt(resource, 'deleteTime'));
  return isActive(resource) || Number.isNaN(deleted) ? null : new Date(deleted + retentionDays * DAY_MS).toISOString();
}

export function etagOf(resource: JsonObject): string | null {
  return textAt(resource, 'etag') || null;
}

/** Waits before each read of a resource whose reads lag behind its writes. */
export const LOOKS_MS: readonly number[] = [0, 1_000, 3_000, 8_000, 21_000];

/** The waits that fit into the step's `poll` limits. */
export function looksWithin(delays: readonly number[], { maxAttempts, maxWaitSecs }: PollSpec): readonly number[] {
  let waited = 0;
  return delays.slice(0, maxAttempts).filter((delay) => {
    waited += delay;
    return waited <= maxWaitSecs * 1000;
  });
}
