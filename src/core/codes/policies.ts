import { type CodeEntry, entry, note, warn } from './entry.ts';

export const POLICIES = {
  POLICY_VIOLATED: entry(
    'refused',
    'A policy forbids this',
    'The step breaks a policy that infra.yaml or `--policy` names. If the plan shows this error, `apply` sends nothing. If the policy needs a value that is known only after apply, earlier steps may already be applied.',
  ),
  POLICY_UNDECIDED: entry(
    'refused',
    "A policy can't be decided",
    "The policy's condition ended in an error, needed too much work, or depends on a value that infra can't tell: a secret, or one that Google picks on a create. infra treats that as a violation. If the value is a hidden one that the write keeps, this is only a warning. Google's own constraints for Cloud Run and Cloud DNS read fields that the API lacks, so you must rewrite those.",
  ),
  POLICY_INVALID: entry(
    'usage',
    'A policy is not valid',
    'The policy has a wrong key or condition, or names an unknown kind or field.',
  ),
  POLICY_EXEMPTED: warn(
    'The resource is exempt from a policy',
    'The resource breaks the policy, but an entry of `exempt` in infra.yaml allows that.',
  ),
  POLICY_DEFERRED: note(
    'A policy is checked later',
    'The policy reads a value that is known only after apply, or only after a read. So `apply` checks the policy just before it changes the resource.',
  ),
  POLICY_UNUSED: warn(
    'A policy or an exemption has no effect',
    'A policy is never checked: it names an unknown resource type, applies only to tags (`GOVERN_TAGS`), or is in a file that infra does not read. Or an entry of `exempt` in infra.yaml has expired or names no existing policy.',
  ),
} as const satisfies Record<string, CodeEntry>;
