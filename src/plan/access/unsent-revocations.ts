// The words for a revocation that is not sent, because one of its successors is held or has failed.
import { advice, type Hint } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, shortList } from '../../core/diagnostics.ts';
import { isMade } from '../../core/log/fold.ts';
import { type Access, accessText } from '../../core/steps/member-access.ts';
import { planAlone, pruneAlone } from '../deletion/delete-first.ts';
import { fullStepName } from '../prepare/link-steps.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { type Gain, isStep, type StepRun } from '../step-run.ts';
import { gainedBy, revokedBy } from './step-access.ts';

/** The access in words, as the subject of a sentence. Without any, as for a key, it is "it". */
export function stayingAccess(revoked: readonly Access[]): string {
  return revoked.length === 0 ? 'it' : shortList(revoked.map(accessText));
}

/** The hint for a revocation that waits: fix its successor, or make a plan that leaves the successor out. */
export function wayToRevoke({ options }: Prepared, revocation: StepRun, successor: Gain): Hint {
  const { item, owned } = revocation;
  const mend = wayToGain(successor);
  if (item.isPruned && owned !== undefined) {
    const prune = pruneAlone([owned.urn], { ...options, includeFound: !isMade(owned) });
    return advice`${mend} To revoke it without that: \`${prune}\``;
  }
  const isOneStep = isStep(successor) && fullStepName(item) === fullStepName(successor.item);
  const edit = isOneStep ? ', take the new grant out of the step and run' : '';
  return advice`${mend} To revoke it without that${edit}: \`${planAlone(revocation, options)}\``;
}

function wayToGain(gain: Gain): string {
  if (!isStep(gain)) return 'Apply this plan, and then the next one, which has that stack.';
  return `${gain.held === null ? 'Fix' : 'Release'} ${gain.address}, and apply again.`;
}

/** Names the members whom a list's update would have removed, had `why` not stopped it. */
export function stillListed(prepared: Prepared, update: StepRun, why: Diagnostic): readonly Diagnostic[] {
  const staying = update.kind === 'ensure' ? revokedBy(update) : [];
  if (staying.length === 0) return [];
  const detail = `${stayingAccess(staying)} stays, because this update ${why.code === 'BLOCKED' ? 'was not sent' : 'was not made'}.`;
  const hint = wayToUnlist(prepared, update, why);
  return [update.locate({ ...blockedBy('still_needed', detail, { hint }), severity: 'warning' })];
}

/** The hint for sending a list's revocations without whatever has stopped its update. Null if there is no way. */
function wayToUnlist({ options }: Prepared, update: StepRun, why: Diagnostic): Hint | null {
  const alone = planAlone(update, options);
  // `--target` takes a step's dependencies along, but no earlier environment.
  if (why.reason === 'earlier_environment') return advice`To send it alone: \`${alone}\``;
  if (gainedBy(update).length === 0) return null;
  return advice`To revoke it alone, take the new entries out of the step and run: \`${alone}\``;
}
