import type { SourcePosition } from '../core/diagnostics.ts';
import type { PlanStep } from '../core/plan.ts';
import type { Playbook, Step } from '../core/step.ts';
import type { Json } from '../core/value.ts';
import type { PreparedStep } from '../plan/link.ts';
import type { EnginePorts } from '../plan/ports.ts';
import type { Prepared } from '../plan/prepare.ts';

/**
 * `infra adopt`: runs only the selected ensure steps, each as `reconcile: adopt`. A step that `dry_run` or `--reconcile
 * report` holds stays held.
 */
export function intendAdopt(base: Prepared): Prepared {
  const taking = [...base.steps.values()].filter(({ spec }) => spec.kind === 'ensure');
  const steps = new Map(taking.map((item) => [item.step.address, adopted(item, base)]));
  const left = [...base.steps.values()].filter(({ spec }) => spec.kind !== 'ensure');
  return {
    ...base,
    steps,
    order: base.order.filter((address) => steps.has(address)),
    skipped: [...base.skipped, ...left.map(({ step }) => ({ step, reason: 'adopt takes ensure steps only' }))],
  };
}

function adopted(item: PreparedStep, base: Prepared): PreparedStep {
  const dependsOn = item.dependsOn.filter((address) => base.steps.get(address)?.spec.kind === 'ensure');
  const held = item.step.dryRun === true || base.options.reconcile === 'report' ? item.held : null;
  return { ...item, reconcile: 'adopt', held, dependsOn };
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
export function acceptedLines(
  playbook: Playbook,
  adopted: readonly PlanStep[],
  catalogues: EnginePorts['catalogues'],
): readonly AcceptedLine[] {
  const steps = new Map(playbook.steps.map((step) => [step.address, step]));
  return adopted.flatMap(({ address, provider, diff, source }) => {
    const marks = catalogues.get(provider)?.marks ?? [];
    const said = Object.entries(diff).filter(([field]) => !marks.includes(field));
    return said.map(([field, { desired, actual }]) => {
      const step = steps.get(address);
      const place = step === undefined ? source : placeOf(step, field);
      return { address, field, source: place, declared: desired, accepted: actual };
    });
  });
}

/** `displayName` in the input is the field `display_name`. */
function placeOf({ positions, source }: Step, field: string): SourcePosition {
  const spelt = [...positions.keys()].find((path) => path.startsWith('input.') && isSpelling(path.slice(6), field));
  return positions.get(spelt ?? 'input') ?? source;
}

function isSpelling(input: string, field: string): boolean {
  return input.replaceAll('_', '').toLowerCase() === field.replaceAll('_', '').toLowerCase();
}
