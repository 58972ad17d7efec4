// `infra explain` for a policy file.

import { shortList } from '../core/diagnostics.ts';
import type { PolicyCatalogue } from '../core/policies/catalogue.ts';
import type { Policy } from './policy-file.ts';
import { isVendorType, Targets } from './target-kinds.ts';

/** A policy with its printed keys. */
export function describePolicy(policy: Policy, catalogues: readonly PolicyCatalogue[]) {
  const { name, description, severity, resourceTypes, methods, actionType, condition, places } = policy;
  const targets = new Targets(policy, catalogues);
  return {
    name,
    description,
    severity,
    resource_types: resourceTypes,
    kinds: resourceTypes.flatMap((type) => (isVendorType(type) ? [...targets.kindsNamed(type)] : type)),
    method_types: methods,
    action_type: actionType,
    condition,
    /** Why it can't be decided. */
    undecided: targets.mismatch,
    source: places.name,
  };
}

/** Not escaped. */
export function policyLines(policy: ReturnType<typeof describePolicy>): readonly string[] {
  const { name, description, severity, kinds, method_types, action_type, condition, undecided, source } = policy;
  return [
    `${name} (${severity}, ${source.file}:${source.line})`,
    ...(description === '' ? [] : [`  ${description}`]),
    `  Judges ${method_types.join(', ')} of ${shortList(kinds) || 'no kind that infra knows'}.`,
    `  ${severity === 'error' ? 'Refuses' : 'Warns'} ${action_type === 'DENY' ? 'if' : 'unless'}:`,
    ...condition
      .trim()
      .split('\n')
      .map((line) => `    ${line}`),
    ...(undecided === null ? [] : [`  It can't be decided, so each such step violates it: ${undecided}`]),
  ];
}
