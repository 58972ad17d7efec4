// Tells a pipeline whose access `init` derives how to get what its account lacks. Other pipelines get no error from here.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hintText } from '../../../core/command-hints.ts';
import {
  type Code,
  type Diagnostic,
  DiagnosticError,
  detailText,
  detailWithUses,
  diagnostic,
} from '../../../core/diagnostics.ts';
import { ACCESS_FILE } from '../../../playbook/config/pipeline-access.ts';
import { wayOnAfter } from '../../../views/model/plan/way-on.ts';
import { escapeText } from '../../../views/text.ts';
import type { CommandResult } from '../../command.ts';
import { writtenBootstrap } from '../init/bootstrap-name.ts';
import type { JobRequest } from './job-flags.ts';
import { appliedIn, diagnosticsIn } from './run-verb.ts';

const RUN_AGAIN = 'run this job again';
const CANNOT_READ = "The apply would refuse this plan, because the job can't read all of its resources.";

export function missingReads(job: JobRequest, plan: CommandResult): Promise<Diagnostic | null> {
  return remedyFor(job, diagnosticsIn(plan), 'READ_PERMISSION_MISSING', CANNOT_READ);
}

/** A cloud that can't be asked for a permission only denies the read. That blocks the step, which fails the job. */
export async function deniedReads(job: JobRequest, plan: CommandResult): Promise<string | null> {
  const blocked =
    plan.report?.steps.flatMap(({ change, diagnostics }) => (change === 'blocked' ? diagnostics : [])) ?? [];
  const denied = await remedyFor(job, blocked, 'PERMISSION_DENIED', CANNOT_READ);
  return denied && commentOn(denied);
}

/** Throws DiagnosticError if the preflight has stopped the apply. After a denied write, the apply's exit code stays. */
export async function explainMissingWrites(job: JobRequest, result: CommandResult): Promise<void> {
  const found = diagnosticsIn(result);
  const account = job.host.env['INFRA_SERVICE_ACCOUNT'] || "The job's account";
  const lead = `${account} can't apply this plan, so nothing was changed.`;
  const refused = await remedyFor(job, found, 'PREFLIGHT_REFUSED', lead);
  if (refused !== null) throw new DiagnosticError([refused]);
  const report = appliedIn(result);
  const rerun =
    report && wayOnAfter(report) === 'new_plan' ? 'open a new pull request: the rest needs a new plan' : RUN_AGAIN;
  const denied = await remedyFor(job, found, 'PERMISSION_DENIED', `${account} lacks access.`, rerun);
  if (denied !== null) job.runner.say(escapeText(`${detailText(denied)} ${hintText(denied.hint ?? '')}`));
}

/** The plan below it has each permission. */
export function commentOn({ hint }: Diagnostic): string {
  return `**Don't merge yet: the pipeline lacks access.** ${hintText(hint ?? '')}`;
}

/** A planner may not list a bucket's objects. The job passes, since nothing else could prune an empty bucket. */
export function uncheckedDeletes(plan: CommandResult): string | null {
  if (detailsOf(diagnosticsIn(plan), 'DELETE_UNCHECKED').length === 0) return null;
  return "**Check before you merge: this job can't see whether a resource to delete is empty and unused.** If it is not, this apply and every later one will fail. Follow the plan's warning first, or keep the resource's step.";
}

function detailsOf(diagnostics: readonly Diagnostic[], code: Code): readonly string[] {
  return diagnostics
    .filter((found) => underlyingCode(found) === code)
    .map((found) => hintText(detailWithUses(found, found.source)));
}

/** A denied write is `OUTCOME_UNKNOWN` on a cloud whose errors don't prove that nothing has changed. */
function underlyingCode({ code, reason }: Diagnostic) {
  return reason === 'denied' ? 'PERMISSION_DENIED' : code;
}

async function remedyFor(
  { host: { cwd } }: JobRequest,
  found: readonly Diagnostic[],
  code: Code,
  lead: string,
  rerun = RUN_AGAIN,
) {
  const details = detailsOf(found, code);
  if (details.length === 0 || !existsSync(join(cwd, ACCESS_FILE))) return null;
  const bootstrap = await writtenBootstrap(cwd);
  if (bootstrap === null) return null;
  const hint = `For missing access, run \`infra init --access\`, add any grants that it leaves to you, have an administrator apply ${bootstrap}.yaml, and ${rerun}.`;
  return diagnostic(code, [lead, ...new Set(details)].join(' '), { severity: 'error', hint });
}
