// A step that `when` skips still declares its resource. Whoever switches a step off may expect the opposite.

import { advice, infra, joinHints, mention, SOME_URN, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { allClaims, type Owned } from '../../core/log/fold.ts';
import type { Step } from '../../core/steps/step.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { isNameOf, isSelected } from '../../ownership/identity/target-selection.ts';
import { byUrn } from '../../ownership/orphans.ts';
import { isProtected, protectionOf, takesWord } from '../../ownership/protection/protection.ts';
import { mayBeOf } from '../declared/in-playbook.ts';
import { recordedBy } from '../declared/undeclared-resources.ts';
import { unreadOpenEdits } from '../edits/account-for-edits.ts';
import { openEditWarning } from '../edits/warnings.ts';
import type { PlanDraft } from '../plan-draft.ts';

/** Names the owned resources that only a skipped step declares. */
export function nameResourcesOfSkipped({ context, undeclared, own, diagnostics }: PlanDraft): void {
  const { ownership, prepared } = context;
  const { playbook, options, declared } = prepared;
  if (undeclared === null || !playbook.steps.some(({ skip }) => skip?.kind === 'unreachable')) return;
  const planned = new Set(own.map(({ stack, urn }) => `${stack} ${urn}`));
  const claims = allClaims(ownership.model)
    .filter(({ stack, urn }) => !planned.has(`${stack} ${urn}`))
    .filter(recordedBy([playbook], options))
    .filter((claim) => isSelected(options, (word) => isNameOf(ownership, claim, word, options)));
  const skippedStepOf = (claim: Owned) => {
    const all = undeclared.declarations().declarersOf(claim.urn);
    const declarers = all.filter((one) => one.basis !== 'superseded' && mayBeOf(one.playbook, claim.stack));
    if (declarers.some(({ step, urn }) => urn !== null && declared.has(step.address))) return undefined;
    // The last is the step as it is written, where the others are the instances of its loop or module.
    return declarers.findLast(({ step, item }) => !declared.has(step.address) && item?.spec.kind !== 'delete')?.step;
  };
  for (const [step, owned] of Map.groupBy(claims.sort(byUrn), skippedStepOf))
    if (step !== undefined)
      diagnostics.push(...stillOwned(ownership, step, owned), ...owned.flatMap((claim) => openEditsOf(step, claim)));
}

/** No step of this run can end them. */
function openEditsOf({ address, source }: Step, claim: Owned): readonly Diagnostic[] {
  const hint = 'To end it, run the step again.';
  return unreadOpenEdits(claim).map((edit) => ({
    ...openEditWarning(edit, []),
    hint,
    address,
    source,
    urn: claim.urn,
  }));
}

/** One note for the resources of a skipped step, and a warning for each of its grants, which stay in effect. */
function stillOwned(ownership: Ownership, step: Step, claims: readonly Owned[]): readonly Diagnostic[] {
  return [...Map.groupBy(claims, (claim) => (ownership.givesAccess(claim) ? claim : null))].map(([grant, group]) => {
    const urns = group.map(({ urn }) => urn);
    const [urn = null, it] = urns.length === 1 ? [urns[0], 'it'] : [null, 'them'];
    const effect = grant === null ? '' : ', which stays in effect';
    const protections = group.map((claim) => protectionOf(ownership, claim)).filter(isProtected);
    const way = protections.every((one) => takesWord(one, 'prune', 'unprotect'))
      ? `list ${it} under unprotect`
      : 'have ended the protection, as that plan explains';
    const loss = group.some((claim) => ownership.holdsData(claim) || ownership.hasTrait(claim, 'losesData'))
      ? ' with any data'
      : '';
    const unless = protections.length === 0 ? loss : `${loss}, once you ${way}`;
    const detail = sentence`The stack still owns ${joinHints(
      urns.map((one) => mention(one)),
      ', ',
    )}${effect}. The same condition under \`enabled\`, in place of \`when\`, would let pruning delete ${it}${unless}.`;
    return diagnostic('SKIPPED_BUT_OWNED', detail, {
      severity: grant === null ? 'note' : 'warning',
      address: step.address,
      source: step.source,
      urn,
      hint: advice`To keep ${it} unmanaged: ${infra('forget', urn ?? SOME_URN)}`,
    });
  });
}
