// `infra ci drift --unapplied`. Each stack is planned by itself, so that one failed plan hides no other stack.
import { type Diagnostic, diagnosticsOf, failure } from '../../../core/diagnostics.ts';
import type { DriftReport } from '../../../core/documents/reports.ts';
import { lazily } from '../../../core/values/value.ts';
import { isTargeted } from '../../../ownership/identity/target-selection.ts';
import { allNeedsOf } from '../../../playbook/config/stacks.ts';
import {
  type Comparison,
  type StackPlan,
  unappliedIn,
  unloadedStack,
  withChanges,
} from '../../../verbs/drift/unapplied.ts';
import { SILENT_LISTENER } from '../../caller.ts';
import type { HintContext } from '../../hints/next-command.ts';
import { openSelected } from '../../playbooks/load-joined-stacks.ts';
import { inStack } from '../../playbooks/resolve-stack-flag.ts';
import type { Call } from '../../run/call.ts';
import { makePlan, withPlaybookRun } from '../../run/playbook-run.ts';
import { watchOptions } from '../../run/watch-options.ts';
import { hasLogOnStdin, type Workspace } from '../../workspace/workspace.ts';

export async function withUnapplied(
  call: Call & HintContext,
  workspace: Workspace,
  report: DriftReport,
  unloaded: ReadonlyMap<string, readonly Diagnostic[]>,
): Promise<DriftReport> {
  if (hasLogOnStdin(workspace))
    throw failure('USAGE', "--unapplied reads the log once for each stack, so it can't be on stdin.");
  const { ignores, now } = await watchOptions(call, workspace);
  const { catalogues, flags, known = [] } = call;
  const comparison: Comparison = { report, ignores, now, catalogues, isTargeted: isTargeted(flags) };
  const planning = planningCall(call);
  if (report.stacks === undefined)
    return withChanges(report, [unappliedIn(comparison, await tryPlan(planning, flags.stack))], known);
  const selected = report.stacks;
  const found = [...unloaded].map(([stack, errors]) => unloadedStack(stack, errors));
  // One at a time, so that `--parallelism` holds for the whole job.
  for (const stack of selected) {
    const planOf = (stacks: readonly string[]) =>
      tryPlan({ ...planning, flags: { ...planning.flags, all: false, environments: [], stacks } }, stack);
    const alone = await planOf([stack]);
    // The apply job plans it with its needs. They may have an output to publish, or have uploaded code to deploy.
    const awaitsNeeds = alone.plan?.steps.some(({ diagnostics }) => diagnostics.some(isOlderSource)) ?? true;
    const needs = [...allNeedsOf(workspace.config.project?.stacks ?? new Map(), stack)];
    const joined = awaitsNeeds ? needs.filter((one) => selected.includes(one)) : [];
    const together = joined.length === 0 ? alone : await planOf([...joined, stack]);
    found.push(unappliedIn(comparison, together.plan === null ? alone : together));
  }
  return withChanges(report, found, known);
}

const isOlderSource = ({ code }: Diagnostic) => code === 'OLDER_SOURCE';

function planningCall(call: Call): Call {
  const interrupts = lazily(() => call.listenForInterrupts(false));
  return {
    ...call,
    command: 'plan',
    // A target of `drift` may name a resource that no plan has.
    flags: { ...call.flags, targets: [], excludes: [] },
    listener: SILENT_LISTENER,
    listenForInterrupts: interrupts,
    mayLackSecrets: true,
  };
}

/** Stores nothing. */
async function tryPlan(given: Call, stack: string | null): Promise<StackPlan> {
  try {
    const call = await inStack(given);
    const { plan } = await withPlaybookRun(call, await openSelected(call), makePlan);
    return { stack, plan, diagnostics: plan.diagnostics };
  } catch (error) {
    return { stack, plan: null, diagnostics: diagnosticsOf(error) };
  }
}
