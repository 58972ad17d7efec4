import { matchesPattern } from '../../../../core/text/pattern.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { implies } from '../../../kit/access-narrowing.ts';
import { wideningOfWhole } from '../../../kit/access-widening.ts';
import type { DangerRule } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';

/** A rule of a deny policy, or one of an access policy. */
export interface AccessRule {
  readonly principals: readonly string[];
  readonly permissions: readonly string[];
  /** The principals and the permissions that it leaves out. */
  readonly exceptions: readonly string[];
  readonly condition: string;
}

export const textsAt = (object: JsonObject, key: string) => listOf(object[key]).map(String);

/** The principals and permissions that `rule` covers, and that none of `others` covers in all the same cases. */
export function beyond(rule: AccessRule, others: readonly AccessRule[]): string | null {
  const asBroad = others.filter(
    ({ exceptions, condition }) =>
      exceptions.every((one) => rule.exceptions.includes(one)) && implies(rule.condition, condition),
  );
  const isCovered = (principal: string, permission: string) =>
    asBroad.some(
      ({ principals, permissions }) =>
        principals.some((one) => one === principal || one.endsWith('goog/public:all')) &&
        permissions.some((pattern) => matchesPattern(pattern, permission)),
    );
  const principals = rule.principals.filter((one) => !rule.permissions.every((other) => isCovered(one, other)));
  const permissions = rule.permissions.filter((one) => !principals.every((other) => isCovered(other, one)));
  return principals.length === 0 ? null : `${permissions.join(', ')} for ${principals.join(', ')}`;
}

/** An edit or a deletion after which the policy's rules deny less. */
export function deniesLess(rulesOf: (policy: JsonObject) => readonly AccessRule[]): DangerRule {
  const losses = (had: JsonObject, has: JsonObject) => rulesOf(had).flatMap((rule) => beyond(rule, rulesOf(has)) ?? []);
  return wideningOfWhole(
    (had, has) => losses(had, has).map((loss) => `it no longer always denies ${loss}`),
    'protection-off',
  );
}

function denyRules({ rules }: JsonObject): readonly AccessRule[] {
  return listOf(rules)
    .map((rule) => objectOf(objectOf(rule)['denyRule']))
    .map((rule) => ({
      principals: textsAt(rule, 'deniedPrincipals'),
      permissions: textsAt(rule, 'deniedPermissions'),
      exceptions: [...textsAt(rule, 'exceptionPrincipals'), ...textsAt(rule, 'exceptionPermissions')],
      condition: textAt(objectOf(rule['denialCondition']), 'expression'),
    }));
}

export const refinement = refine('iam.policies.denypolicies', { dangers: { rules: deniesLess(denyRules) } });
