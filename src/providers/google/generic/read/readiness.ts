import type { Readiness } from '../../../../core/steps/readiness.ts';
import { topField, valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Rules, StepProgress } from '../model/kind-rules.ts';
import type { Resource } from '../model/resource.ts';
import { AILING, classOf, FAILED, HALTED } from './states.ts';

const STATE_PATHS = [
  'state',
  'status',
  'status.state',
  'managed.status',
  'managed.state',
  'lifecycleState',
  'ttlConfig.state',
  'pscConnectionStatus',
  'routeStatus',
  'operationalStatus',
  'healthState',
  'hostState',
];
/** The top-level fields of those paths, and of a key's state. Most kinds have none. */
const STATE_FIELDS = [...new Set(STATE_PATHS.map(topField)), 'primary'];
/** The fields by which a step deliberately stops its resource. */
const HALTING_FIELDS = ['state', 'status', 'desiredState', 'paused', 'disabled', 'settings.activationPolicy'];
const LOGS = "Look at the resource's logs.";
/** Some kinds have free text under `status` or `state`. */
const ENUM_VALUE = /^([A-Z][A-Z\d_]{2,}|pending)$/;

/** The context of a readiness check, besides the resource's own JSON. */
interface Circumstances extends Omit<StepProgress, 'declared'> {
  /** The readiness of the execution that the step's token names, unless that has succeeded. */
  readonly execution: Readiness | undefined;
}

/** The readiness of a resource of any generic kind. Undefined if it is ready. */
export function readinessOf(
  resource: Resource,
  live: JsonObject,
  { changing, next, hasOpenRollout, execution }: Circumstances,
): Readiness | undefined {
  if (execution?.kind === 'failed' || execution?.kind === 'in_progress') return execution;
  const failure = failureIn(resource, live);
  if (failure !== null) {
    const isRepairable = repairFields(resource, live).length > 0;
    const doubt = knowsFailures(resource.rules) ? {} : ({ kind: 'ailing', mayHaveFailed: true } as const);
    return { kind: 'failed', reason: reported(failure), hint: LOGS, isRepairable, ...doubt };
  }
  const ailment = stateIn(live, AILING);
  if (ailment !== null) return { kind: 'ailing', reason: reported(ailment), hint: LOGS };
  const state = stateOf(resource, live);
  return (
    haltOf(resource, live) ??
    (state?.kind === 'in_progress' ? state : reconciliationOf(resource, live)) ??
    resource.rules.health.waiting?.(live, { declared: declaredFields(resource), changing, next, hasOpenRollout }) ??
    state ??
    execution
  );
}

/** The top-level fields that an update sends again to repair the live resource. Empty if it works, or no update helps. */
export function repairFields(resource: Resource, live: JsonObject): readonly string[] {
  const declared = resource.rules.health.repair?.fields.filter((key) => key in resource.fields) ?? [];
  return declared.length > 0 && failureIn(resource, live) !== null ? declared : [];
}

/** The failure for which a plan repairs or blocks the resource's step, as a sentence. Else null. */
export function reportedFailure(resource: Resource, live: JsonObject): string | null {
  const failure = knowsFailures(resource.rules) ? failureIn(resource, live) : null;
  return failure && reported(failure);
}

/** Only a kind's own rules fail a step. In an unknown kind, a failed state may be that of its last run. */
function knowsFailures({ changes, health }: Rules): boolean {
  return changes.knownInDepth === true || Object.keys(health).length > 0;
}

function failureIn({ rules: { health } }: Resource, live: JsonObject): string | null {
  const hasOwnMeaning = health.states?.[textAt(live, 'state')] !== undefined;
  return health.failure?.(live) ?? (hasOwnMeaning ? null : stateIn(live, FAILED)) ?? failedCondition(live);
}

function reported(failure: string): string {
  return `Google reports a failure: ${failure.replace(/\.$/, '')}.`;
}

function declaredFields({ fields, createOnly }: Resource): readonly string[] {
  return Object.keys(fields).filter((key) => !createOnly.includes(key));
}

function haltOf(resource: Resource, live: JsonObject): Readiness | undefined {
  // A key's state is that of its primary version.
  const state = stateIn(live, HALTED, [...STATE_PATHS, 'primary.state']);
  const isDeclared = () => HALTING_FIELDS.some((path) => valueAt(resource.fields, path) !== undefined);
  return state === null || isDeclared() ? undefined : { kind: 'halted', reason: `Its ${state}.` };
}

function stateOf({ rules, fields }: Resource, live: JsonObject): Readiness | undefined {
  if (!STATE_FIELDS.some((key) => key in live)) return undefined;
  for (const path of [...STATE_PATHS, 'primary.state']) {
    const state = valueAt(live, path);
    if (typeof state !== 'string' || !ENUM_VALUE.test(state) || valueAt(fields, path) === state) continue;
    const kind = rules.health.states?.[state] ?? classOf(state);
    const reason = `Its ${path} is ${state}.`;
    // Only a managed certificate has such a path.
    if (kind === 'in_progress' && path.startsWith('managed.')) return { kind: 'waiting', reason, hint: DNS_RECORDS };
    if (kind !== 'ready') return { kind, reason };
  }
  return undefined;
}

const DNS_RECORDS = "Google issues the certificate once the domains' DNS records are set.";

/** Reads the signs of ongoing reconciliation that Google's APIs share with Kubernetes. */
function reconciliationOf({ rules }: Resource, live: JsonObject): Readiness | undefined {
  const kind = rules.health.states?.['RECONCILING'] === 'waiting' ? 'waiting' : 'in_progress';
  if (live['reconciling'] === true) return { kind, reason: 'Google is still reconciling it.' };
  const open = readyConditions(live).find(
    ({ state, status }) => state === 'CONDITION_PENDING' || state === 'CONDITION_RECONCILING' || status === 'Unknown',
  );
  return open && { kind, reason: `Its Ready condition is pending${reasonOf(open)}.` };
}

function stateIn(live: JsonObject, states: RegExp, paths = STATE_PATHS): string | null {
  if (!STATE_FIELDS.some((key) => key in live)) return null;
  const textOf = (path: string) => String(valueAt(live, path));
  const path = paths.find((one) => states.test(textOf(one)));
  return path === undefined ? null : `${path} is ${textOf(path)}`;
}

function readyConditions(live: JsonObject): readonly JsonObject[] {
  return [live['terminalCondition'], ...listOf(live['conditions']), ...listOf(valueAt(live, 'status.conditions'))]
    .map(objectOf)
    .filter(({ type = 'Ready' }) => type === 'Ready');
}

function failedCondition(live: JsonObject): string | null {
  const failed = readyConditions(live).find(
    ({ state, status }) => state === 'CONDITION_FAILED' || String(status).toLowerCase() === 'false',
  );
  return failed === undefined ? null : `its Ready condition is false${reasonOf(failed)}`;
}

/** Only a condition's reason is quoted: its message may repeat a value of the resource. */
function reasonOf(condition: JsonObject): string {
  const reason = textAt(condition, 'revisionReason') || textAt(condition, 'reason');
  return reason === '' ? '' : ` (${reason})`;
}
