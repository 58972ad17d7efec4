// Rules 2 and 4 for `replace: true` and `replace_on`. Both need an edit: a change in the cloud replaces nothing.
import { type MutableField, withoutPositions } from '../kinds/kind.ts';
import type { Declared, Stack } from '../playbooks.ts';
import { isSame } from '../values.ts';
import type { OwnedStep } from './adoptions.ts';
import type { Applied, Ledger } from './ledger.ts';
import { Breach, declaredLabel, declaredValue, liveValueOf } from './seen.ts';

/** For a step that a plan replaces without `--replace`. */
export function asksForReplacement(ledger: Ledger, stack: Stack, declared: Declared): boolean {
  const { replace, replace_on: listed } = declared.step;
  if (replace !== true && listed === undefined) return false;
  const subject = replace === true ? 'replacements by replace: true' : 'replacements by replace_on';
  ledger.tally.count(subject);
  const applied = ledger.applied.get(`${stack} ${declaredLabel(declared)}`);
  const lastApply = applied?.biography.lastApplies.get(stack);
  if (applied === undefined || lastApply === undefined) return ledger.tally.excuse(subject, 'an unknown last apply');
  const [was, is] = [lastApply, declared].map(({ step, needs }) => JSON.stringify([step['input'], needs]));
  return replace === true ? was !== is : editedListedFields(declared, applied).length > 0;
}

/** Neither the value of the last apply nor the accepted one is an edit. */
function editedListedFields(declared: Declared, { biography, stack, thing }: Applied): MutableField[] {
  const listed = (declared.step['replace_on'] ?? []) as string[];
  const lastApply = biography.lastApplies.get(stack) ?? declared;
  const isEdited = (field: MutableField) =>
    [declaredValue(lastApply, field), liveValueOf(thing, field)].every(
      (value) => !isSame(value, declaredValue(declared, field)),
    );
  return declared.kind.mutableFields.filter((one) => listed.includes(withoutPositions(one.input)) && isEdited(one));
}

/** For a step that a plan does not replace. */
export function judgeListedEdits({ tally }: Ledger, { declared, applied, step, thing }: OwnedStep): void {
  for (const field of step.held === null ? editedListedFields(declared, applied) : []) {
    const wanted = declaredValue(declared, field);
    if (isSame(wanted, liveValueOf(thing, field))) continue;
    if (applied.isAdoption && applied.biography.valuesSeen.has(`${field.input}=${wanted}`))
      tally.excuse('planned steps', 'a value that may have been accepted');
    else throw new Breach(4, 'an edit under replace_on replaces nothing', `${step.address} ${field.input}`);
  }
}
