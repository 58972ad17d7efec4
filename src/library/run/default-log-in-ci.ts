// A CI job's folder goes when the job ends. With the log in it, each job would start from an empty one, and so would
// never revoke or delete what has left the playbook.

import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { isPending } from '../../core/documents/plan.ts';
import { isOfNoetl } from '../../core/steps/step.ts';
import { stacksInLog } from '../../plan/passes/missing-log.ts';
import type { PlanRun } from '../../plan/plan-run.ts';
import { withLog } from '../wiring/logs.ts';
import { hasDefaultLogInCi } from '../workspace/workspace.ts';
import type { PlaybookRun } from './playbook-run.ts';

/** The refusal of a plan that would start a stack in such a log. A log that has the stack has outlived a job. */
export async function refusalOfDefaultLog(run: PlaybookRun, target: string, planned: PlanRun): Promise<Diagnostic[]> {
  const { host, loaded } = run;
  if (run.command === 'destroy' || !hasDefaultLogInCi(host, loaded, loaded.options.emulator)) return [];
  const written = planned.plan.steps
    .filter(isPending)
    .flatMap(({ address }) => planned.steps.get(address) ?? [])
    .filter(({ item }) => !isOfNoetl([loaded.playbook], item));
  if (written.length === 0) return [];
  // The logs of --read-eventlog say nothing about this one.
  const { model, openIntents, stackRows } = await withLog(run, loaded, (log) => log.read(target));
  const logged = stacksInLog(model, openIntents, stackRows);
  const lacking = [...new Set(written.map(({ stack }) => stack))].filter((stack) => !logged.has(stack));
  if (lacking.length === 0) return [];
  const detail = `This is a CI job, and the default event log has nothing of ${lacking.length === 1 ? 'stack' : 'the stacks'} ${shortList(lacking)}. That file goes with the job's folder, so later jobs would not revoke or delete what you remove. Nothing was sent.`;
  const hint = `Write eventlog: gs://BUCKET/infra in infra.yaml, or set INFRA_EVENTLOG. If the job's folder is kept, write eventlog: .infra/eventlog.jsonl.`;
  return [diagnostic('LOG_NOT_NAMED', detail, { hint })];
}
