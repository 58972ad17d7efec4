// An update that empties a field with one request and fills it with another, such as the swap of a public address.

import type { Danger } from '../../core/changes/dangers.ts';
import { displayObject, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';
import type { PlannedStep } from '../step-run.ts';

/** The fields that an update of the step may empty on its way. */
export function emptiedFields({ item: { catalogue, spec } }: PlannedStep): readonly string[] {
  return catalogue.traitsOf(spec.resourceType).emptiedOnTheWay ?? [];
}

/** Leaves out the public access that the step only gives back, because its interrupted swap has taken it away. */
export function withoutRestoredAccess(run: PlannedStep, dangers: readonly Danger[]): readonly Danger[] {
  if (!finishesSwap(run)) return dangers;
  const fields = emptiedFields(run);
  return dangers.filter((one) => !(one.kind === 'public-access' && 'path' in one && fields.includes(one.path ?? '')));
}

/** Whether an open intent was to put the step's values in the place of others: the last applied, or somebody's. */
function finishesSwap(run: PlannedStep): boolean {
  const intent = run.settlement?.open.intent;
  if (run.change !== 'update' || intent?.operation !== 'update') return false;
  const fields = emptiedFields(run);
  const [applied, intended] = [objectOf(run.recorded), objectOf(intent.provider_fact.desired)];
  const isIntended = (values: JsonObject) => fields.every((field) => jsonEquals(values[field], intended[field]));
  const replacesApplied = fields.some((field) => applied[field]) && !isIntended(applied);
  const replacesDrift = fields.some((field) => intent.repairs?.includes(field));
  return isIntended(displayObject(run.desired)) && (replacesApplied || replacesDrift);
}
