// On a cloud with ownership labels, a step keeps its URN when its name, role or member is edited. Its replacement then
// deletes a resource that does not come back, as a prune does. On any other cloud, that edit leads to a prune itself.

import { NEW_LOGICAL_ID, stepEdit, unlessPruning } from '../../core/advised-edits.ts';
import { advice, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { displayObject, objectOf } from '../../core/values/value.ts';
import { coOwnersOf, stackWords } from '../../ownership/claims.ts';
import { isCertain, StepMatcher } from '../../ownership/identity/step-matcher.ts';
import type { Planning } from '../context.ts';
import { declaredByListedStacks } from '../declared/in-other-stacks.ts';
import type { StepRun } from '../step-run.ts';

/** Whether the step's values identify another resource than that of its claim. An unknown value may do so. */
export function leavesIdentity({ item: { catalogue, spec }, desired }: StepRun, owned: Owned): boolean {
  const { labels } = catalogue;
  if (labels === null) return false;
  const before = labels.identityOf(spec.resourceType, objectOf(owned.lastDesired));
  return before !== labels.identityOf(spec.resourceType, displayObject(desired));
}

/** The error if the replacement would end a resource that another stack owns or declares. */
export async function whyIdentityStays(context: Planning, run: StepRun, owned: Owned): Promise<Diagnostic | null> {
  if (!leavesIdentity(run, owned)) return null;
  const lead = 'A replacement would delete the old one, which must stay:';
  const hint = advice`To create the new one beside it, give the step ${stepEdit(NEW_LOGICAL_ID)}${unlessPruning(', and use --prune')}.`;
  const advised = { hint, replacement: { hasCompleteHint: true, advisesSuccessor: true } };
  const owners = coOwnersOf(run.ownership, owned);
  if (owners.length > 0) return diagnostic('NOT_OURS', `${lead} claimed by ${stackWords(owners)}.`, advised);
  const why = grantedByOwnStep(context, run, owned) ?? (await declaredByOtherStack(context, run, owned));
  return why === undefined ? null : diagnostic('NOT_REPLACEABLE', sentence`${lead} ${phraseSentence(why)}.`, advised);
}

/** A step of the same stack may wait for a name to be freed. But it would only record a grant that exists. */
function grantedByOwnStep({ prepared }: Planning, run: StepRun, owned: Owned): Phrase | undefined {
  if (!run.ownership.hasTrait(owned, 'isGrant')) return undefined;
  const match = new StepMatcher(run.ownership, prepared.declared, ({ step, stack, spec }) =>
    spec.kind === 'ensure' && stack === run.item.stack && step.address !== run.address ? 'planned' : null,
  )
    .declaring(owned)
    .find(isCertain);
  return match && phrase('declared_by', `the step ${match.item.step.address}`);
}

/** The run's other stacks may not be read yet, so they count as listed stacks do: with their doubts. */
async function declaredByOtherStack(context: Planning, { ownership, stack }: StepRun, owned: Owned) {
  const { target, declared } = context.prepared;
  const asking = { ...context, ownership, target, declared, stacks: new Set([stack]) };
  return (await declaredByListedStacks(asking, [owned])).kept.get(owned.urn);
}
