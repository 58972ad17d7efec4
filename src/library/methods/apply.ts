import { type Advice, advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import { hasChanges, hasWork, type Plan, type PlanStep } from '../../core/documents/plan.ts';
import { policyErrorsOf } from '../../core/policies/findings.ts';
import { lazily } from '../../core/values/value.ts';
import type { CheckedApply } from '../../verbs/apply.ts';
import { questionAbout } from '../../views/text.ts';
import { MethodFailure } from '../caller.ts';
import { flagWords, hasSeveralStacks, STACKS_FLAGS } from '../flags.ts';
import { refusePlanFile } from '../hints/missing-playbook.ts';
import { applyCommandFor, asPlanned, completeReport, pathWord } from '../hints/next-command.ts';
import { openSelected, openStoredStacks } from '../playbooks/load-joined-stacks.ts';
import { noteApply } from '../playbooks/no-op-applies.ts';
import { openStoredPlan } from '../playbooks/open.ts';
import { inStack, withUsualPlaybook } from '../playbooks/resolve-stack-flag.ts';
import { keepPlan, reviewedPlan } from '../playbooks/stored-plan.ts';
import { type Applied, applyPlan } from '../run/apply-plan.ts';
import type { Call } from '../run/call.ts';
import { makePlan, type PlaybookRun, runPlaybook } from '../run/playbook-run.ts';

/** Only a caller with a prompter gets a result without a report. */
type ApplyResult =
  | Applied
  /** The person said no. */
  | { readonly kind: 'declined' }
  /** The plan that the prompter showed has nothing to apply, or the preflight or a policy refuses it. */
  | { readonly kind: 'shown'; readonly plan: Plan };

export async function apply(given: Call): Promise<ApplyResult> {
  // A digest alone means its stored plan, whichever stack infra.yaml has as its default.
  const isDigestAlone = given.flags.confirm !== null && given.flags.stack === null && !hasSeveralStacks(given.flags);
  await refusePlanFile(given);
  const named = given.flags.confirm === null ? await withUsualPlaybook(given) : given;
  const call = isDigestAlone ? given : await inStack(named);
  const { host, playbooks } = call;
  const { confirm, offline, maxAgeMs } = call.flags;
  const hasPlaybook = playbooks.length > 0 || hasSeveralStacks(call.flags);
  if (confirm === null && !(hasPlaybook && call.prompter?.canAsk())) {
    const hint = hasPlaybook
      ? advice`run ${planCommand(call)}, review it, and confirm its digest`
      : infra('apply', '--confirm', { placeholder: '<digest>' });
    throw failure('CONFIRM_REQUIRED', 'Without --confirm, apply needs a playbook and a terminal to ask on.', hint);
  }
  if (offline) {
    const hint = advice`leave --offline out, or preview with ${infra('plan', '--offline')}`;
    throw failure('USAGE', '--offline: nothing can be applied without a network.', hint);
  }
  if (confirm === null) return runPlaybook(call, await openSelected(call), askAndApply);
  const loaded = await (hasPlaybook ? openSelected(call) : openStoredPlan(call, confirm, openStoredStacks));
  return runPlaybook(hasPlaybook ? call : asPlanned(call, loaded), loaded, async (run): Promise<ApplyResult> => {
    const reviewed = await reviewedPlan(run, confirm);
    if (maxAgeMs !== null) requireSavedSince(reviewed?.savedAt ?? null, host.now() - maxAgeMs);
    const [objections, approval] = [await objectionsOfJob(run), approvalOfJob(run)];
    return applyPlan(run, { confirm, reviewed, objections, approval, successOf: call.successOf });
  });
}

/** Only `infra ci apply` has `--latest`. */
async function objectionsOfJob(run: PlaybookRun) {
  const { latest } = run.flags;
  return latest === null ? undefined : (await import('./ci/late-job.ts')).objectionsOfLatest(run, latest);
}

function approvalOfJob(run: PlaybookRun): CheckedApply['approval'] {
  const { approval, flags, ports } = run;
  const hashOfFiles = lazily(async () => (await import('../run/reviewed-files.ts')).hashOfFiles(run));
  return approval && { ...approval, hashOfFiles, mayApplyRest: flags.latest !== null, history: ports.log };
}

/** The playbook is not loaded yet, so nothing tells whether a value of `--set` is secret. */
function planCommand({ playbooks: paths, hasStackPlaybooks, flags }: Call): Advice {
  const playbooks = hasStackPlaybooks ? [] : paths.map(pathWord);
  const sets = flags.sets.flatMap((set) => ['--set', { placeholder: `${set.split('=', 1)[0]}=<value>` }]);
  return infra('plan', ...playbooks, ...flagWords(flags, 'stack', ...STACKS_FLAGS, 'workloads'), ...sets);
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
async function askAndApply(run: PlaybookRun): Promise<ApplyResult> {
  const reviewed = await makePlan(run);
  const { plan } = reviewed;
  run.prompter?.showPlan(completeReport(run, plan), applyCommandFor('apply', run, false));
  if (plan.digest === null) throw new MethodFailure(plan.steps.flatMap(whyUnread));
  const isRefused = plan.steps.some(({ preflight }) => preflight?.answer === 'no');
  const isIdle = !hasChanges(plan) && !(reviewed.onlyRefreshes && run.ports.log.writable);
  if (isRefused || policyErrorsOf(plan.steps).length > 0) return { kind: 'shown', plan };
  if (isIdle) {
    await keepPlan(run, reviewed);
    noteApply(run.loaded, plan, run.host.now());
    return { kind: 'shown', plan };
  }
  const agrees = () => run.prompter?.agrees(questionAbout(plan, 'Apply exactly this?'), run.request.settings.stop);
  if (hasWork(plan) && (await agrees()) !== true) return { kind: 'declined' };
  return applyPlan(run, { confirm: plan.digest, reviewed });
}

function whyUnread({ change, held, diagnostics, address, source }: PlanStep): readonly Diagnostic[] {
  if (change !== 'unknown' || held !== null) return [];
  const why = diagnostics[0] ?? diagnostic('AUTH_REQUIRED', 'The step has no usable auth.', { address, source });
  return [{ ...why, severity: 'error' }];
}
