// `ci plan --latest`: without a test merge, a job plans the branch alone, which may lack another merge's change.
import { failure, shortList } from '../../../core/diagnostics.ts';
import { selectedForJob } from '../../../core/documents/stack-selection.ts';
import { publishPlan } from '../../../forge/plan-comment.ts';
import { code } from '../../../views/markdown/escape.ts';
import type { Job } from './job-flags.ts';

/** Replaces the comment by one without a digest, and throws DiagnosticError (DIGEST_STALE). */
export async function requireCurrentBranch(job: Job, notices: readonly string[]): Promise<void> {
  const selected = job.selection === undefined ? [] : selectedForJob(job.selection);
  const behind = selected.flatMap(({ name, behindTip }) => (behindTip === null ? [] : { name, path: behindTip.path }));
  if (behind.length === 0) return;
  const why = (quote: (text: string) => string) => {
    const files = shortList([...new Set(behind.map(({ path }) => quote(path)))]);
    const stacks = shortList(behind.map(({ name }) => quote(name)));
    return `Another merge has changed ${files} for ${stacks}. This branch lacks that change, so its plan could never be applied.`;
  };
  const markdown = [...notices, `**Rebase this branch.** ${why(code)}`].join('\n\n');
  job.runner.say(await publishPlan(job.forge, job.name, { markdown, digest: null }));
  throw failure('DIGEST_STALE', why(String), 'rebase the branch, and review its new plan');
}
