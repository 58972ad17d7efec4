import { pairName } from '../secrets/env-and-header-values.ts';
import { type Json, jsonEquals, listOf } from '../values/value.ts';

/**
 * The element `list[at]` as another `version` of that list has it: the equal one, or else the one of its name. Changed
 * elements without a name are paired in order, if both lists have equally many.
 */
export function sameElementIn(version: Json | undefined, list: readonly Json[], at: number): Json | undefined {
  const [element = null, others] = [list[at], listOf(version)];
  if (others.some((other) => jsonEquals(other, element))) return element;
  const name = pairName(element);
  const changed = (own: readonly Json[], other: readonly Json[]) =>
    own.filter((one) => pairName(one) === name && !other.some((same) => jsonEquals(same, one)));
  const [ours, theirs] = [changed(list, others), changed(others, list)];
  return ours.length === theirs.length ? theirs[ours.indexOf(element)] : undefined;
}
