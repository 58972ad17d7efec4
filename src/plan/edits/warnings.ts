// The warnings of edits that are not sent. They quote no declared value, and a live one only if any report may show it.

import { isModifier } from '../../core/changes/differences.ts';
import type { InputEdit, Unsent } from '../../core/changes/edits-since-apply.ts';
import type { OpenEdit } from '../../core/changes/open-edits.ts';
import { advice, infra, PLAYBOOK, type Word } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { indexedPath, type Keys } from '../../core/value-paths.ts';
import { positionOf } from '../prepare/references.ts';
import type { PlannedStep } from '../step-run.ts';

/** How each sort of edit stands, and how to get it into the cloud. Accepting the resource as it is ends them all. */
const SORTS: Readonly<Record<OpenEdit['sort'], { readonly state: string; readonly way: string }>> = {
  changed: {
    state: 'The cloud does not show the new value.',
    way: "Make the change with the cloud's own tools, declare the live value, or undo the edit.",
  },
  removed: {
    state: 'The removed value stays in the cloud.',
    way: 'Declare the value that you want, or put the line back.',
  },
  'removed key': {
    state: 'The removed SSH key still works.',
    way: 'Put the key back, or remove it from authorized_keys inside the machine and accept that.',
  },
  unreturned: {
    state: 'No request has the new value, and no read shows it.',
    way: 'To send it, change the step\'s "revision". Or undo the edit.',
  },
  option: {
    state: 'No request has the new value, so the former one still holds.',
    way: 'An option is sent along with an update, so edit a label or the description too. Or undo the edit.',
  },
  'removed option': {
    state: 'What the removed option has set stays in the cloud.',
    way: 'Give the option the value that you want, or put the line back.',
  },
};

/** `selection` has the words that lead `adopt` to the step. */
export function openEditWarning(edit: OpenEdit, selection: readonly Word[]): Diagnostic {
  const detail = `${edit.path}: ${stateOf(edit)}`;
  const hint =
    edit.way ??
    advice`${edit.remedy ?? SORTS[edit.sort].way} To accept the resource as it is: ${infra('adopt', ...selection)}`;
  return diagnostic('EDIT_OPEN', detail, { hint, inReport: { openEdit: edit.path } });
}

/** Whether this is the warning of a dropped field for which that of an open edit stands. */
export function isToldAsOpen({ code, inReport }: Diagnostic, edits: readonly OpenEdit[]): boolean {
  return code === 'FIELD_DROPPED' && edits.some(({ path }) => path === inReport?.field);
}

/** For the plan of an adoption that ends the edit. */
export function acceptanceWarning(edit: OpenEdit): Diagnostic {
  return diagnostic('EDIT_NOT_SENT', `${edit.path}: ${stateOf(edit)} The adoption accepts that.`);
}

function stateOf({ sort, live, danger }: OpenEdit): string {
  const state = live === undefined ? SORTS[sort].state : `The cloud still has ${inlineValue(live)}.`;
  return danger === null ? state : `${state} That is a danger (${danger}).`;
}

export function placedWarning({ item: { step }, address }: PlannedStep, edit: OpenEdit): Diagnostic {
  return { ...openEditWarning(edit, [PLAYBOOK, '--target', address]), source: placeOf(step, edit.keys) };
}

/** One warning for each reason. The next apply ends them. */
export function unsentWarnings(run: PlannedStep, unsent: readonly { edit: InputEdit; why: Unsent }[]): Diagnostic[] {
  return [...Map.groupBy(unsent, ({ why }) => why.reason).values()].flatMap((same) => {
    const [first] = same;
    if (first === undefined) return [];
    const detail = `${shortList(same.map(({ edit }) => indexedPath(edit.keys).replace(/^@/, '')))}: ${first.why.reason}`;
    const source = placeOf(run.item.step, first.edit.keys);
    return diagnostic('EDIT_NOT_SENT', detail, { ...waysFor(run, first.why), source });
  });
}

function placeOf(step: Step, keys: Keys) {
  const path = keys.join('.');
  return positionOf(step, isModifier(path) ? path.slice(1) : `input.${path}`);
}

function waysFor({ item }: PlannedStep, { remedy, editsStep }: Unsent) {
  const apply = item.held === null ? 'An apply' : 'Once the step is not held, an apply';
  const hint = `${apply} records the edit, which ends this warning.`;
  if (editsStep && item.step.module?.isShipped) return { hint };
  return remedy === undefined
    ? { hint, replacement: { lead: 'If the edit must take effect,' } }
    : { hint: `${remedy} ${hint}` };
}
