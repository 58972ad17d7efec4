import { valueAt } from '../../../../core/paths.ts';
import type { PresentObservation } from '../../../../core/steps/resource.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Resource } from '../model/resource.ts';

const STATE_PATHS = ['state', 'status', 'status.state', 'managed.status', 'managed.state'];
/** The top-level fields of those paths, and of a key's state. Most kinds have none. */
const STATE_FIELDS = ['state', 'status', 'managed', 'primary'];
const FAILED = /(^|_)(FAILED|ERROR|DEGRADED)(_|$)/;
/** It does not work, but that may pass, or the remedy may be another step. So no plan is blocked. */
const AILING = /(^|_)(FAILURE|INVALID|UNHEALTHY|UNAVAILABLE|UNUSABLE|BROKEN|CRASHED|EXPIRED|REVOKED|REJECTED)(_|$)/;
const HALTED = /^(STATE_)?(STOPPED|TERMINATED|SUSPENDED|PAUSED|DISABLED|DESTROYED|DESTROY_SCHEDULED)$/;
/** The fields by which a step stops its resource itself. */
const HALTING_FIELDS = ['state', 'status', 'desiredState', 'paused', 'disabled', 'settings.activationPolicy'];

/** The sentence that says why the live resource does not work; null if Google reports no failure. */
export function failureIn({ rules }: Resource, live: JsonObject): string | null {
  const failure = rules.health.failure?.(live) ?? stateIn(live, FAILED) ?? failedCondition(live);
  return failure === null ? null : reported(failure);
}

/** Like `failureIn`, and also for the states that block no plan. */
export function ailmentIn(resource: Resource, live: JsonObject): string | null {
  const ailment = stateIn(live, AILING);
  return failureIn(resource, live) ?? (ailment === null ? null : reported(ailment));
}

function reported(failure: string): string {
  return `Google reports a failure: ${failure.replace(/\.$/, '')}.`;
}

export function haltOf(resource: Resource, live: JsonObject): Pick<PresentObservation, 'halted'> {
  // A key's state is that of its primary version.
  const state = stateIn(live, HALTED, [...STATE_PATHS, 'primary.state']);
  const isDeclared = HALTING_FIELDS.some((path) => valueAt(resource.fields, path) !== undefined);
  return state === null || isDeclared || failureIn(resource, live) !== null ? {} : { halted: `Its ${state}.` };
}

/** The top-level fields that an update sends again to repair the live resource. Empty if it works, or no update helps. */
export function repairFields(resource: Resource, live: JsonObject): readonly string[] {
  const declared = resource.rules.health.repair?.fields.filter((key) => key in resource.fields) ?? [];
  return declared.length > 0 && failureIn(resource, live) !== null ? declared : [];
}

export function failureOf(resource: Resource, live: JsonObject): Pick<PresentObservation, 'failure'> {
  const reason = failureIn(resource, live);
  return reason === null ? {} : { failure: { reason, isRepairable: repairFields(resource, live).length > 0 } };
}

function stateIn(live: JsonObject, states: RegExp, paths = STATE_PATHS): string | null {
  if (!STATE_FIELDS.some((key) => key in live)) return null;
  const textOf = (path: string) => String(valueAt(live, path));
  const path = paths.find((one) => states.test(textOf(one)));
  return path === undefined ? null : `${path} is ${textOf(path)}`;
}

/** Only a condition's reason is quoted: its message may repeat a value of the resource. */
function failedCondition(live: JsonObject): string | null {
  const conditions = [
    live['terminalCondition'],
    ...listOf(live['conditions']),
    ...listOf(valueAt(live, 'status.conditions')),
  ];
  const failed = conditions
    .map(objectOf)
    .filter(({ type = 'Ready' }) => type === 'Ready')
    .find(({ state, status }) => state === 'CONDITION_FAILED' || String(status).toLowerCase() === 'false');
  if (failed === undefined) return null;
  const reason = textAt(failed, 'revisionReason') || textAt(failed, 'reason');
  return `its Ready condition is false${reason === '' ? '' : ` (${reason})`}`;
}
