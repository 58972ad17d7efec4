import type { TranslationStep } from '../../../core/documents/terraform-import.ts';
import type { Edges } from '../../../core/graph.ts';
import { objectOf, type ValueObject } from '../../../core/values/value.ts';
import type { SectionText, StepText } from '../../../playbook/syntax/write-playbook.ts';
import { RESERVED_NAMES } from '../../../playbook/template/variable-names.ts';
import { nameSteps } from '../names.ts';
import { sectionsOf } from '../sections.ts';
import { forOtherStacks } from './left-out-secrets.ts';
import { addressAt, asLoop, placed, type SlotOf } from './loops.ts';

export interface Layout {
  readonly steps: readonly TranslationStep[];
  readonly loops: ReadonlyMap<string, readonly TranslationStep[]>;
  /** By step key: the keys for `depends_on`, and the reasons for `dry_run`. */
  readonly added: Edges;
  readonly holds: Edges;
  /** Set for the short form, in which only a step that needs more work has its Terraform address. */
  readonly workload?: ValueObject | undefined;
  /** A draft skips no step, so that its check covers them all. */
  readonly isDraft?: boolean;
}

/** The workflow, and the name of each step or loop by its key. */
export function layOut({ steps, loops, added, holds, workload, isDraft = false }: Layout): {
  sections: readonly SectionText[];
  names: ReadonlyMap<string, string>;
} {
  const looped = new Map([...loops.values()].flat().map(({ key, loop }) => [key, loop]));
  const entries = [...Map.groupBy(steps, ({ key }) => looped.get(key)?.key ?? key).values()].flatMap(
    (group) => group[0] ?? [],
  );
  const names = nameSteps(
    entries
      .map((step) => looped.get(step.key) ?? step)
      .map(({ key, names }) => ({ key, names: names.filter((name) => !RESERVED_NAMES.has(name.toLowerCase())) })),
  );
  const placeOf: SlotOf = (key) => ({
    name: names.get(looped.get(key)?.key ?? key) ?? key,
    element: looped.get(key)?.element ?? null,
  });
  const groupOf = (key: string) => loops.get(looped.get(key)?.key ?? '');
  return { sections: sectionsOf(entries, textOf), names };

  function textOf(step: TranslationStep): StepText {
    const {
      key,
      origin,
      notes,
      tool: { action = null, ...tool },
    } = step;
    const group = groupOf(key);
    const reasons = holds.get(key) ?? [];
    const single = { desc: origin, action, ...(reasons.length > 0 && { dry_run: true }), ...tool };
    const { desc = origin, ...rest }: ValueObject =
      (group && asLoop(group, placeOf)) ??
      forOtherStacks(objectOf(placed(single, placeOf)), step.leftOutSecrets, isDraft);
    const dependsOn = addressesOf(new Set((group ?? [step]).flatMap((one) => added.get(one.key) ?? [])));
    const hasDesc =
      workload === undefined || reasons.length > 0 || (group === undefined && Boolean(step.lacks?.length));
    return {
      comment: [...reasons.map((reason) => `Held: ${reason}`), ...notes],
      step: placeOf(key).name,
      tool: { ...(hasDesc && { desc }), ...(dependsOn.length > 0 && { depends_on: dependsOn }), ...rest },
    };
  }

  function addressesOf(keys: ReadonlySet<string>): string[] {
    const isWholeLoop = (key: string) => groupOf(key)?.every((other) => keys.has(other.key));
    return [...new Set([...keys].map((key) => (isWholeLoop(key) ? placeOf(key).name : addressAt(placeOf(key)))))];
  }
}
