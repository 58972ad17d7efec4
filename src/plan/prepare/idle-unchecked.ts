// A provider judges one step at a time. But an entry of `unchecked` is written once, for all rounds of a loop, all uses
// of a module and all stacks.

import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import { dottedPath, isAtOrBelow, memberAt } from '../../core/value-paths.ts';
import { canonicalJson, display, listAt } from '../../core/values/value.ts';

const isIdleNote = ({ code }: Diagnostic) => code === 'UNCHECKED_UNUSED';

/** Drops the notes that advise removing an entry which another instance of the written step may need. */
export function withoutNeededEntries(
  diagnostics: readonly Diagnostic[],
  steps: readonly Step[],
): readonly Diagnostic[] {
  if (!diagnostics.some(isIdleNote)) return diagnostics;
  const notes = Map.groupBy(diagnostics.filter(isIdleNote), ({ address }) => address);
  const needed = new Set<Diagnostic>();
  for (const instances of Map.groupBy(steps, ({ source }) => canonicalJson({ ...source })).values()) {
    const noted = instances.flatMap((step) => (notes.get(step.address) ?? []).map((note) => ({ step, note })));
    for (const [entry, alike] of Map.groupBy(noted, ({ step, note }) => entryOf(step, note)))
      if (alike.length < instances.length || alike.some(({ step }) => omitsValue(step, entry)))
        for (const { note } of alike) needed.add(note);
  }
  return diagnostics.filter((one) => !needed.has(one));
}

function entryOf({ modifiers = {} }: Step, { inPlaybook }: Diagnostic): string {
  return String(listAt(modifiers, 'unchecked')[Number(inPlaybook?.path?.at(-1))]);
}

/** Whether a template leaves out a value that is written at or below the entry. Another stack may get one there. */
function omitsValue({ positions, input }: Step, entry: string): boolean {
  const values = display(input);
  return [...positions.keys()].some((written) => {
    const [root, ...keys] = written.split('.');
    return root === 'input' && isAtOrBelow(dottedPath(keys), entry) && memberAt(values, keys) === undefined;
  });
}
