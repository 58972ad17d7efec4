import { advice, infra, quoteArgument, SOME_URN } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { isInEphemeralStack } from '../facts/creation-keys.ts';
import { otherClaims, owningStacks } from '../facts/log-entries.ts';
import type { StepRun } from '../step-run.ts';

/** The error for the delete of a resource that another stack owns. `takeOver` has the stacks of `--take-over`. */
export function whyOfOtherStack(run: StepRun, takeOver: readonly string[]): readonly Diagnostic[] {
  const owners = owningStacks(run);
  const entry = run.ownership.entryOf(run.urn ?? '', run.stack);
  const coOwners = entry === null ? [] : coOwnersOf(run.ownership, entry).map(({ stack }) => stack);
  const others = [...(owners.includes(run.stack) ? [] : owners), ...coOwners];
  const other = others.find((stack) => !takeOver.includes(stack) && stack !== run.stack);
  if (other === undefined) return [];
  const byFlag = isInEphemeralStack(run) ? '' : ` --take-over ${quoteArgument(other)} deletes it from here.`;
  // The step may name the resource by its id, and the owner's entry by its name.
  const claim = otherClaims(run).find(({ stack }) => stack === other);
  const forget = infra('forget', claim?.urn ?? run.urn ?? SOME_URN, '--stack', other);
  const hint = advice`Delete it in that stack, or stop managing it there (${forget}).${byFlag}`;
  return [diagnostic('NOT_OURS', `stack ${JSON.stringify(other)} owns it, so this one does not delete it.`, { hint })];
}
