// A new title renames the resource that the log has at the step's address. That is wrong if the address has passed to
// another element or step.

import { editInWords } from '../../core/advised-edits.ts';
import { advice } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { leftoversOf } from '../../core/log/stack-rows.ts';
import { localAddress, type Step } from '../../core/steps/step.ts';
import { titleOf } from '../../ownership/identity/step-resources.ts';
import type { PlanContext } from '../context.ts';
import { newTitle } from '../decide/new-title.ts';
import type { StepRun } from '../step-run.ts';

const HANDS_OVER = "A rename would give it that one's data or users.";

/** Blocks a doubtful rename of a kind with data or users. In a loop without keys, any other kind gets a warning. */
export function judgeNewTitle(run: StepRun, context: PlanContext): readonly Diagnostic[] {
  const title = newTitle(run);
  if (title === undefined) return [];
  const { step } = run.item;
  const [from, to] = [JSON.stringify(title.from), JSON.stringify(title.to)];
  const isGrave = titleOf(run.item)?.hasContents === true && run.held === null;
  if (step.isPositional || (step.isCounted && isGrave)) {
    const cause = step.isPositional ? 'has no key' : 'has only a number';
    const doubt = `This loop element ${cause}, so ${to} may be another element than ${from}, which had its position.`;
    const hint = waysByKey(step, from, title.to);
    return isGrave
      ? [blockedBy('loop_without_keys', `${doubt} ${HANDS_OVER}`, { hint })]
      : [diagnostic('LOOP_WITHOUT_KEYS', `${doubt} The plan renames ${from} to ${to}.`, { hint })];
  }
  if (!isGrave || !hasLeftPlaybook(run, context)) return [];
  const detail = `An earlier apply has left ${from} behind, so ${to} may be a new step with the same name. ${HANDS_OVER}`;
  const hint = advice`To get a new resource, give the step ${editInWords('another name or loop key')}. To rename ${from}, apply once with that title first.`;
  return [blockedBy('reused_step', detail, { hint })];
}

/** An adopted resource is a leftover too until its next apply, although its step has never left. */
function hasLeftPlaybook({ owned, stack, item }: StepRun, { stackRows }: PlanContext): boolean {
  return (
    owned !== undefined && !owned.isAdoption && leftoversOf(stackRows, stack, item.playbook)?.has(owned.urn) === true
  );
}

function waysByKey(step: Step, quotedTitle: string, nextTitle: string): string {
  const positions = localAddress(step).match(/(?<=\[)\d+(?=\])/g) ?? [];
  const kept =
    positions.map((position) => `"key: ${position}"`).join(', then ') +
    (positions.length > 1 ? ', from the outer loop inwards' : '');
  const slug =
    nextTitle
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? '';
  const own = /^[a-z]/.test(slug) && !/^(true|false|null)$/.test(slug) ? slug : `new${slug && '-'}${slug}`;
  const lead = step.isPositional ? '' : 'Loop over a list whose elements have their numbers as keys. ';
  return `${lead}To rename ${quotedTitle}, give the element its position as its key: ${kept}. To get a new resource, give it another: "key: ${own}".`;
}
