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
  if (undeclared === null || isLifted || context.isResumed || !runs.some(({ item }) => item.isPruned)) return;
  const { findMixUps } = await import('../deletion/mix-ups.ts');
  throwErrors(findMixUps(context, undeclared, runs).map((mixUp) => refusalOf(context, mixUp)));
}

const CAUSES: Readonly<Record<MixUp['sign']['kind'], string>> = {
  moved: 'The variables may be those of another stack.',
  renamed: 'The variables may be those of another stack.',
  empty_loop: 'A variable or a data file may be empty by mistake.',
  most_steps: 'The variables may be wrong, or this may be another playbook with the same metadata.name.',
};

function refusalOf({ ports, ownership }: Planning, { stack, playbook, sign, toList }: MixUp): Diagnostic {
  const { namesStack = true, values = null, isJob = false } = ports.invocation ?? {};
  const hasOtherStacks = ports.listedStacks !== undefined || stacksOf(ownership.model).length > 1;
  const mayLackStack = !namesStack && (values !== null || hasOtherStacks);
  const owner = stack === UNSCOPED ? 'the resources that have no stack' : `stack ${stack}`;
  const cause = mayLackStack
    ? `--stack may be missing: this run ${values === null ? 'is for' : `applies ${values} to`} ${owner}.`
    : CAUSES[sign.kind];
  const urns = toList.map(({ urn }) => urn);
  const ofStack = mayLackStack || stack === UNSCOPED ? '' : ` of ${owner}`;
  const detail = sentence`${cause} In ${playbook.path}, ${sign.words}. The plan would delete ${resourceList(urns)}${ofStack}, so none of it is applied.`;

  const check = mayLackStack
    ? 'For another copy, add --stack with a name of its own.'
    : 'Check the stack, the variables and the playbook.';
  const hasKey = playbook.unprotect !== undefined;
  const where = `${hasKey ? 'the list unprotect in ' : ''}${playbook.path}`;
  const block = linesToPaste([...(hasKey ? [] : ['unprotect:']), ...urns.map((urn) => `  - ${yamlScalar(urn)}`)]);
  const hint = advice`${check} If you mean to delete, ${isJob ? '' : 'pass --prune, or '}add this to ${where}:${block}`;
  return diagnostic('MIX_UP', detail, { hint, source: { file: playbook.path, line: 1, column: 1, isWholeFile: true } });
}

function yamlScalar(urn: string): string {
  return /^[\w./:@-]*\w$/.test(urn) ? urn : JSON.stringify(urn);
}
