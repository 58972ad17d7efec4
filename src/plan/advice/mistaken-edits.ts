// Whether an advised value takes back an edit of the playbook, or follows a change in the cloud.
//
// Say dev and prod have applied `sizeGb: 100`, and the step now has 50. Writing 100 again is right for both. But if the
// step still has 100, and dev's disk has grown by hand, then only dev needs the live value.

import type { PlainEdit } from '../../core/command-hints.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Step } from '../../core/steps/step.ts';
import { memberAt } from '../../core/value-paths.ts';
import { displayObject, type Json } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { claimsOfStep } from '../../ownership/identity/step-records.ts';

/** True if the step's present value is an edit that none of the `otherStacks` has applied. */
export function undoesEdit(
  ownership: Ownership,
  step: Step,
  { under: [place, ...parents] = [], key, value }: PlainEdit,
  { stack, otherStacks }: { readonly stack: string; readonly otherStacks: readonly string[] },
): boolean {
  if (place !== 'input' || value === null) return false;
  const keys = [...parents, key];
  const present = memberAt(displayObject(step.input), keys);
  const claims = claimsOfStep(ownership, step);
  const own = claims.filter((claim) => claim.stack === stack);
  const others = claims.filter((claim) => otherStacks.includes(claim.stack));
  // The log has a name in full, and a template may put the stack's name into it.
  const hasApplied = (written: Json | undefined) => (claim: Owned) =>
    [String(written), String(written).replaceAll(stack, claim.stack)].some((text) =>
      `/${String(memberAt(claim.lastDesired, keys))}`.endsWith(`/${text}`),
    );
  if (others.some(hasApplied(present))) return false;
  if (own.length === 0) return others.some(hasApplied(value));
  return own.some(hasApplied(value)) || !own.some(hasApplied(present));
}
