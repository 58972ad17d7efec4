import type { SourcePosition } from '../core/diagnostics.ts';
import type { ApplyReport, Plan, PlanStep } from '../core/documents/plan.ts';
import { namesNobody } from '../core/steps/authoritative-grants.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import type { Hold } from '../core/steps/hold-reasons.ts';
import type { Playbook } from '../core/steps/step.ts';
import { type Json, referencesIn } from '../core/values/value.ts';
import type { PreparedStep } from '../plan/prepare/link-steps.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import { adoptsFound, isNamed } from '../plan/prepare/selection.ts';
import { placeOfField } from '../playbook/edit/input-edits.ts';

/**
 * `infra adopt`: runs only the selected ensure steps, each as `reconcile: adopt`. A step that `dry_run` or `--reconcile
 * report` holds stays held. The read steps whose results they use run too.
 */
export function intendAdopt(base: Prepared): Prepared {
  const running = new Set([...base.steps].flatMap(([address, { spec }]) => (spec.kind === 'ensure' ? [address] : [])));
  for (const user of running)
    for (const { address } of referencesIn(base.steps.get(user)?.declaration.desired ?? null))
      if (base.steps.get(address)?.spec.kind === 'read') running.add(address);
  const isRunning = (address: string) => running.has(address);
  const steps = new Map<string, PreparedStep>();
  const skipped = [...base.skipped];
  const includesFound = adoptsFound(base);
  for (const [address, item] of base.steps) {
    const held = holdOf(item, base);
    const reconcile = item.spec.kind === 'ensure' ? 'adopt' : null;
    const why = { reason: 'not_adoptable', namesNobody: namesNobody(item.declaration) } as const;
    if (!isRunning(address)) skipped.push({ step: item.step, why });
    else steps.set(address, { ...item, reconcile, held, includesFound, dependsOn: item.dependsOn.filter(isRunning) });
  }
  return { ...base, steps, order: base.order.filter(isRunning), skipped };
}

/**
 * The hold of a step under `adopt`. A dry run or a report keeps its own. An excluded step that a target depends on is
 * held, so that it is read for its result and nothing is accepted.
 */
function holdOf(item: PreparedStep, { options }: Prepared): Hold | null {
  if (item.step.dryRun === true || options.reconcile === 'report') return item.held;
  const isExcluded = item.spec.kind === 'ensure' && options.excludes.some((word) => isNamed(item, word));
  return isExcluded ? { reason: 'excluded' } : null;
}

/** A line of the playbook that differs from the adopted value. */
export interface AcceptedLine {
  readonly address: string;
  readonly field: string;
  readonly source: SourcePosition;
  readonly declared: Json;
  readonly accepted: Json;
}

/**
 * The lines to edit after an adoption, or the next apply reverts the adopted values. A provider's ownership marks are
 * left out: no line declares them.
 */
export function acceptedLines(playbook: Playbook, adopted: readonly PlanStep[], catalogues: Catalogues) {
  const steps = new Map(playbook.steps.map((step) => [step.address, step]));
  return adopted.flatMap(({ address, provider, diff, source }) => {
    const marks = Object.keys(catalogues.get(provider)?.labels?.marks ?? {});
    const declared = Object.entries(diff).filter(([field]) => !marks.includes(field));
    return declared.map(([field, { desired, actual }]): AcceptedLine => {
      const step = steps.get(address);
      const place = step === undefined ? source : placeOfField(step, field);
      return { address, field, source: place, declared: desired, accepted: actual };
    });
  });
}

/** Whether a plan would adopt the step's resource, or a run has. */
export function isAdopting(step: (Plan | ApplyReport)['steps'][number]): boolean {
  return step.held === null && ('outcome' in step ? step.outcome === 'adopted' : step.change === 'adopt');
}
