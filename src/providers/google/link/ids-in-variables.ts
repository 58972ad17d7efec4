// `TOPIC=order-events`: a variable whose whole value is the id of a resource in its own project.
import { lastId } from '../../../core/text/last-part.ts';
import { isJsonObject, type Json, lazily, listOf, textAt } from '../../../core/values/value.ts';
import { NAMED_IN_VARIABLES } from '../services/unmanaged-uses.ts';
import type { Known } from './runtime-needs.ts';

const VARIABLES = /^env$|env_?vars$|variables$|^substitutions$/i;

/** Returns a function that finds the `candidates` whose ids a resource has in its variables. */
export function variableIndex(candidates: readonly Known[]): (user: Known) => readonly Known[] {
  const keyOf = ({ resource, desired }: Known, id: string) => `${resource?.order.project?.(desired)} ${id}`;
  const index = lazily(() =>
    Map.groupBy(
      candidates.filter(({ resource }) => NAMED_IN_VARIABLES.includes(resource?.type ?? '')),
      (one) => keyOf(one, lastId(one.resourceId ?? '')),
    ),
  );
  return (user) =>
    index().size === 0 ? [] : variablesIn(user.desired).flatMap((id) => index().get(keyOf(user, id)) ?? []);
}

function variablesIn(value: Json): readonly string[] {
  if (!isJsonObject(value)) return listOf(value).flatMap(variablesIn);
  return Object.entries(value).flatMap(([key, inner]) => (VARIABLES.test(key) ? valuesOf(inner) : variablesIn(inner)));
}

/** Variables are a map, a list of `{ name, value }`, or a list of `NAME=VALUE`. */
function valuesOf(variables: Json): readonly string[] {
  if (isJsonObject(variables)) return Object.values(variables).map(String);
  return listOf(variables).map((one) =>
    isJsonObject(one) ? textAt(one, 'value') : String(one).replace(/^[^=]*=/, ''),
  );
}
