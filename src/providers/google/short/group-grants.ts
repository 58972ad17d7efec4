import type { LongStep } from '../../../core/documents/short-form.ts';
import { canonicalJson, display, omit, textAt } from '../../../core/values/value.ts';
import { inputOf } from './step-accessors.ts';

/** Merges the grants that share a resource and a condition into one step, which lists the members of each role. */
export function withGroupedGrants<Step extends LongStep>(
  steps: readonly Step[],
  withoutValues: (text: string) => string,
): Step[] {
  const placeOf = ({ key, tool, notes }: Step) => {
    const input = inputOf(tool);
    const role = textAt(input, 'role');
    // A role becomes a key, which can hold no variable.
    const isListed = role !== '' && withoutValues(role) === role && 'member' in input && notes.length === 0;
    return isListed ? canonicalJson(display({ ...tool, input: omit(input, ['role', 'member']) })) : key;
  };
  return [...Map.groupBy(steps, placeOf).values()].flatMap((group) => {
    const [first, second] = group;
    if (first === undefined || second === undefined) return group;
    const byRole = Map.groupBy(
      group.map(({ tool }) => inputOf(tool)),
      (input) => textAt(input, 'role'),
    );
    const members = [...byRole].map(([role, inputs]) => [role, inputs.map((input) => textAt(input, 'member'))]);
    const input = { ...omit(inputOf(first.tool), ['role', 'member']), members: Object.fromEntries(members) };
    return { ...first, tool: { ...first.tool, input } };
  });
}
