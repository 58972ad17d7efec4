import { advice, finished, hinted, infra } from '../../core/advice.ts';
import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import { isPending, type Plan } from '../../core/documents/plan.ts';
import { sha256Hex } from '../../core/values/value.ts';
import type { ApplyRequest, PlanResult } from '../../plan/ports.ts';
import { applyPlaybook } from '../../verbs/apply.ts';
import { applyDocument } from '../../views/json/plan.ts';
import { applyView } from '../../views/model/verbs/apply.ts';
import { type ExitCode, exitOfApply, exitOfDiagnostics, strongest } from '../exit-codes.ts';
import { applyCommandFor, completeCommands, completeHints, completeReport } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { inStack } from '../playbooks/stacks.ts';
import { keepPlan, keepSharedPlan, reviewedPlan } from '../playbooks/stored-plan.ts';
import { readConfiguration } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import type { Call } from './call.ts';
import { type Appendix, NO_APPENDIX, type PlaybookRun, printPlan, runPlaybook } from './playbook-run.ts';

/** A verb's own part of a run. */
export interface VerbPart {
  readonly appendix: Appendix;
  /** Throws DiagnosticError to stop a confirmed plan before its first step. */
  check?(plan: Plan): Promise<void>;
}

const NO_PART: VerbPart = { appendix: NO_APPENDIX };

/** Runs `adopt` or `destroy`: prints the plan, or applies it if `--confirm` is given. */
export async function planOrApply(given: Call, partOf?: (run: PlaybookRun) => VerbPart): Promise<ExitCode> {
  const { offline, confirm } = given.flags;
  if (offline) throw failure('USAGE', `--offline: infra ${given.command} has to read the live resources.`);
  const { call, loaded } = await open(given);
  return runPlaybook(call, call.flags.write ? await coveringFiles(call, loaded) : loaded, async (run) => {
    if (confirm === null) return printPlan(run, partOf?.(run).appendix);
    return applyPlan(run, { confirm, reviewed: await reviewedPlan(run, confirm) }, partOf?.(run));
  });
}

/** The edit of `--write` follows from the files and the plan, so the digest covers both. */
async function coveringFiles({ host }: Call, loaded: LoadedPlaybook): Promise<LoadedPlaybook> {
  const { editableFiles } = await import('../../playbook/edit/accept.ts');
  const hashes = editableFiles(loaded.fullSource, host.cwd).map(({ path, text }) => [path, sha256Hex(text)]);
  return { ...loaded, options: { ...loaded.options, editedFiles: Object.fromEntries(hashes) } };
}

/** An ephemeral stack is destroyed from the log, unless playbooks are given: its branch may be gone. */
async function open(given: Call) {
  const config = given.command === 'destroy' && given.operands.length === 0 ? await readConfiguration(given) : null;
  if (config?.selected?.isEphemeral) {
    const call = { ...given, flags: { ...given.flags, stack: config.selected.name } };
    return { call, loaded: await (await import('../playbooks/stack-from-log.ts')).openStackFromLog(call, config) };
  }
  const call = await inStack(given);
  return { call, loaded: await openPlaybook(call) };
}

interface Confirmed {
  readonly confirm: string;
  readonly reviewed: (PlanResult & { readonly savedAt?: string }) | null;
}

/** Applies a confirmed plan, and prints the report or the refusal. */
export async function applyPlan(
  run: PlaybookRun,
  confirmed: Confirmed,
  { appendix, check } = NO_PART,
): Promise<ExitCode> {
  const { loaded, host, output } = run;
  const request: ApplyRequest = {
    ...run.request,
    ...confirmed,
    keepPlan: async (result) => {
      await check?.(result.plan);
      await keepPlan(loaded, result, host.now());
      // Another machine needs the plan to resume. Applying does not make the review any younger.
      if (result.plan.steps.some(isPending)) await keepSharedPlan(run, result, 'apply', confirmed.reviewed?.savedAt);
    },
  };
  const result = await applyPlaybook(run.ports, request);
  if (result.kind === 'refused') {
    const reasons = loaded.options.emulator ? result.diagnostics.map(withEmulatorHint) : result.diagnostics;
    await output.failure(completeHints(run, reasons), result.differences);
    return exitOfDiagnostics(reasons, run.interruptedBy());
  }
  const diagnostics = [...loaded.notices, ...result.report.diagnostics];
  const report = completeReport(run, { ...result.report, diagnostics });
  const applyCommand = applyCommandFor(report.command, run, true);
  const recoverCommand = completeCommands(run, infra('recover'));
  const { addTo, keys, exit } = await appendix(report);
  await output.result(report, {
    view: (options) => addTo(applyView(report, { ...options, applyCommand, recoverCommand })),
    json: () => ({ ...applyDocument(report), ...keys }),
  });
  return strongest([exitOfApply(report, run.interruptedBy()), exit]);
}

/** The emulator keeps the organisation name of its first run, so a changed guard needs a reset. */
function withEmulatorHint(item: Diagnostic): Diagnostic {
  if (item.code !== 'GUARD' || item.hint !== null || !/ is called ".*", but the guard pins /s.test(item.detail))
    return item;
  const hint = advice`${finished('infra emulator reset')}: the emulator still has the organisation of an earlier run`;
  return { ...item, ...hinted(hint) };
}
