// Digests the template expressions that wait for another step's result. The placeholder that a plan shows for an
// expression has only the start of its hash, so the digest separately covers everything that decides the expression's
// value.

import { mapLeaves } from '../../core/paths.ts';
import {
  isUnknown,
  type JsonObject,
  type LateExpression,
  objectOf,
  referenceText,
  undecidedIn,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { resultAt } from '../prepare/references.ts';
import type { PlannedStep } from '../step-run.ts';
import { hashForDigest } from './values.ts';

/**
 * The `expressions` key of a step's digest entry: for each expression that still waits, its fingerprint and the hashes
 * of those of its inputs that the plan already knows. Empty if no expression waits.
 */
export function digestedExpressions(run: PlannedStep): JsonObject {
  const waiting = run.change === 'blocked' || run.change === 'none' ? [] : undecidedIn(run.desired);
  if (waiting.length === 0) return {};
  return { expressions: Object.fromEntries(waiting.map((one) => [one.template.fingerprint, knownResults(run, one)])) };
}

function knownResults({ dependencies }: PlannedStep, { refs }: LateExpression): JsonObject {
  const known = refs.flatMap((ref) => {
    const result = dependencies.find(({ address }) => address === ref.address)?.result;
    const value = resultAt(result, ref.tailOf ?? ref.path);
    return value === undefined && result?.complete !== true ? [] : [[referenceText(ref), hashForDigest(value ?? null)]];
  });
  return Object.fromEntries(known);
}

/**
 * Whether the step still has every expression of the `reviewed` digest entry, and each input that was known at the
 * review has the same value now.
 */
export function hasReviewedExpressions(run: PlannedStep, reviewed: JsonObject): boolean {
  const declared = undecidedIn(run.item.declaration.desired);
  return Object.entries(objectOf(reviewed['expressions'])).every(([fingerprint, then]) => {
    const expression = declared.find(({ template }) => template.fingerprint === fingerprint);
    const now = expression && knownResults(run, expression);
    return now !== undefined && Object.entries(objectOf(then)).every(([result, hash]) => now[result] === hash);
  });
}

/**
 * Replaces each waiting expression by the plain references that it uses, as releases up to 0.4.0 digested it. Only a
 * blocked step is digested this way, which is safe because it sends nothing.
 */
export function withoutExpressions(desired: ValueObject): ValueObject {
  return mapLeaves(desired, (leaf) => {
    const value = leaf as Value;
    return isUnknown(value) && value.template !== null ? unknownOf(value.refs) : leaf;
  }) as ValueObject;
}
