import type { Danger } from '../../core/changes/dangers.ts';
import { type Difference, differencesOf, isModifier } from '../../core/changes/differences.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { isHidden } from '../../core/values/hidden.ts';
import { isJsonObject, type Json, jsonEquals, memberOf, objectOf } from '../../core/values/value.ts';

/**
 * The dangers for changes that somebody made outside infra since the last apply, and that this step will undo. For
 * example, a machine was resized in the console and the step sets the declared size again, or a resource was deleted
 * and the step creates it again. Empty for a delete, and for a resource that was never applied. Secret values, and
 * fields that the last apply did not set, are left out.
 */
export function outsideChanges(step: Omit<PlanStep, 'dangers'>): readonly Danger[] {
  const { change, recorded, desired, diff, leaves, dropped = [] } = step;
  if (!isJsonObject(recorded) || !['create', 'undelete', 'update', 'move', 'replace'].includes(change)) return [];
  if (change === 'undelete') return [undone(null, 'it was deleted outside, and is restored')];
  if (change === 'create')
    return step.present === false ? [undone(null, 'it was removed outside, and comes back')] : [];
  return Object.entries(diff).flatMap(([field, sides]) => {
    const applied = memberOf(recorded, field);
    if (applied === undefined || isModifier(field)) return [];
    const isDeclaredAsBefore = jsonEquals(applied, memberOf(desired, field) ?? null);
    return differencesOf({ diff: { [field]: sides }, leaves })
      .filter(({ path }) => !dropped.some((one) => one.path === path))
      .filter((difference) => !isSentFirst(step, difference))
      .filter((difference) => !isHidden(difference.desired) && (isDeclaredAsBefore || changedOutside(step, difference)))
      .map((one) =>
        undone(one.path, `${one.path}: ${text(one.actual, '(not set)')} → ${text(one.desired, '(removed)')}`),
      );
  });
}

/** The log may have an empty object that was never sent. Nobody has removed it, unless the cloud once returned it. */
function isSentFirst({ emptyValues = [] }: Omit<PlanStep, 'dangers'>, { path, desired, actual }: Difference): boolean {
  return actual === null && jsonEquals(desired, {}) && !emptyValues.some((one) => one.path === path && one.is_returned);
}

function undone(path: string | null, text: string): Danger {
  return { kind: 'outside-change', path, text };
}

function text(value: Json, none: string): string {
  return value === null ? none : inlineValue(value);
}

/**
 * Whether a difference between the step and the live resource, at `path`, comes from a change outside infra and not
 * just from an edit of the playbook. True if the playbook still has the last applied value there, or if the live value
 * (`actual`) surely differs from that value. False if the last apply set nothing at `path`.
 */
function changedOutside(
  { recorded, desired, spellings = [] }: Omit<PlanStep, 'dangers'>,
  { path, actual }: Difference,
): boolean {
  const applied = valueAtLeafPath(recorded, `.${path}`);
  if (applied === undefined) return false;
  if (jsonEquals(applied, valueAtLeafPath(desired, `.${path}`) ?? null)) return true;
  return !spellings.some((one) => one.path === path && one.answered === actual) && certainlyDiffer(applied, actual);
}

/**
 * Whether the `live` value surely differs from the last `applied` value, as 3 does from 2. False wherever the cloud may
 * only have normalised the value:
 * - Either value is null, an object or a list, or `applied` is a secret.
 * - `applied` is a string that starts with a digit, and so may have a unit. Even `1Gi` and `2Gi` give false.
 * - The strings are equal after their last `/`, whatever their case, as a name and its URL are.
 */
function certainlyDiffer(applied: Json, live: Json): boolean {
  if (typeof applied === 'object' || typeof live === 'object' || isHidden(applied)) return false;
  if (typeof applied !== 'string') return String(applied) !== String(live);
  const lastPart = (text: string) => text.toLowerCase().split('/').at(-1);
  return !/^\d/.test(applied) && lastPart(applied) !== lastPart(String(live));
}

/**
 * The value at a diff path such as `.containers[app].image`. Brackets select a list element by one of its values, or by
 * its index. A key may itself contain dots.
 */
function valueAtLeafPath(value: Json | undefined, path: string): Json | undefined {
  if (path === '' || value === undefined) return value;
  if (Array.isArray(value)) {
    const [step, key] = /^\[(.*?)\]/.exec(path) ?? [];
    if (step === undefined) return undefined;
    const keyed = value.find((item: Json) => Object.values(objectOf(item)).some((member) => member === key));
    return valueAtLeafPath(keyed ?? value[Number(key)], path.slice(step.length));
  }
  return Object.entries(objectOf(value))
    .filter(([key]) => path.startsWith(`.${key}`))
    .map(([key, member]) => valueAtLeafPath(member, path.slice(key.length + 1)))
    .find((found) => found !== undefined);
}
