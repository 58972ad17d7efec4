// Refuses the whole plan of a mix-up. Holding only its deletes would not do: the rest of that plan is as wrong, and once
// that is applied, the next plan looks like an ordinary change and deletes them.

import { advice, linesToPaste, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList, throwErrors } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { stacksOf } from '../../core/log/fold.ts';
import type { Planning } from '../context.ts';
import type { MixUp } from '../deletion/mix-ups.ts';
import type { PlanDraft } from '../plan-draft.ts';

export async function refuseMixUps({ context, undeclared, runs }: PlanDraft): Promise<void> {
  // Older pipelines pass `--prune` in every job.
  const isLifted = context.prepared.options.prune === true && !context.ports.invocation?.isJob;
  if (undeclared === null || isLifted || context.mayBePart || !runs.some(({ item }) => item.isPruned)) return;
  const { findMixUps } = await import('../deletion/mix-ups.ts');
  throwErrors(findMixUps(context, undeclared, runs).map((mixUp) => refusalOf(context, mixUp)));
}

const CAUSES: Readonly<Record<MixUp['sign']['kind'], string>> = {
  moved: 'The variables may be those of another stack.',
  renamed: 'The variables may be those of another stack.',
  empty_loop: 'A variable or a data file may be empty by mistake.',
  most_steps: 'The variables may be wrong, or this may be another playbook with the same metadata.name.',
};

function refusalOf(
  { ports, ownership, prepared }: Planning,
  { stack, playbook, sign, pruned, toList }: MixUp,
): Diagnostic {
  const { values = null, isJob = false } = ports.invocation ?? {};
  const namesStack = ports.invocation?.namesStack(stack) ?? true;
  const isStated = [...playbook.steps, ...(playbook.defaults ?? [])].some((step) => step.stack === stack);
  const isOverruled = !namesStack && isStated && ![null, stack].includes(prepared.options.stack);
  const hasOtherStacks = ports.listedStacks !== undefined || stacksOf(ownership.model).length > 1;
  const mayLackStack = !namesStack && (values !== null || (isStated ? isOverruled : hasOtherStacks));
  const owner = stack === UNSCOPED ? 'the resources that have no stack' : `stack ${stack}`;
  const slip = isOverruled ? `The playbook's own stack overrules ${prepared.options.stack}` : '--stack may be missing';
  const cause = mayLackStack
    ? `${slip}: this run ${values === null ? 'is for' : `applies ${values} to`} ${owner}.`
    : CAUSES[sign.kind];
  const urns = toList.map(({ urn }) => urn);
  const ofStack = mayLackStack || stack === UNSCOPED ? '' : ` of ${owner}`;
  const detail = sentence`${cause} In ${playbook.path}, ${sign.words}. The plan would delete ${resourceList(pruned.map(({ urn }) => urn))}${ofStack}, so none of it is applied.`;

  const wayToCopy = isStated
    ? `For another copy, remove "stack: ${stack}" from the playbook, and name each copy with --stack.`
    : 'For another copy, add --stack with a name of its own.';
  const check = mayLackStack ? wayToCopy : 'Check the stack, the variables and the playbook.';
  const hasKey = playbook.unprotect !== undefined;
  const where = `${hasKey ? 'the list unprotect in ' : ''}${playbook.path}`;
  const block = linesToPaste([...(hasKey ? [] : ['unprotect:']), ...urns.map((urn) => `  - ${yamlScalar(urn)}`)]);
  const hint = advice`${check} If you mean to delete, ${isJob ? '' : 'pass --prune, or '}add this to ${where}:${block}`;
  return diagnostic('MIX_UP', detail, { hint, source: { file: playbook.path, line: 1, column: 1, isWholeFile: true } });
}

function yamlScalar(urn: string): string {
  return /^[\w./:@-]*\w$/.test(urn) ? urn : JSON.stringify(urn);
}
