// Lets a removal, or a write of a later environment, go once phase one has succeeded. plan/deletion/phases.ts has said which steps that is.

import { mention, sentence } from '../core/command-hints.ts';
import { blockedBy, type Diagnostic } from '../core/diagnostics.ts';
import { once } from '../core/values/value.ts';
import { unmetCondition } from '../plan/decide/until-condition.ts';
import { wayPastEnvironment, waysPast } from '../plan/deletion/phases.ts';
import { type Edge, edgesUntil } from '../plan/graph/edges.ts';
import type { Results } from '../plan/prepare/references.ts';
import type { StepRun } from '../plan/step-run.ts';
import { type Execution, hasFailed } from './execution-state.ts';

/**
 * Why a step does not count as succeeded and ready, in words that follow its name: "is blocked". Null if it does. An
 * unchanged step is judged like any other, so a second run is as careful as the first.
 */
export function whyUnsuccessful(run: StepRun, results: Results): string | null {
  const { end } = run;
  if (end === null || end.outcome === 'skipped') return 'was not started';
  if (end.outcome === 'rolled_back') return 'was rolled back';
  if (end.outcome === 'blocked') return 'is blocked';
  if (hasFailed(run)) return end.diagnostics.some(({ code }) => code === 'NOT_READY') ? NOT_READY : 'did not succeed';
  if (run.kind !== 'ensure' || end.resource == null) return null;
  if (end.readiness?.mayHaveFailed) return 'is in a failed state';
  const isReady =
    end.readiness?.kind !== 'in_progress' && unmetCondition(run.item.step, end.resource, results) === null;
  return isReady ? null : NOT_READY;
}

const NOT_READY = 'is not ready';

/** Returns a function that says why a step must not start, or gives null. Ask it when the step's turn has come. */
export function phaseGate({ prepared, steps }: Execution): (step: StepRun) => Diagnostic | null {
  const wayPast = waysPast(prepared, [...steps.values()]);
  const unsuccessful = once((to: Edge['to']) =>
    [to]
      .flat()
      .flatMap((address) => steps.get(address) ?? [])
      .map((run) => ({ run, state: whyUnsuccessful(run, (address) => steps.get(address)?.result) }))
      .filter(({ state }) => state !== null)
      // A step that another failure kept from starting is not the one to fix.
      .sort((a, b) => Number(a.run.endedAs('skipped')) - Number(b.run.endedAs('skipped'))),
  );
  return (step) => {
    const unmet = edgesUntil(step.item, 'ready').flatMap(({ sort, to }) => {
      const [cause] = unsuccessful(to);
      return cause === undefined ? [] : { sort, ...cause };
    });
    const earlier = unmet.find(({ sort }) => sort === 'earlierEnvironment');
    if (earlier !== undefined) {
      const dependency = earlier.run.address;
      const detail = `its environment comes after that of ${dependency}, which ${earlier.state}.`;
      const hint = wayPastEnvironment(dependency);
      return step.locate(blockedBy('earlier_environment', detail, { blocker: { step: dependency }, hint }));
    }
    const [first] = unmet;
    if (first === undefined) return null;
    const detail = sentence`it stays, because removals come last and ${mention(first.run.address)} ${first.state ?? 'has not succeeded'}.`;
    return step.locate(blockedBy('still_needed', detail, { hint: wayPast(step, first.run) }));
  };
}
