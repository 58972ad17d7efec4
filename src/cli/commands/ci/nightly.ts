// `ci drift` and `ci orphans`. Findings go into the issue, so the job fails only if its check did.
import { failure } from '../../../core/diagnostics.ts';
import { DRIFT, FindingsIssue, type IssueTopic, UNOWNED } from '../../../forge/findings-issue.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import { renderMarkdown } from '../../../views/markdown/render.ts';
import { endingTexts } from '../../../views/model/ending.ts';
import { commentView, issueView } from '../../../views/model/watching/nightly-issue.ts';
import type { NightReport } from '../../command.ts';
import { type JobCommand, withFlags } from './job-command.ts';
import type { Job } from './job-flags.ts';
import { isComplete, runVerb } from './run-verb.ts';

export function drift(job: Job): Promise<ExitCode> {
  const { unapplied, fromTerraform } = job.command.flags;
  if (unapplied && fromTerraform.length > 0)
    throw failure('USAGE', "--unapplied plans playbooks, and can't plan Terraform's states.", 'leave --unapplied out');
  return check(job, DRIFT, withFlags(job.command, { grants: true }));
}

export function orphans(job: Job): Promise<ExitCode> {
  return check(job, UNOWNED, job.command);
}

async function check(job: Job, subject: IssueTopic, line: JobCommand): Promise<ExitCode> {
  const { command } = subject;
  if (line.flags.known !== null)
    throw failure('USAGE', `infra ci ${command} keeps the known findings in its issue.`, 'leave --known out');
  const issue = await FindingsIssue.find(job.forge, subject, job.name);
  const reports: NightReport[] = [];
  const watch = { known: issue.known, take: (one: NightReport) => reports.push(one) };
  const { code } = await runVerb(job, command, line, watch);
  const [report] = reports;
  if (report === undefined) return code;
  if (report.hasNoResource && isComplete(code))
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
