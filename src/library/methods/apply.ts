import { type Advice, advice, infra } from '../../core/advice.ts';
import { type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import { hasChanges, isPending, type PlanStep } from '../../core/documents/plan.ts';
import { policyErrorsOf } from '../../core/policies/findings.ts';
import { planView } from '../../views/model/verbs/plan.ts';
import { EXIT, type ExitCode, exitOfPlan, interruptedBy, strongest } from '../exit-codes.ts';
import { flagWords, PLAYBOOK_FLAGS, PRUNE_FLAGS } from '../flags.ts';
import { applyCommandFor, asPlanned, completeReport, pathWord } from '../hints/next-command.ts';
import { openPlaybook, openStoredPlan } from '../playbooks/open.ts';
import { inStack } from '../playbooks/stacks.ts';
import { changedPlaybookWarning, reviewedPlan } from '../playbooks/stored-plan.ts';
import { applyPlan } from '../run/apply-plan.ts';
import type { Call, Method } from '../run/call.ts';
import { makePlan, type PlaybookRun, runPlaybook } from '../run/playbook-run.ts';

export const method: Method = {
  flags: ['confirm', ...PLAYBOOK_FLAGS, ...PRUNE_FLAGS, 'replaces', 'preflight', 'maxAgeMs'],
  // A digest alone means its stored plan, whichever stack infra.yaml has as its default.
  run: async (call) => apply(call.flags.confirm !== null && call.flags.stack === null ? call : await inStack(call)),
};

/** The playbook is not loaded yet, so nothing tells whether a value of `--set` is secret. */
function planCommand({ operands, hasStackPlaybooks, flags }: Call): Advice {
  const playbooks = hasStackPlaybooks ? [] : operands.map(pathWord);
  const sets = flags.sets.flatMap((set) => ['--set', { placeholder: `${set.split('=', 1)[0]}=<value>` }]);
  return infra('plan', ...playbooks, ...flagWords(flags, 'stack', 'workloads'), ...sets);
}

async function apply(call: Call): Promise<ExitCode> {
  const { host, operands } = call;
  const { confirm, offline, maxAgeMs } = call.flags;
  const hasPlaybook = operands.length > 0;
  if (confirm === null && !(hasPlaybook && call.canAsk())) {
    const hint = hasPlaybook
      ? advice`run ${planCommand(call)}, review it, and confirm its digest`
      : infra('apply', '--confirm', { placeholder: '<digest>' });
    throw failure('CONFIRM_REQUIRED', 'Without --confirm, apply needs a playbook and a terminal to ask on.', hint);
  }
  if (offline) {
    const hint = advice`leave --offline out, or preview with ${infra('plan', '--offline')}`;
    throw failure('USAGE', '--offline: nothing can be applied without a network.', hint);
  }
  if (confirm === null) return runPlaybook(call, await openPlaybook(call), askAndApply);
  const loaded = await (hasPlaybook ? openPlaybook(call) : openStoredPlan(call, confirm));
  return runPlaybook(hasPlaybook ? call : asPlanned(call, loaded), loaded, async (run) => {
    const reviewed = await reviewedPlan(run, confirm);
    if (maxAgeMs !== null) requireSavedSince(reviewed?.savedAt ?? null, host.now() - maxAgeMs);
    if (!hasPlaybook && !(await mayApplyStoredFiles(run))) return declined(run);
    return applyPlan(run, { confirm, reviewed });
  });
}

/** Warns if the files have changed since the plan stored them. Only a person at a terminal is asked. */
async function mayApplyStoredFiles(run: PlaybookRun): Promise<boolean> {
  const warning = await changedPlaybookWarning(run);
  if (warning === null) return true;
  run.output.warnNow(warning);
  return !run.canAsk() || (await agreed(run, 'Apply the earlier plan all the same?'));
}

function requireSavedSince(savedAt: string | null, earliest: number): void {
  if (savedAt === null) {
    const detail = 'The plan is not in the plan store, so its age is unknown.';
    throw failure('PLAN_TOO_OLD', detail, 'plan again without --no-save');
  }
  if (Date.parse(savedAt) >= earliest) return;
  const detail = `The plan was made at ${savedAt}, longer ago than --max-age allows.`;
  throw failure('PLAN_TOO_OLD', detail, 'plan again and review the new plan');
}

/** On a terminal without a digest: shows the plan, asks, and applies only what was shown. */
async function askAndApply(run: PlaybookRun): Promise<ExitCode> {
  const reviewed = await makePlan(run);
  const { plan } = reviewed;
  const applyCommand = applyCommandFor('apply', run, false);
  run.output.preview((options) => planView(completeReport(run, plan), { ...options, applyCommand }));
  if (plan.digest === null) return run.output.failure(plan.steps.flatMap(whyUnread));
  const isRefused = plan.steps.some(({ preflight }) => preflight?.answer === 'no');
  if (isRefused || policyErrorsOf(plan.steps).length > 0 || !hasChanges(plan)) return exitOfPlan(plan, false);
  if (plan.steps.some(isPending) && !(await agreed(run, 'Apply exactly this?'))) return declined(run);
  return applyPlan(run, { confirm: plan.digest, reviewed });
}

function declined(run: PlaybookRun): ExitCode {
  run.output.log.note('Nothing was changed.');
  return strongest([EXIT.declined, interruptedBy(run.interruptedBy())]);
}

function agreed(run: PlaybookRun, question: string): Promise<boolean> {
  return run.agrees(question, run.request.settings.stop);
}

function whyUnread({ change, held, diagnostics, address, source }: PlanStep): readonly Diagnostic[] {
  if (change !== 'unknown' || held !== null) return [];
  const why = diagnostics[0] ?? diagnostic('AUTH_REQUIRED', 'The step has no usable auth.', { address, source });
  return [{ ...why, severity: 'error' }];
}
