import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import type { ApplyReport, Plan } from '../../core/plan.ts';
import type { ApplyResult } from '../../plan/ports.ts';
import { applyPlaybook } from '../../verbs/apply.ts';
import { planPlaybook } from '../../verbs/plan.ts';
import { renderApply } from '../../views/human/apply.ts';
import { applyDocument } from '../../views/json/apply.ts';
import { isSet, text } from '../command.ts';
import { planResult, withNotices } from '../commands/plan.ts';
import { type ExitCode, exitOfApply, exitOfDiagnostics, exitOfPlan, strongest } from '../exit-codes.ts';
import { applyCommandFor, completeCommands, completeHints } from '../output/next-command.ts';
import type { Addition } from '../output/output.ts';
import { keepPlan, openPlaybook, reviewedPlan } from '../project/project.ts';
import type { Workflow, WorkflowCall } from './types.ts';
import { withPorts } from './workflow.ts';

/** A verb's additions to the output and exit code of a plan or an apply. */
export interface VerbView {
  /** `detailed` is `--detailed-exitcode`. */
  exitOfPlan(plan: Plan, detailed: boolean): ExitCode;
  exitOfReport(report: ApplyReport): ExitCode;
  more(workflow: Workflow, shown: Plan | ApplyReport): Addition | null;
}

/** Runs `adopt` or `destroy`: prints the plan, or applies it if `--confirm` is given. */
export async function runConfirmed(call: WorkflowCall, view: VerbView): Promise<ExitCode> {
  if (call.flags.offline)
    throw new DiagnosticError([
      diagnostic('USAGE', `--offline: infra ${call.command} has to read the live resources.`),
    ]);
  const confirm = text(call.invocation.options, 'confirm') ?? null;
  const project = await openPlaybook(call, call.invocation.operands, 'trusted');
  return withPorts(call, project, (workflow) =>
    confirm === null ? preview(workflow, view) : applyConfirmed(workflow, confirm, view),
  );
}

async function preview(workflow: Workflow, view: VerbView): Promise<ExitCode> {
  const { output, invocation, ports, request, project } = workflow;
  const result = withNotices(await planPlaybook(ports, request), project.notices);
  const saved = invocation.options['save'] !== false;
  if (saved) await keepPlan(project, result, workflow.host.now());
  const shown = planResult(workflow, result, saved);
  const added = view.more(workflow, result.plan);
  await output.result({
    ...shown,
    human: (options) => shown.human(options) + (added?.human(options) ?? ''),
    document: () => ({ ...shown.document(), ...added?.document() }),
  });
  const detailed = isSet(invocation.options, 'detailedExitcode');
  const signal = workflow.interruptedBy();
  return strongest([exitOfPlan(result.plan, detailed, signal), view.exitOfPlan(result.plan, detailed)]);
}

async function applyConfirmed(workflow: Workflow, confirm: string, view: VerbView): Promise<ExitCode> {
  const { project, ports, request } = workflow;
  const result = await applyPlaybook(ports, {
    ...request,
    confirm,
    reviewed: await reviewedPlan(project, confirm),
    keepPlan: (plan) => keepPlan(project, plan, workflow.host.now()),
  });
  const code = await printApplied(workflow, result, (report) => view.more(workflow, report));
  return result.kind === 'applied' ? strongest([code, view.exitOfReport(result.report)]) : code;
}

/** Prints the result of a confirmed plan. `more` adds a verb's own section to the report. */
export async function printApplied(
  workflow: Workflow,
  result: ApplyResult,
  more: (report: ApplyReport) => Addition | null = () => null,
): Promise<ExitCode> {
  if (result.kind === 'refused') {
    const diagnostics = workflow.project.options.emulator
      ? result.diagnostics.map(withEmulatorHint)
      : result.diagnostics;
    await workflow.output.failure(completeHints(workflow, diagnostics), result.differences);
    return exitOfDiagnostics(result.diagnostics, workflow.interruptedBy());
  }
  const report = completeHints(workflow, {
    ...result.report,
    diagnostics: [...workflow.project.notices, ...result.report.diagnostics],
  });
  const recoverCommand = completeCommands(workflow, 'infra recover');
  const verb = report.command === 'plan' ? 'apply' : report.command;
  const applyCommand = applyCommandFor(verb, workflow, true);
  const added = more(report);
  await workflow.output.result({
    diagnostics: report.diagnostics,
    steps: report.steps,
    human: (options) =>
      renderApply(report, { ...options, applyCommand, recoverCommand }) + (added?.human(options) ?? ''),
    document: () => ({ ...applyDocument(report), ...added?.document() }),
  });
  return exitOfApply(report, workflow.interruptedBy());
}

/** The emulator keeps the organisation name of its first run, so a changed guard needs a reset. */
function withEmulatorHint(item: Diagnostic): Diagnostic {
  if (item.code !== 'GUARD' || item.hint !== null || !/ is called ".*", but the guard pins /s.test(item.detail))
    return item;
  return { ...item, hint: 'infra emulator reset: the emulator still has the organisation of an earlier run' };
}
