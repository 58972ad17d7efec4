// The cloud gives out the secret of a new key only once. So a plan may create a key only together with the steps that
// store that secret.

import { advice, infra, quoteArgument } from '../../core/advice.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { originOf } from '../../core/log/fold.ts';
import { keysUsedBy } from '../../core/secrets/secret-sources.ts';
import { objectOf, omit } from '../../core/values/value.ts';
import { otherClaims, ownEntry } from '../facts/log-entries.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { NO_RESULT } from '../prepare/references.ts';
import type { StepRun } from '../step-run.ts';

/** Copies the step's keys from the log into its history again, because settling an open intent may have added a key. */
export function trackSettledKey(run: StepRun): void {
  const { owned, history } = run;
  if (owned?.memory?.keys !== undefined)
    run.history = { isOurs: true, prunes: false, ...history, memory: owned.memory };
}

function writesKey(run: StepRun): boolean {
  return run.kind === 'ensure' && hasPendingWrite(run) && run.item.spec.secrets?.issued !== undefined;
}

/**
 * Sets the result of a step that writes to a key. If the write makes a new key, nothing of it is known yet. If the key
 * stays, the steps that store its secret see the fields that the write leaves alone.
 */
export function publishKey(run: StepRun): void {
  if (!writesKey(run)) return;
  if (run.issuesKey) run.result = NO_RESULT;
  else run.publish(omit(objectOf(run.live?.resource), [...Object.keys(run.diff), 'etag']), false);
}

/**
 * The errors for a write that would lose a new key's secret, delete a key that is not the stack's own, or store a secret
 * that the cloud no longer gives out. Empty for a step that has nothing to do with keys.
 */
export function whyKeyIsUnsafe(prepared: Prepared, run: StepRun): readonly Diagnostic[] {
  if (run.kind !== 'ensure' || !hasPendingWrite(run)) return [];
  const [key] = keysUsedBy(run.item.step);
  if (key !== undefined && !run.storesNewKey) return [secretIsGone(key)];
  return run.issuesKey ? [...whyNotStored(prepared, run), ...whyOldKeyStays(run)] : [];
}

/**
 * The errors that say why the secret of this step's new key would not be stored, and so would be lost. Empty for a step
 * that is not a key's.
 */
export function whyNotStored({ verb, steps }: Prepared, { item, address }: StepRun): readonly Diagnostic[] {
  const { storedBy = [] } = item.declaration;
  const issued = item.spec.secrets?.issued;
  if (issued === undefined) return [];
  const refusal = (reason: string, hint: string) => [
    diagnostic('KEY_NOT_STORED', `The cloud answers the secret of a new key only once, and ${reason}.`, { hint }),
  ];
  if (storedBy.length === 0)
    return refusal(
      'no step stores it',
      `Add a step that ensures a secret version, with data: "{{ steps.${address}.${issued} }}".`,
    );
  if (verb === 'exec') return refusal('exec runs one step at a time', 'Make the key with plan and apply.');
  return storedBy.flatMap((version) => {
    const other = steps.get(version);
    if (other === undefined)
      return refusal(
        `this plan leaves out ${version}, which stores it`,
        `Plan with --target ${quoteArgument(version)} too, and do not exclude it.`,
      );
    if (other.held === null && other.reconcile === 'enforce') return [];
    return refusal(
      `${version}, which stores it, would not write`,
      `Give ${version} reconcile: enforce, and no dry_run.`,
    );
  });
}

/**
 * The error for rotating a key that this stack did not create or adopt, or that another stack claims too. Rotation
 * deletes the old key, so that key must belong to this stack alone.
 */
function whyOldKeyStays(run: StepRun): readonly Diagnostic[] {
  if (run.live === null) return [];
  const other = otherClaims(run).find((claim) => !run.takenClaims.includes(claim));
  if (other !== undefined) {
    const detail = `A new key would delete the old one, which stack ${JSON.stringify(other.stack)} owns.`;
    return [diagnostic('NOT_OURS', detail, { hint: `Apply with --take-over ${quoteArgument(other.stack)} first.` })];
  }
  const ours = ownEntry(run);
  if (ours !== null && originOf(ours) !== 'found') return [];
  const detail = 'A new key would delete the old one, and the log does not show that this stack created or adopted it.';
  return [diagnostic('NOT_OURS', detail, { hint: advice`Adopt it first: ${infra('adopt', '--target', run.address)}` })];
}

function secretIsGone(key: string): Diagnostic {
  const detail = `The step would add a version, but the step ${JSON.stringify(key)} makes no new key in this plan. The cloud does not answer the secret of a key again.`;
  return diagnostic('KEY_NOT_STORED', detail, { hint: `Change the "revision" of ${key} to make a new key.` });
}
