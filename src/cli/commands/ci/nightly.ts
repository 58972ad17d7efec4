// `ci drift` and `ci orphans`. Findings go into the issue, so the job fails only if its check did.
import { failure } from '../../../core/diagnostics.ts';
import { listAt } from '../../../core/values/value.ts';
import { DRIFT, FindingsIssue, type IssueTopic, UNOWNED } from '../../../forge/findings-issue.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import { renderMarkdown } from '../../../views/markdown/render.ts';
import { endingTexts } from '../../../views/model/ending.ts';
import { commentView, issueView } from '../../../views/model/watching/nightly-issue.ts';
import type { NightReport } from '../../command.ts';
import { hasFlag, type Job } from './job-flags.ts';
import { isComplete, runVerb } from './run-verb.ts';

export function drift(job: Job): Promise<ExitCode> {
  const words = job.words.filter((word) => word !== '--unapplied');
  const findsUnapplied = words.length < job.words.length;
  if (findsUnapplied && hasFlag(words, '--from-terraform'))
    throw failure('USAGE', "--unapplied plans playbooks, and can't plan Terraform's states.", 'leave --unapplied out');
  return check(job, DRIFT, words.includes('--grants') ? words : ['--grants', ...words], findsUnapplied);
}

export function orphans(job: Job): Promise<ExitCode> {
  return check(job, UNOWNED, job.words);
}

async function check(
  job: Job,
  subject: IssueTopic,
  words: readonly string[],
  findsUnapplied = false,
): Promise<ExitCode> {
  const { command } = subject;
  if (words.some((word) => /^--known(=|$)/.test(word)))
    throw failure('USAGE', `infra ci ${command} keeps the known findings in its issue.`, 'leave --known out');
  const issue = await FindingsIssue.find(job.forge, subject, job.name);
  const reports: NightReport[] = [];
  const watch = { known: issue.known, findsUnapplied, take: (one: NightReport) => reports.push(one) };
  const { code, json } = await runVerb(job, command, words, watch);
  const [report] = reports;
  if (report === undefined) return code;
  if (subject === DRIFT && isComplete(code) && listAt(json, 'resources').length === 0)
    throw failure('USAGE', 'The drift check found no resource to compare.', "give --stack the playbook's own stack");
  const done = await issue.track({
    ...report.night,
    spentIgnores: report.spentIgnores,
    failsJob: !isComplete(code),
    body: (lives, room) => renderMarkdown(issueView(report, lives), { command, room }),
    comment: (lives, untold) => renderMarkdown(commentView(report, lives, untold), { command }),
  });
  for (const line of endingTexts({ summary: done, gaps: report.gaps })) job.runner.say(line);
  return isComplete(code) ? EXIT.done : code;
}
