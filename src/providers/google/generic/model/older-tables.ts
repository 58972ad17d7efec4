// The facts about a field that are not yet in its kind's table of fields.
import type { Json } from '../../../../core/values/value.ts';
import { type DefaultValue, NEVER as NO_VALUE } from '../../definition/default-values.ts';
import { ALWAYS, type FieldFacts, type Mover, NEVER, VARIES, ZERO } from '../../definition/field-facts.ts';
import type { Field } from './field.ts';

/** `listed` also matches at the end of a longer path. With a leading dot it matches only at the top. */
export function isAt({ path }: Field, listed: string): boolean {
  return listed.startsWith('.') ? listed === `.${path}` : `.${path}`.endsWith(`.${listed}`);
}

export function olderFacts(field: Field) {
  const { rules, path } = field;
  const find = (key: 'values' | 'ofCreate') =>
    rules.defaults.flatMap((one) => Object.entries(one[key] ?? {})).find(([listed]) => isAt(field, listed))?.[1];
  const has = (paths: readonly string[] = []) => paths.some((listed) => isAt(field, listed));
  const [absent, created] = [field.isIn('onUnlessSet') || find('values'), find('ofCreate')];
  const isZero = rules.defaults.some(({ zeros }) => has(zeros?.split(/\s+/)));
  const { omits, renewedIn, reported } = rules.import;
  const moved = moverOf(field);
  const facts: FieldFacts = {
    ...(isZero && { absent: ZERO }),
    ...(absent !== undefined && { absent: absent === NO_VALUE ? NEVER : withoutTest(absent) }),
    ...(created !== undefined && { created: withoutTest(created) }),
    ...(created === NO_VALUE && { created: VARIES }),
    ...(field.isIn('onUnlessSet') && { omitsDefault: true }),
    ...((has(reported) || has(rules.service.reported)) && { outputOnly: true }),
    ...(renewedIn && { notImported: (live) => renewedIn(live).includes(path) }),
    ...(omits?.includes(path) && { notImported: ALWAYS }),
    ...(moved && { moved }),
  };
  const testOf = (rule?: DefaultValue) =>
    typeof rule === 'function' && rule !== NO_VALUE ? { valueIn: () => undefined, accepts: rule } : undefined;
  return { facts, absent: testOf(absent), created: testOf(created ?? absent) };
}

function withoutTest(rule: DefaultValue): Json | RegExp {
  return typeof rule === 'function' ? {} : rule;
}

function moverOf({ rules: { compare, service, import: own }, path }: Field): Mover | undefined {
  const [cause, onlyIn] = [compare.movedByGoogle?.[path], compare.movedWhile?.[path]];
  const isRollout = service.setByRollouts?.test(path) === true;
  if (!cause && !onlyIn && !isRollout && !compare.unwatched?.includes(path) && !own.omits?.includes(path))
    return undefined;
  return {
    by: 'Google',
    ...(cause && { explains: (...given) => cause(...given) !== null }),
    ...(onlyIn && { onlyIn: onlyIn === true ? ALWAYS : onlyIn }),
    ...(isRollout && { isRollout }),
  };
}
