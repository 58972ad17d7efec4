// The ways in which an organisation policy comes to allow more.

import { ofField } from '../../../../core/changes/field-dangers.ts';
import { type JsonObject, jsonEquals, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { implies } from '../../../kit/access-narrowing.ts';
import { gainedIn, isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import type { DangerText } from '../../../kit/dangers.ts';

type Rule = ReturnType<typeof rulesOf>[number];

function rulesOf({ spec }: JsonObject) {
  return listOf(objectOf(spec)['rules']).map((element) => {
    const { enforce, denyAll, values, condition, parameters = null } = objectOf(element);
    const valuesAt = (key: string) => listOf(objectOf(values)[key]).map((one) => String(one).replace(/^is:/, ''));
    const [allowed, denied] = [valuesAt('allowedValues'), valuesAt('deniedValues')];
    const flag = enforce === true ? 'enforce' : denyAll === true ? 'denyAll' : null;
    const limits = flag !== null || allowed.length + denied.length > 0;
    return { flag, allowed, denied, limits, parameters, condition: textAt(objectOf(condition), 'expression') };
  });
}

/** The other rules that apply wherever this one does. */
function around(rule: Rule, others: readonly Rule[]): readonly Rule[] {
  return others.filter(({ condition }) => implies(rule.condition, condition));
}

/** Describes the limits of this old rule that the new rules lack. */
function lostLimits(rule: Rule, has: readonly Rule[]): readonly DangerText[] {
  const successors = around(rule, has);
  const strictest = successors.find(({ flag }) => flag !== null);
  if (strictest !== undefined)
    return rule.flag === null || jsonEquals(rule.parameters, strictest.parameters) ? [] : ['its parameters change'];
  if (rule.flag !== null) return [ofField(`spec.rules.${rule.flag}`, 'is turned off')];
  const freed = rule.denied.filter((value) => !successors.some(({ denied }) => denied.includes(value)));
  const isUnlisted = rule.allowed.length > 0 && successors.every(({ allowed }) => allowed.length === 0);
  return [
    ...(freed.length > 0 ? [`it no longer denies ${freed.join(', ')}`] : []),
    ...(isUnlisted ? ['it no longer has a list of allowed values'] : []),
  ];
}

/**
 * Describes what this new rule allows beyond the old ones. A rule without limits also overrides an inherited policy.
 */
function newAllowances(rule: Rule, had: readonly Rule[]): readonly DangerText[] {
  const former = around(rule, had);
  if (former.some(({ limits }) => !limits)) return [];
  if (!rule.limits) return [`it lifts the constraint${rule.condition === '' ? '' : ` when ${rule.condition}`}`];
  if (!had.some(({ flag, allowed }) => flag !== null || allowed.length > 0)) return [];
  const known = former.flatMap(({ allowed }) => allowed);
  return gainedIn('allowedValues', known, rule.allowed);
}

/** Without inheritance the parent's denied values no longer hold. With it, its allowed values join the policy's own. */
function changedInheritance(had: JsonObject, has: JsonObject): readonly DangerText[] {
  const [before, after] = [had, has].map(({ spec }) => objectOf(spec)['inheritFromParent'] === true);
  if (isEmptySide(had) || before === after || rulesOf(has).some(({ flag }) => flag !== null)) return [];
  if (before) return ["its parent's rules no longer apply"];
  return rulesOf(had).some(({ allowed }) => allowed.length > 0) ? ["it also allows its parent's values"] : [];
}

export const LOOSENED_POLICY = wideningOfWhole((had, has) => {
  const [before, after] = [rulesOf(had), rulesOf(has)];
  if (isEmptySide(has)) return before.some(({ limits }) => limits) ? ['its limits no longer apply'] : [];
  if (isEmptySide(had) && objectOf(has['spec'])['reset'] === true) return ['it resets the inherited policy'];
  const lost = before.flatMap((rule) => lostLimits(rule, after));
  const allowed = lost.length > 0 ? [] : after.flatMap((rule) => newAllowances(rule, before));
  return [...lost, ...allowed, ...changedInheritance(had, has)];
}, 'protection-off');
