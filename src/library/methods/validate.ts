// `infra validate` makes offline plans without a log, and keeps only their errors and warnings.

import { hintText } from '../../core/command-hints.ts';
import { type Code, type Diagnostic, diagnosticsOf, isError, problemKey } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { ValidateReport } from '../../core/documents/reports.ts';
import { uncheckedIn } from '../../core/steps/needed-outputs.ts';
import { skippedLog } from '../../eventlog/stand-in-logs.ts';
import { isPattern, orderOfStacks } from '../../playbook/config/stacks.ts';
import { isOfUnusedSet } from '../../playbook/render/workload.ts';
import { InvalidPlaybooks, SILENT_LISTENER } from '../caller.ts';
import { type Flags, hasSeveralStacks } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { openSelected } from '../playbooks/load-joined-stacks.ts';
import { inStack, withUsualPlaybook } from '../playbooks/resolve-stack-flag.ts';
import type { Call } from '../run/call.ts';
import { makePlan, withPlaybookRun } from '../run/playbook-run.ts';
import { readConfiguration, stackNames } from '../workspace/configuration.ts';

/** These say only that no cloud, log or credential was read. */
const OF_EVERY_OFFLINE_PLAN: ReadonlySet<string> = new Set<Code>([
  'UNDECIDED',
  'POLICY_UNDECIDED',
  'NEEDS_UNKNOWN',
  'LOG_SKIPPED',
  'REMOVALS_UNKNOWN',
]);

/** The result of one offline plan. */
interface Checked extends ValidateReport {
  /** The stacks that a plan of several has left for later. */
  readonly deferred: readonly string[];
}

const NOTHING: Checked = { playbooks: [], stacks: [], steps: 0, unchecked: [], deferred: [], diagnostics: [] };

export async function validate(given: Call): Promise<{ readonly report: ValidateReport }> {
  const { listener } = given;
  const results = await checkSelected({
    ...(await withUsualPlaybook(given)),
    flags: { ...given.flags, offline: true, emulator: false },
    standInLog: skippedLog('', 'validate'),
    listener: { ...SILENT_LISTENER, warnNow: (found) => listener.warnNow(found) },
  });
  const diagnostics = distinct(results.flatMap((result) => result.diagnostics));
  if (diagnostics.some(isError)) {
    const { explainMistakes } = await import('../hints/playbook-mistakes.ts');
    throw new InvalidPlaybooks(completeHints(given, await explainMistakes(diagnostics)));
  }
  const all = (key: 'playbooks' | 'stacks' | 'unchecked') => [...new Set(results.flatMap((result) => result[key]))];
  const steps = results.reduce((sum, result) => sum + result.steps, 0);
  const report = {
    playbooks: all('playbooks'),
    stacks: all('stacks'),
    steps,
    unchecked: all('unchecked'),
    diagnostics: completeHints(given, diagnostics),
  };
  listener.stream({ type: 'summary', summary: { playbooks: report.playbooks.length, steps } });
  return { report };
}

/** Without a selection: the lasting stacks in one plan, and then each of the others. */
async function checkSelected(call: Call): Promise<readonly Checked[]> {
  const { flags, playbooks } = call;
  const hasValues = flags.sets.length > 0 || flags.workloads.length > 0;
  const isSelected = playbooks.length > 0 || flags.stack !== null || hasSeveralStacks(flags);
  const config = isSelected ? null : await readConfiguration(call);
  const names = config === null ? [] : stackNames(config);
  // A plan of several stacks takes no values from the command line.
  const joined = config?.project && !hasValues ? orderOfStacks(config.project.stacks) : [];
  const first =
    names.length === 0 || joined.length > 0 ? await check(call, joined.length > 0 ? { all: true } : {}) : NOTHING;
  const ofStacks: Checked[] = [];
  for (const name of [...first.deferred, ...names.filter((one) => !joined.includes(one))])
    ofStacks.push(await checkStack({ ...call, typedSets: [] }, name));
  return [first, ...withUnusedSetsRefused(ofStacks)];
}

/** A `--set` may be meant for some of the stacks, so it is an error only if none of them takes it. */
function withUnusedSetsRefused(results: readonly Checked[]): readonly Checked[] {
  const isInAll = (found: Diagnostic) =>
    results.every(({ diagnostics }) => diagnostics.some((other) => problemKey(other) === problemKey(found)));
  const judged = (found: Diagnostic): Diagnostic =>
    isOfUnusedSet(found) && isInAll(found) ? { ...found, severity: 'error' } : found;
  return results.map((result) => ({ ...result, diagnostics: result.diagnostics.map(judged) }));
}

/** `pr-1` stands for the pattern `pr-*`. Only a pipeline may have all the values of such a stack. */
async function checkStack(call: Call, name: string): Promise<Checked> {
  const result = await check(call, { stack: name.replaceAll('*', '1'), all: false, stacks: [], environments: [] });
  const errors = result.diagnostics.filter(isError);
  const lacksValues = isPattern(name) && errors.length > 0 && errors.every(({ code }) => code === 'TEMPLATE_UNDEFINED');
  if (!lacksValues) return { ...result, stacks: [name] };
  const diagnostics = errors.slice(0, 1).map((found): Diagnostic => ({ ...found, severity: 'warning' }));
  return { ...NOTHING, unchecked: [`stack ${name}, which lacks a value`], diagnostics };
}

async function check(given: Call, selection: Partial<Flags>): Promise<Checked> {
  try {
    const call = await inStack({ ...given, flags: { ...given.flags, ...selection } });
    return await withPlaybookRun(call, await openSelected(call), async (run) => {
      const { plan } = await makePlan(run);
      const { playbook, fullSource } = run.loaded;
      return {
        playbooks: fullSource.files.map(({ path }) => path),
        stacks: plan.steps.flatMap(({ stack }) => stack ?? []),
        steps: plan.steps.filter(({ change }) => change !== 'skipped').length,
        unchecked: uncheckedIn(playbook) === 0 ? [] : ["steps that depend on another stack's outputs"],
        deferred: (plan.deferred ?? []).map(({ stack }) => stack),
        diagnostics: [plan, ...plan.steps].flatMap(({ diagnostics }) => diagnostics).filter(isFinding),
      };
    });
  } catch (error) {
    return { ...NOTHING, diagnostics: diagnosticsOf(error).filter(isFinding) };
  }
}

function isFinding({ severity, code }: Diagnostic): boolean {
  // Offline, each delete and adoption is blocked, and so are the steps after it.
  if (code === 'BLOCKED') return false;
  return severity === 'error' || (severity === 'warning' && !OF_EVERY_OFFLINE_PLAN.has(code));
}

/** A playbook that serves several stacks has its mistake in each of them. */
function distinct(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const keyOf = ({ code, source, detail, inPlaybook }: Diagnostic) =>
    JSON.stringify([code, source, inPlaybook?.detailInAnyStack ?? hintText(detail)]);
  return distinctBy(diagnostics, keyOf, 'first');
}
