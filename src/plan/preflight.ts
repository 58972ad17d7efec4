import { detailText, diagnostic, onePerDetail } from '../core/diagnostics.ts';
import { hasPendingWrite, type Plan, type PlanStep } from '../core/documents/plan.ts';
import { append, closureOf } from '../core/graph.ts';
import { once } from '../core/values/value.ts';
import type { PlannedWrite, PreflightFinding, WriteCheck } from '../providers/preflight.ts';
import { comesWithContainer } from './decide/built-in-parts.ts';
import type { VerbOptions } from './engine-ports.ts';
import { graphOf } from './graph/edges.ts';
import { isUnread } from './missing-apis.ts';
import type { PlanRun } from './plan-run.ts';
import type { StepRun } from './step-run.ts';

/**
 * Asks the cloud whether it would accept each planned write, and returns the plan with that response on each writing
 * step. The digest does not change.
 */
export async function withPreflight({ plan, steps }: PlanRun, options: VerbOptions): Promise<Plan> {
  const checks = await checkWrites(steps, options);
  const answered = (step: PlanStep): PlanStep => {
    const run = steps.get(step.address);
    const own = run && (checks.get(run) ?? checkOfUnread(run, step, options));
    return run === undefined || own === undefined ? step : withAnswer(step, run, own);
  };
  return { ...plan, steps: plan.steps.map(answered) };
}

/**
 * Asks each provider, in one call, whether the cloud would accept its planned writes. Returns the responses by step; a
 * replacement has two, for its delete and its create.
 */
async function checkWrites(steps: PlanRun['steps'], { allowUsedServices }: VerbOptions) {
  const edges = graphOf([...steps.values()].map(({ item }) => item));
  const writing = new Map([...steps].filter(([, run]) => hasPendingWrite(run)));
  const reachedFrom = once((node) => closureOf([node], edges));
  const reachesWrite = once((node) => [...reachedFrom(node)].some((other) => writing.has(other)));
  const writes = [...writing.values()].flatMap((run) =>
    (run.deletion === null ? [run] : [run.deletion, run]).map((part) => {
      const write: PlannedWrite = {
        declaration: part.item.declaration,
        desired: part.desired,
        change: part.write,
        observation: part.write === 'create' ? null : part.live,
        allowUsedServices,
        isBuiltInPart: comesWithContainer(part),
        isReplacement: part.change === 'replace',
        waitsFor: (address) =>
          (edges.get(run.address) ?? []).some((node) =>
            address === undefined ? reachesWrite(node) : reachedFrom(node).has(address),
          ),
      };
      return { run, write };
    }),
  );
  const checks = new Map<StepRun, WriteCheck[]>();
  const asking = [...Map.groupBy(writes, ({ run }) => run.provider)].map(async ([provider, own]) => {
    const cloud = own[0]?.run.item.step.provider;
    const plan = writes.flatMap(({ run, write }) => (run.item.step.provider === cloud ? [write] : []));
    const results = await provider?.preflight?.(
      own.map(({ write }) => write),
      plan,
    );
    const unasked = checkOf({
      answer: 'unknown',
      detail: `The provider ${cloud} has no way to test a write beforehand.`,
    });
    for (const [index, { run }] of own.entries()) append(checks, run, results?.[index] ?? unasked);
  });
  await Promise.all(asking);
  return checks;
}

function checkOf(finding: PreflightFinding): WriteCheck {
  return { findings: [finding], roles: [], validated: false };
}

/**
 * The preflight result for an ensure or delete step whose resource could not be read: `no` if its API is disabled, else
 * `unknown`. Undefined for a step whose resource was read, for a read step, and for a held step.
 */
function checkOfUnread(run: StepRun, shown: PlanStep, { offline }: VerbOptions): readonly WriteCheck[] | undefined {
  if (!isUnread(run) || run.kind === 'read' || run.item.held !== null || run.held !== null) return undefined;
  const disabled = shown.diagnostics.find(({ code }) => code === 'API_DISABLED');
  if (disabled !== undefined) return [checkOf({ answer: 'no', detail: disabled.detail, hint: disabled.hint })];
  const detail = offline
    ? 'The plan is offline, so nothing was asked.'
    : 'The resource was not read, so its write is not known.';
  return [checkOf({ answer: 'unknown', detail })];
}

function withAnswer(step: PlanStep, run: StepRun, checks: readonly WriteCheck[]): PlanStep {
  const findings = onePerDetail(checks.flatMap((check) => check.findings));
  const saying = (wanted: PreflightFinding['answer']) => findings.filter(({ answer }) => answer === wanted);
  const told = (code: 'PREFLIGHT_REFUSED' | 'PREFLIGHT_UNKNOWN') => (finding: PreflightFinding) =>
    run.locate(diagnostic(code, finding.detail, { hint: finding.hint ?? null }));
  const [refusals, doubts] = [saying('no'), saying('unknown')];
  const roles = [...new Set(checks.flatMap((check) => check.roles))];
  return {
    ...step,
    preflight: {
      answer: refusals.length > 0 ? 'no' : doubts.length > 0 ? 'unknown' : 'yes',
      missing: [...new Set(refusals.flatMap(({ missing }) => missing ?? []))],
      role: roles[0] ?? null,
      roles,
      validated: checks.every(({ validated }) => validated),
      notes: saying('yes').map(detailText),
    },
    diagnostics: [
      ...step.diagnostics,
      ...refusals.map(told('PREFLIGHT_REFUSED')),
      ...doubts.map(told('PREFLIGHT_UNKNOWN')),
    ],
  };
}
