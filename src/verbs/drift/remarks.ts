import type { Advice } from '../../core/command-hints.ts';
import { type Code, type Diagnostic, detailText, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Observation, PresentObservation } from '../../core/steps/action-spec.ts';
import { failureOf } from '../../core/steps/readiness.ts';
import type { Step } from '../../core/steps/step.ts';
import { hasOtherMark } from '../../ownership/identity/resource-index.ts';
import { unmetCondition } from '../../plan/decide/until-condition.ts';

/** The warnings of a read that say that the resource does not work. Each makes it `modified`. */
const FAULTS: readonly string[] = ['FAILED_STATE', 'ENTRY_LOST', 'BILLING_CLOSED', 'BILLING_DISABLED'] satisfies Code[];

/** The other warnings that are about the resource, and not about a write. */
const REMARKS: readonly string[] = [
  'NOT_READY',
  'ACTION_NEEDED',
  'STATE_UNKNOWN',
  'OUT_OF_SERVICE',
  'MACHINE_STOPPED',
  'DESTRUCTION_SCHEDULED',
  'FIELD_DROPPED',
  'ADDRESS_LOST',
  'METADATA_UNCHECKED',
  'DEPLOYMENT_UNCHECKED',
] satisfies Code[];

/** These advise an edit of a step, or speak of the next apply. */
const ABOUT_STEPS: readonly string[] = [
  'DEPLOYED_ELSEWHERE',
  'OLDER_SOURCE',
  'EMPTY_NOT_SENT',
  'FIELD_MOVED',
  'NEWER_VERSION',
] satisfies Code[];

/** Only a note, because some tools make their tables anew every night. */
const MADE_AGAIN = diagnostic(
  'NAMESAKE',
  'It was deleted and made again since this stack took ownership of it, so destroy and prunes leave it alone.',
  { severity: 'note' },
);

function isAboutResource({ code }: Diagnostic): boolean {
  return FAULTS.includes(code) || REMARKS.includes(code);
}

export function remarksForPlaybook(
  seen: PresentObservation,
  owned: Owned | null,
  declaredBy?: Step,
): readonly Diagnostic[] {
  const remarks = seen.warnings.filter((one) => isAboutResource(one) || ABOUT_STEPS.includes(one.code));
  const unmet = declaredBy && unmetCondition(declaredBy, seen.resource, () => undefined);
  if (unmet) remarks.push({ ...unmet, severity: 'warning' });
  if (hasOtherMark(owned ?? undefined, seen)) remarks.push(MADE_AGAIN);
  return remarks;
}

/** The read's warnings, without the hints that have a command of infra's: none mends Terraform's resource. */
export function remarksForTerraform({ warnings }: PresentObservation): readonly Diagnostic[] {
  const mends = (part: Advice[number]) => typeof part === 'object' && 'verb' in part && part.verb !== 'doctor';
  return warnings
    .filter(isAboutResource)
    .map((one) => ([one.hint ?? []].flat().some(mends) ? { ...one, hint: null } : one));
}

/** Why the live resource does not work, or null. */
export function faultOf(seen: Observation): string | null {
  if (seen.kind !== 'present') return null;
  const [fault = null] = seen.warnings.filter(({ code }) => FAULTS.includes(code)).map(detailText);
  return failureOf(seen)?.reason ?? fault;
}
