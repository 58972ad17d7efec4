// The cloud names one disabled API at a time. A plan names them all, so that one command is enough.

import { sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { hasPendingWrite, type PlanStep } from '../core/documents/plan.ts';
import type { MissingApis, PlannedStep } from '../providers/preflight.ts';
import type { PlanRun } from './plan-run.ts';
import type { StepRun } from './step-run.ts';

interface ApiCheck {
  /** The plan's steps. The error of each that met a disabled API names all the missing ones. */
  readonly steps: readonly PlanStep[];
  /** An error if an apply would stop halfway, and a warning if it may. */
  readonly diagnostics: readonly Diagnostic[];
}

export function isUnread({ change, present }: StepRun): boolean {
  return change === 'unknown' || (change === 'blocked' && present === 'unknown');
}

/** Finds all the disabled APIs that the plan needs. Sends no request for a plan without writes and refused reads. */
export async function checkApis({ plan, steps }: PlanRun): Promise<ApiCheck> {
  const open = [...steps.values()].filter((run) => hasPendingWrite(run) || (isUnread(run) && run.held === null));
  const asking = [...Map.groupBy(open, ({ provider }) => provider)].map(([provider, own]) => {
    const cloud = own[0]?.item.step.provider;
    // An API that a blocked step enables is not missing either.
    const ofCloud = open.filter(({ item }) => item.step.provider === cloud);
    return provider?.missingApis?.(own.map(plannedStep), ofCloud.map(plannedStep));
  });
  const found = (await Promise.all(asking)).filter((missing) => missing != null);
  if (found.length === 0) return { steps: plan.steps, diagnostics: [] };
  return {
    steps: plan.steps.map((step) => found.reduce(namingAll, step)),
    diagnostics: found.flatMap((missing) => forWrites(missing, open.filter(hasPendingWrite))),
  };
}

function forWrites({ detail, hint, steps }: MissingApis, writes: readonly StepRun[]): readonly Diagnostic[] {
  const outlooks = new Set(writes.map(({ address }) => steps.get(address)));
  if (outlooks.has('fails')) return [diagnostic('API_DISABLED', `${detail} Nothing was changed.`, { hint })];
  if (!outlooks.has('may fail')) return [];
  return [diagnostic('API_DISABLED', `${detail} The apply may stop halfway.`, { hint, severity: 'warning' })];
}

export function plannedStep(run: StepRun): PlannedStep {
  const change = hasPendingWrite(run) ? run.write : run.kind === 'delete' ? 'delete' : 'create';
  const observation = change === 'create' ? null : run.live;
  return { declaration: run.item.declaration, desired: run.desired, change, observation };
}

function isDisabled({ code }: Diagnostic): boolean {
  return code === 'API_DISABLED';
}

/** Adds the list of all missing APIs to the step's `API_DISABLED` diagnostics, if there are several. */
function namingAll(step: PlanStep, { detail, hint, count, steps }: MissingApis): PlanStep {
  if (count === 1 || !steps.has(step.address)) return step;
  const withAll = (one: Diagnostic) => ({ ...one, detail: sentence`${one.detail} ${detail}`, hint });
  return { ...step, diagnostics: step.diagnostics.map((one) => (isDisabled(one) ? withAll(one) : one)) };
}
