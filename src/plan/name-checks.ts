// Warns of the names in a plan's writes that lead nowhere. It runs once all steps are decided, so it changes no digest.
// An apply skips it and its reads, unless a policy asks for the warnings.

import type { Diagnostic } from '../core/diagnostics.ts';
import { namedGap } from '../core/documents/gaps.ts';
import { hasPendingWrite, type Plan } from '../core/documents/plan.ts';
import type { NamingStep, UndeclaredReference } from '../core/steps/name-checks.ts';
import { once } from '../core/values/value.ts';
import type { Planning } from './context.ts';
import type { PlanDraft } from './draft.ts';
import { existingPlaces } from './guard.ts';
import type { PlanRun } from './plan-run.ts';
import { isConverging } from './prepare/prepare.ts';
import type { StepRun } from './step-run.ts';

type Planned = Pick<PlanRun, 'steps' | 'sessionOf'>;

/** A pass. Policies judge a step when it is announced, so those that read its warnings need them before that. */
export async function checkNamesForPolicies({ context, runs }: PlanDraft): Promise<void> {
  if (!context.ports.policies?.readsWarnings) return;
  await checkNames(context, { steps: new Map(runs.map((run) => [run.address, run])), sessionOf: context.sessionOf });
}

/** Returns the finished plan with its warnings, and with the references that could not be checked. */
export async function withNameChecks(planning: Planning, planned: PlanRun): Promise<Plan> {
  const { plan } = planned;
  const steps = planning.ports.policies?.readsWarnings ? plan.steps : await stepsWithWarnings(planning, planned);
  const unread = new Set([...planned.steps.values()].flatMap((run) => run.unreadReferences));
  return { ...plan, steps, gaps: [...(plan.gaps ?? []), ...namedGap('unread_references', [...unread])] };
}

/** The steps' events are out already, so each warning gets its own. */
async function stepsWithWarnings(planning: Planning, planned: PlanRun): Promise<Plan['steps']> {
  await checkNames(planning, planned);
  return planned.plan.steps.map((step) => {
    const warnings = planned.steps.get(step.address)?.nameWarnings ?? [];
    for (const diagnostic of warnings) planning.ports.emit({ type: 'diagnostic', diagnostic });
    return warnings.length === 0 ? step : { ...step, diagnostics: [...step.diagnostics, ...warnings] };
  });
}

/** Fills in the steps' `nameWarnings` and `unreadReferences`. */
async function checkNames(planning: Planning, planned: Planned): Promise<void> {
  if (!isConverging(planning.prepared)) return;
  const { steps } = planned;
  const writing = [...steps.values()].filter((run) => writeOf(run) !== null);
  const findings = [...new Set(writing.map(({ item }) => item.catalogue))].flatMap((catalogue) => {
    const items = [...planning.prepared.declared.values()].filter((item) => item.catalogue === catalogue);
    const named = items.map(({ step, spec, declaration }): NamingStep => {
      const run = steps.get(step.address);
      const lacksHolder = run?.diagnostics.some(({ code }) => code === 'NOT_FOUND') === true;
      return {
        step,
        spec,
        desired: (run ?? declaration).desired,
        live: run?.live ?? null,
        write: writeOf(run),
        lacksHolder,
      };
    });
    return catalogue.checkNames?.(named) ?? [];
  });
  const undeclared = findings.flatMap((one) => one.undeclared);
  const verdicts =
    undeclared.length === 0 ? [] : await Promise.all(undeclared.map(judgeOf(planning, planned, writing)));
  const missing = verdicts.filter((verdict) => verdict !== null && verdict !== 'unknown');
  for (const warning of [...findings.flatMap((one) => one.warnings), ...missing]) {
    const run = steps.get(warning.address ?? '');
    if (run !== undefined) run.nameWarnings = [...run.nameWarnings, run.locate(warning)];
  }
  for (const { address, name } of undeclared.filter((_, at) => verdicts[at] === 'unknown')) {
    const run = steps.get(address);
    if (run !== undefined) run.unreadReferences = [...run.unreadReferences, name];
  }
}

function writeOf(run: StepRun | undefined): NamingStep['write'] {
  if (run?.kind !== 'ensure') return null;
  if (run.provider === null) return 'create';
  if (!hasPendingWrite(run)) return null;
  return run.write === 'create' ? 'create' : 'update';
}

/** Returns a function that gives an undeclared reference its warning, if it deserves one. A failed read is `unknown`. */
function judgeOf({ ownership, prepared }: Planning, { steps, sessionOf }: Planned, writing: readonly StepRun[]) {
  const creates = writing.filter(({ change }) => change === 'create');
  const created = new Set(creates.map(({ item, desired }) => item.catalogue.createdPlace?.(item.declaration, desired)));
  const guardOf = ({ item }: StepRun) => JSON.stringify(item.step.guard);
  const placesUnder = once(
    (guard) =>
      new Set(writing.filter((run) => guardOf(run) === guard).flatMap((run) => existingPlaces(run, new Map()))),
  );

  async function isMissing(run: StepRun, reference: UndeclaredReference): Promise<boolean | 'unknown'> {
    const [{ guard }, { place }] = [run.item.step, reference];
    // The emulator lacks all that was made outside infra.
    if (run.provider === null || (prepared.options.emulator && !reference.isNear())) return false;
    // A new place has only what the cloud puts there itself, and can't be read yet.
    if (created.has(place)) return reference.isNear();
    const session = sessionOf(run.provider);
    // The guard has checked the places of the writes. To check another, it would have to read outside of them.
    const isCleared =
      guard === null ||
      (placesUnder(guardOf(run)).has(place) && (await session.checkGuard(guard, [place])).length === 0);
    return isCleared && ((await session.isMissing?.(reference)) ?? false);
  }

  return async (reference: UndeclaredReference): Promise<Diagnostic | 'unknown' | null> => {
    const run = steps.get(reference.address);
    const isOwned =
      ownership.entryOf(reference.urn) !== null ||
      ownership.withId(reference.name).some(({ resourceType }) => resourceType === reference.resourceType);
    if (run === undefined || isOwned) return null;
    if (run.provider === null && reference.isStepName) return reference.warning('unread');
    const answer = await isMissing(run, reference);
    if (answer === 'unknown') return answer;
    return answer ? reference.warning('missing') : null;
  };
}
