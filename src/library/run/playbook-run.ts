import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import type { EngineEvent } from '../../core/documents/events.ts';
import type { ApplyReport, Plan } from '../../core/documents/plan.ts';
import { stackName } from '../../core/log/fold.ts';
import type { HasHistory } from '../../eventlog/history.ts';
import type { SharedPlans } from '../../eventlog/shared/plans.ts';
import type { EnginePorts, PlanRequest, PlanResult } from '../../plan/ports.ts';
import { planPlaybook } from '../../verbs/plan.ts';
import { planDocument } from '../../views/json/plan.ts';
import { planView } from '../../views/model/verbs/plan.ts';
import type { View } from '../../views/model/view.ts';
import { EXIT, type ExitCode, exitOfPlan, type SignalName, strongest } from '../exit-codes.ts';
import { applyCommandFor, completeEvent, completeHints, completeReport } from '../hints/next-command.ts';
import { keepPlan, keepSharedPlan } from '../playbooks/stored-plan.ts';
import { withPorts } from '../wiring/providers.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { type Call, runSettings } from './call.ts';
import { openPolicies } from './policies.ts';

/** A playbook verb with its providers and log open. */
export interface PlaybookRun extends Call {
  readonly loaded: LoadedPlaybook;
  readonly ports: EnginePorts & { readonly log: HasHistory };
  /** Null unless the log is shared. */
  readonly sharedPlans: SharedPlans | null;
  readonly request: PlanRequest;
  /** The signal that interrupted the run, if one did. */
  interruptedBy(): SignalName | null;
}

/** Opens providers and logs, runs `body`, and closes them. */
export async function runPlaybook(
  call: Call,
  opened: LoadedPlaybook,
  body: (run: PlaybookRun) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { command, output } = call;
  const { playbook, options, mayWrite } = opened;
  const stacks = [options.stack, ...[...playbook.steps, ...(playbook.defaults ?? [])].map(({ stack }) => stack)];
  const { policies, notices } = await openPolicies(call, opened.config, [...new Set(stacks)].map(stackName));
  const loaded = { ...opened, notices: [...opened.notices, ...notices] };
  // The last step of a provider may have left the playbook.
  if (options.prune ?? playbook.prune) await call.catalogues.loadAll();
  const inFlight = new Set<string>();
  const interrupts = call.listenForInterrupts(mayWrite, () => [...inFlight]);
  const settings = runSettings(call, loaded, interrupts);
  const verb = command === 'plan' || command === 'adopt' || command === 'destroy' ? command : 'apply';
  const request: PlanRequest = { verb, playbook, options, settings };
  const run = { ...call, loaded, request, interruptedBy: interrupts.received };
  const emit = (event: EngineEvent): void => {
    if (event.type === 'step_start') inFlight.add(event.address);
    else if (event.type === 'step_outcome') inFlight.delete(event.step.address);
    // Progress lines show no hints.
    output.emit(output.isStreaming ? completeEvent(run, event) : event);
  };
  const access = { mayWrite, readOnly: verb === 'adopt', signal: settings.abort };
  return withPorts({ call, workspace: loaded, playbooks: [loaded], ...access }, (ports, sharedPlans) =>
    body({ ...run, sharedPlans, ports: { ...ports, emit, policies, ...otherPlaybooksPort(call, loaded) } }).catch(
      (error: unknown) => {
        // A look-alike character is often the cause of the error.
        const causes = loaded.notices.filter(({ code }) => code === 'LOOK_ALIKE');
        throw new DiagnosticError(completeHints(run, [...diagnosticsOf(error), ...causes]));
      },
    ),
  ).finally(interrupts.dispose);
}

export function otherPlaybooksPort(call: Call, loaded: LoadedPlaybook | null): Pick<EnginePorts, 'otherPlaybooks'> {
  if (loaded === null || loaded.config.playbooks.length === 0) return {};
  return {
    otherPlaybooks: async () => (await import('../playbooks/other-playbooks.ts')).loadOtherPlaybooks(call, loaded),
  };
}

/** A verb's own section of a plan or an apply report: text for people, keys for JSON, and an exit code. */
export type Appendix = (
  shown: Plan | ApplyReport,
) => Promise<Readonly<{ addTo: (view: View) => View; keys: object; exit: ExitCode }>>;
export const NO_APPENDIX: Appendix = async () => ({ addTo: (view) => view, keys: {}, exit: EXIT.done });

export async function makePlan({ ports, request, loaded }: PlaybookRun): Promise<PlanResult> {
  const { plan, ...rest } = await planPlaybook(ports, request);
  return { ...rest, plan: { ...plan, diagnostics: [...loaded.notices, ...plan.diagnostics] } };
}

/** Plans, stores the plan unless `--no-save` is given, and prints it. */
export async function printPlan(run: PlaybookRun, appendix = NO_APPENDIX): Promise<ExitCode> {
  const { save, share, detailedExitcode } = run.flags;
  if (share && run.loaded.eventlog.kind !== 'shared')
    throw failure('USAGE', '--share needs a shared log.', 'give --eventlog a gs://, s3:// or postgres:// URL');
  const result = await makePlan(run);
  if (share) await keepSharedPlan(run, result, 'plan');
  if (save) await keepPlan(run.loaded, result, run.host.now());
  const plan = completeReport(run, result.plan);
  const { addTo, keys, exit } = await appendix(plan);
  await run.output.result(plan, {
    view: (options) =>
      addTo(planView(plan, { ...options, applyCommand: applyCommandFor(plan.command, run, save || share) })),
    json: () => ({ ...planDocument(plan), ...keys }),
  });
  return strongest([exitOfPlan(plan, detailedExitcode, run.interruptedBy()), exit]);
}
