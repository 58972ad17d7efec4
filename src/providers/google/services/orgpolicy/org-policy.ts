import { textAt } from '../../../../core/values/value.ts';
import { turnsOff } from '../../../kit/dangers.ts';
import { refine, type Same, usualPermissions } from '../../generic/model/kind-rules.ts';
import { LOOSENED_POLICY } from './loosening.ts';

const inBothSpecs = (...paths: string[]) => paths.flatMap((path) => [`spec.${path}`, `dryRunSpec.${path}`]);

/** Google may return a condition on tags with the older names of its functions. */
const sameCondition: Same = (declared, live) => inTagWords(String(declared)) === inTagWords(String(live));

function inTagWords(expression: string): string {
  return expression.replaceAll('matchLabels', 'matchTagId').replace(/\blabel(Keys|Values)\//g, 'tag$1/');
}

export const refinement = refine('orgpolicy.policies', {
  noun: 'organisation policy',
  example: {
    resource: 'organizations/123456789012',
    constraint: 'iam.disableServiceAccountKeyCreation',
    spec: { rules: [{ enforce: true }] },
  },
  naming: { aliases: { name: ['constraint'], parent: ['resource'] } },
  changes: { knownInDepth: true },
  compare: {
    // A condition or value that somebody adds to a rule changes what the rule allows.
    exact: inBothSpecs('rules', 'rules.values'),
    keepFalse: inBothSpecs('rules.enforce'),
    same: Object.fromEntries(inBothSpecs('rules.condition.expression').map((path) => [path, sameCondition])),
  },
  lists: { sets: inBothSpecs('rules', 'rules.values.allowedValues', 'rules.values.deniedValues') },
  choices: {
    excludes: Object.fromEntries([
      ...inBothSpecs('reset').map((path) => [path, ['rules', 'inheritFromParent']]),
      ...inBothSpecs('rules', 'inheritFromParent').map((path) => [path, ['reset']]),
    ]),
  },
  // Google's description also says that an update overwrites all fields, so neither spec is left out of the body.
  update: { maskPrefix: 'policy.', repeats: ['spec', 'dryRunSpec'] },
  lock: { per: 'parent' },
  permissions: { ...usualPermissions('orgpolicy.policies'), read: ['orgpolicy.policy.get'] },
  order: { uses: (desired) => [textAt(desired, 'name').replace(/.*\/policies\//, 'customConstraints/')] },
  dangers: { 'spec.reset': turnsOff, 'spec.rules': LOOSENED_POLICY },
});
