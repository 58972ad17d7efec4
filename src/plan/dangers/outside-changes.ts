import type { Danger } from '../../core/changes/dangers.ts';
import { type Difference, differencesOf, isModifier } from '../../core/changes/differences.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { isJsonObject, type Json, jsonEquals, memberOf, objectOf } from '../../core/values/value.ts';

/** Each change that somebody made since the last apply, and that the step overwrites. */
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
      .filter((difference) => difference.desired !== REDACTED && (isDeclaredAsBefore || movedOutside(step, difference)))
      .map((one) =>
        undone(one.path, `${one.path}: ${text(one.actual, '(not set)')} → ${text(one.desired, '(removed)')}`),
      );
  });
}

function undone(path: string | null, text: string): Danger {
  return { kind: 'outside-change', path, text };
}

function text(value: Json, none: string): string {
  return value === null ? none : inlineValue(value);
}

/** For a difference in a field that the playbook changes too. */
function movedOutside(
  { recorded, desired, spellings = [] }: Omit<PlanStep, 'dangers'>,
  { path, actual }: Difference,
): boolean {
  const applied = valueAtLeafPath(recorded, `.${path}`);
  if (applied === undefined) return false;
  if (jsonEquals(applied, valueAtLeafPath(desired, `.${path}`) ?? null)) return true;
  return !spellings.some((one) => one.path === path && one.answered === actual) && certainlyDiffer(applied, actual);
}

/** A cloud may omit a value, add defaults to an object, answer a name as a URL, or a quantity in another unit. */
function certainlyDiffer(applied: Json, live: Json): boolean {
  if (typeof applied === 'object' || typeof live === 'object' || applied === REDACTED) return false;
  if (typeof applied !== 'string') return String(applied) !== String(live);
  const lastPart = (text: string) => text.toLowerCase().split('/').at(-1);
  return !/^\d/.test(applied) && lastPart(applied) !== lastPart(String(live));
}

/** Follows a leaf's path, such as `.containers[app].image`. A key may hold dots. */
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
