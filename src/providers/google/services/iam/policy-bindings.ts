import type { FieldGrant } from '../../../../core/changes/field-dangers.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { implies } from '../../../kit/access-narrowing.ts';
import { isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import { type DangerRule, exempts } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { type AccessRule, beyond, deniesLess, textsAt } from './deny-policy.ts';

// IAM v3. A policy has no effect until a binding applies it: a boundary to principals, an access policy to a resource.

/**
 * Reports a binding that is created (`comes`) or deleted (`goes`). `text` gets the binding's policy, and this field's
 * value.
 */
function whenBinding(
  change: 'comes' | 'goes',
  kind: DangerRule['kind'],
  text: (policy: string, target: string) => string,
): DangerRule {
  return {
    kind,
    needsBothSides: false,
    find: (_, before, after) => {
      const [[found], other] = change === 'comes' ? [after, before] : [before, after];
      if (found === undefined || other.length > 0) return [];
      return [text(textAt(found.holders[0] ?? {}, 'policy'), String(found.value))];
    },
  };
}

const permissionsOf = (rule: JsonObject) => textsAt(objectOf(rule['operation']), 'permissions');

const rulesWith = (effect: string, policy: JsonObject) =>
  objectsAt(policy, 'details.rules').filter((rule) => rule['effect'] === effect);

function allowedPermissions(policy: JsonObject): FieldGrant[] {
  return rulesWith('ALLOW', policy).flatMap((rule) =>
    textsAt(rule, 'principals').flatMap((member) => {
      const given = { member, resource: null, condition: null, isPublic: member.endsWith('goog/public:all') };
      return permissionsOf(rule).map((role) => ({ ...given, role }));
    }),
  );
}

function accessRule(rule: JsonObject): AccessRule {
  const conditions = Object.values(objectOf(rule['conditions'])).map((one) => textAt(objectOf(one), 'expression'));
  return {
    principals: textsAt(rule, 'principals'),
    permissions: permissionsOf(rule),
    exceptions: [
      ...textsAt(rule, 'excludedPrincipals'),
      ...textsAt(objectOf(rule['operation']), 'excludedPermissions'),
    ],
    condition: conditions.map((one) => `(${one})`).join(' && '),
  };
}

/** New principals and permissions are grants. This finds the rules that lose a condition or an exception. */
const ALLOWS_MORE = wideningOfWhole((had, has) => {
  const [before = [], after = []] = [had, has].map((policy) => rulesWith('ALLOW', policy).map(accessRule));
  const unlimited = before.map((rule) => ({ ...rule, exceptions: [], condition: '' }));
  const wider = after.filter((rule) => beyond(rule, unlimited) === null).flatMap((rule) => beyond(rule, before) ?? []);
  return wider.map((access) => `it allows ${access} in more cases`);
});

/**
 * A binding applies where its condition holds. So a narrower condition loosens a boundary, and a wider one loosens an
 * access policy.
 */
const BINDING_CONDITION = wideningOfWhole((had, has) => {
  if (isEmptySide(had) || isEmptySide(has)) return [];
  const [before = '', after = ''] = [had, has].map(({ condition }) => textAt(objectOf(condition), 'expression'));
  const isBoundary = !('resource' in objectOf(has['target']));
  if (isBoundary ? implies(before, after) : implies(after, before)) return [];
  return [`its condition changes, so ${textAt(has, 'policy')} may ${isBoundary ? 'limit less' : 'allow more'}`];
}, 'protection-off');

export const refinement = [
  refine('iam.policyBindings', {
    dangers: {
      'target.principalSet': [
        whenBinding('comes', 'role-lost', (policy, set) => `the principals of ${set} lose access outside ${policy}`),
        whenBinding('goes', 'protection-off', (policy, set) => `${policy} no longer limits the principals of ${set}`),
      ],
      'target.resource': [
        whenBinding('comes', 'role-gained', (policy, resource) => `the rules of ${policy} apply to ${resource}`),
        whenBinding('goes', 'role-lost', (policy, resource) => `the rules of ${policy} no longer apply to ${resource}`),
      ],
      'condition.expression': BINDING_CONDITION,
    },
  }),
  refine('iam.principalAccessBoundaryPolicies', {
    lists: { sets: ['details.rules.resources'] },
    dangers: { 'details.rules.resources': exempts },
  }),
  refine('iam.accessPolicies', {
    grants: allowedPermissions,
    dangers: { 'details.rules': [deniesLess((policy) => rulesWith('DENY', policy).map(accessRule)), ALLOWS_MORE] },
  }),
];
