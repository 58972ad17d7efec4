import type { PresentObservation } from '../../../../core/steps/resource.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { valueAt } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

const FAILED = /(^|_)(FAILED|ERROR|DEGRADED)(_|$)/;

/** The sentence that says why the live resource does not work; null if Google reports no failure. */
export function failureIn({ rules }: Resource, live: JsonObject): string | null {
  const failure = rules.health.failure?.(live) ?? failedStatus(live) ?? failedCondition(live);
  return failure === null ? null : `Google reports a failure: ${failure.replace(/\.$/, '')}.`;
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

function failedStatus(live: JsonObject): string | null {
  const textOf = (path: string) => String(valueAt(live, path));
  const path = ['state', 'status', 'status.state', 'managed.status', 'managed.state'].find((one) =>
    FAILED.test(textOf(one)),
  );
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
