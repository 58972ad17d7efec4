// The limits on what an instance's update accepts.

import { valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf, omit } from '../../../../core/values/value.ts';
import type { Completion, ForeseenRefusal } from '../../generic/model/kind-rules.ts';

const ACTIVATION = 'settings.activationPolicy';
export const WITH_REPLICAS = 'includeReplicasForMajorVersionUpgrade';

const isStopped = (instance: JsonObject) => valueAt(instance, ACTIVATION) === 'NEVER';

/** In this order: a stopped instance takes no other change before its start. */
export const OWN_UPDATES = [
  [ACTIVATION],
  ['databaseVersion', WITH_REPLICAS],
  ['maintenanceVersion'],
  ['settings.edition', 'settings.tier', 'settings.dataCacheConfig'],
  ['settings.entraidConfig'],
  ['settings.timeZone'],
];

/** Google refuses other changes in the request that stops an instance. */
export function stopComesLast(fields: JsonObject): readonly string[] {
  return isStopped(fields) ? [ACTIVATION] : [];
}

export function whyStoppedIsRefused(next: JsonObject, live: JsonObject): ForeseenRefusal | null {
  if (!isStopped(live) || !isStopped(next)) return null;
  return {
    detail: 'The instance is stopped, and Google changes nothing of a stopped instance.',
    hint: `Apply this change with ${ACTIVATION}: ALWAYS, and stop the instance again in a later apply.`,
  };
}

/** An update repeats all declared settings, and Google refuses the collation even if it is the live one. */
const withoutCollation: Completion = (request) => {
  const body = objectOf(request.body);
  if (valueAt(body, 'settings.collation') === undefined) return request;
  return { ...request, body: { ...body, settings: omit(objectOf(body['settings']), ['collation']) } };
};

/** Google does not store the switch, so each upgrade needs it again. */
const withReplicas: Completion = (request, desired) => {
  const body = objectOf(request.body);
  if (!('databaseVersion' in body) || desired[WITH_REPLICAS] !== true) return request;
  return { ...request, body: { ...body, [WITH_REPLICAS]: true } };
};

export const asInstanceUpdate: Completion = (request, desired) =>
  withReplicas(withoutCollation(request, desired), desired);
