import { CHANGE_TRAITS, isPending } from '../core/documents/plan.ts';
import type { Mismatch } from '../core/documents/stack-selection.ts';
import { appliedWith, publishedBy } from '../core/log/stack-rows.ts';
import { jsonEquals } from '../core/values/value.ts';
import type { LogState } from '../eventlog/event-log.ts';
import type { Planning } from '../plan/context.ts';
import { stacksOfPlaybooks } from '../plan/declared/in-playbook.ts';
import type { ApplyRequest, NotApplied } from '../plan/engine-ports.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { progressOf, variablesOf } from './confirmation.ts';

interface StaleApply {
  readonly planning: Planning;
  readonly planned: PlanRun;
  readonly log: LogState;
  readonly request: ApplyRequest;
  readonly begun: ReadonlySet<string>;
}

/** The refusal of the confirmed digest, with the signs of what has changed since its review. */
export function withMismatch(refused: NotApplied, live: StaleApply): NotApplied {
  const diagnostics = refused.diagnostics.map((one) =>
    one.code === 'DIGEST_STALE' ? { ...one, mismatch: mismatchOf(live) } : one,
  );
  return { ...refused, diagnostics };
}

function mismatchOf({ planning, planned, log, request, begun }: StaleApply): Mismatch {
  const [{ plan }, { confirm, plannedBy }] = [planned, request];
  const { playbook, options } = planning.prepared;
  const own = new Set(stacksOfPlaybooks([playbook], options));
  const needed = new Set(playbook.dependants?.flatMap(({ read }) => [...read].map(([stack]) => stack)));
  const open = plan.steps.filter((step) => isPending(step) || CHANGE_TRAITS[step.change].differs);
  return {
    plannedBy,
    variables: variablesOf(request),
    progress: progressOf(request, planned, begun),
    steps: open.map(({ address, change, held, dangers }) => ({
      address,
      work: held !== null ? 'held' : change === 'none' ? 'record' : change,
      isChangedOutside: dangers.some(({ kind }) => kind === 'outside-change'),
    })),
    applies: (log.lastApplies ?? []).flatMap(({ stack, digest, recordedAt }) =>
      digest === confirm || recordedAt === null || !(own.has(stack) || needed.has(stack))
        ? []
        : { stack, isNeeded: !own.has(stack), at: Date.parse(recordedAt) },
    ),
    published: (playbook.dependants ?? []).flatMap(({ stack, needs }) =>
      needs.filter((need) => {
        const [now, used] = [publishedBy(log.stackRows, need), appliedWith(log.stackRows, stack, need)];
        return now && used && now.digest !== confirm && !jsonEquals(now.outputs, used.outputs);
      }),
    ),
  };
}
