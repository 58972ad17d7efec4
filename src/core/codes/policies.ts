import { type CodeEntry, entry, note, warn } from './entry.ts';

export const POLICIES = {
  POLICY_VIOLATED: entry(
    'refused',
    'A policy forbids this',
    'The step breaks a policy of infra.yaml or --policy, so `apply` sends nothing. Change the step, or exempt the resource in infra.yaml.',
  ),
  POLICY_UNDECIDED: entry(
    'refused',
    "A policy can't be decided",
    'Its condition failed, read a field that the kind lacks, or needed too much work. That counts as a violation.',
  ),
  POLICY_INVALID: entry(
    'usage',
    'A policy is not valid',
    'Its file, a key or its condition is wrong, or it names a kind or a field that does not exist. Nothing was planned.',
  ),
  POLICY_EXEMPTED: warn(
    'The resource is exempt from a policy',
    'It breaks the policy, and `exempt` in infra.yaml allows that.',
  ),
  POLICY_DEFERRED: note(
    'A policy is checked later',
    'Its condition needs a value that only the apply knows. `apply` checks it just before the write, and refuses the step then.',
  ),
  POLICY_UNUSED: warn(
    'A policy or an exemption has no effect',
    "The policy names a resource type of Google's that infra does not know, or it governs tags. Or a file of policies is not read, or an exemption has ended or names no policy.",
  ),
} as const satisfies Record<string, CodeEntry>;
