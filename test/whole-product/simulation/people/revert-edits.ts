// The team sets fields to `0`, `false` and empty, removes such lines again, edits unreturned values, and reverts commits.
import { type Kind, type MutableField, PASSWORD } from '../kinds/kind.ts';
import { SERIAL, WITH_UNRETURNED, WITH_ZEROS } from '../kinds/zeros.ts';
import { type Fields, isZero } from '../values.ts';
import {
  canCopyInto,
  copyInto,
  declare,
  type Editing,
  editEveryStep,
  isOptional,
  MOST_STEPS,
  removable,
  setting,
  takeOut,
} from './editor.ts';

/** Some of these steps have `dropped_fields`. */
function adding(kinds: readonly Kind[], lines: Fields = {}, mostSteps = MOST_STEPS) {
  return (editing: Editing): string | null => {
    const { dice, playbook } = editing;
    if (playbook.resources.length >= mostSteps) return null;
    const { step, edits } = declare(editing, dice.pick(kinds), false, {});
    Object.assign(edits, lines);
    const word = dice.weighted({ clear: 1, keep: 1, none: 4 });
    if (word === 'none') return `adds ${step}`;
    edits['dropped_fields'] = word;
    return `adds ${step}, with dropped_fields: ${word}`;
  };
}

function settingZero(isWanted: (field: MutableField) => boolean) {
  return setting(({ kind, edits }) =>
    kind.mutableFields.filter(isWanted).flatMap(({ input, values }) => {
      const zeros = values.filter((value) => isZero(value) && value !== edits[`input.${input}`]);
      return zeros.length === 0 ? [] : [[`input.${input}`, ...zeros] as const];
    }),
  );
}

/** Mostly in place of a default that is not zero. */
function setZero(editing: Editing): string | null {
  const done = editing.dice.chance(0.6) ? settingZero(({ usual }) => usual !== undefined)(editing) : null;
  return done ?? settingZero(({ isByHand }) => !isByHand)(editing);
}

function removingLine(isWanted: (value: unknown) => boolean) {
  return setting(({ kind, edits }) =>
    kind.mutableFields
      .filter(({ input }) => isOptional(kind, input) && edits[`input.${input}`] !== undefined)
      .filter(({ input }) => isWanted(edits[`input.${input}`]))
      .map(({ input }) => [`input.${input}`, undefined] as const),
  );
}

/** No plan can notice a new password, so that commit has a new `revision` too. */
function editUnreturned({ dice, playbook, nextNumber }: Editing): string | null {
  const { kind, edits, step } = dice.maybe(playbook.resources.filter((one) => one.kind.unreturned)) ?? {};
  const field = kind?.unreturned;
  if (field === undefined || edits === undefined) return null;
  const path = `input.${field.input}`;
  edits[path] = dice.pick(field.values.filter((value) => value !== (edits[path] ?? field.values[0])));
  if (field === PASSWORD) edits['revision'] = 10 + nextNumber();
  return `sets ${path} of ${step} to ${edits[path]}${field === PASSWORD ? ', with a new revision' : ''}`;
}

/** Reverts the newest commit that is not reverted yet. After a conflict with a later edit, the team leaves it. */
function revertCommit({ playbook }: Editing): string | null {
  const commit = playbook.commits.pop();
  if (commit === undefined) return null;
  const { story, before, after } = commit;
  const lines = [...after].flatMap(([resource, edits]) => {
    const former = before.get(resource) ?? edits;
    return Object.keys({ ...former, ...edits })
      .filter((path) => former[path] !== edits[path])
      .map((path) => ({ resource, path, former, is: edits[path] }));
  });
  const added = [...after.keys()].filter((one) => !before.has(one));
  const removed = [...before.keys()].filter((one) => !after.has(one));
  const isClean =
    lines.every(({ resource, path, is }) => playbook.resources.includes(resource) && resource.edits[path] === is) &&
    added.every((one) => removable(playbook).includes(one)) &&
    playbook.resources.some((one) => before.has(one)) &&
    removed.every((one) => canCopyInto(playbook, one));
  if (!isClean) return null;
  // An undefined edit would remove the line of the kind's plain step too.
  for (const { resource, path, former } of lines)
    if (path in former) resource.edits[path] = former[path];
    else delete resource.edits[path];
  for (const resource of added) takeOut(playbook, resource);
  for (const resource of removed) copyInto(playbook, resource);
  return `reverts the commit that ${story}`;
}

export const REVERT_EDITS = {
  'add with zeros': adding(WITH_ZEROS),
  'add with unreturned': adding(WITH_UNRETURNED),
  'add serial port': adding([SERIAL], { 'input.serial_port': true }, 2 * MOST_STEPS),
  'edit machine': setting(({ kind, edits }) =>
    edits['input.serial_port'] && kind.unseen ? [['input.serial_port', undefined], kind.unseen, kind.unseen] : [],
  ),
  'set zero': setZero,
  'edit unreturned': (editing) => editUnreturned(editing) ?? editEveryStep(editing),
  'remove line': (editing) => removingLine(isZero)(editing) ?? removingLine(() => true)(editing),
  'edit dropped_fields': setting(() => [['dropped_fields', 'clear', 'keep', undefined]]),
  'revert commit': revertCommit,
} satisfies Record<string, (editing: Editing) => string | null>;

/** The edits that the team may revert. The oracle knows a thing by its name, so a rename is none of them. */
export const REVERTIBLE: readonly string[] = [
  'add',
  'remove',
  'edit field',
  'edit every step',
  'edit fixed field',
  'edit protection',
  'edit unseen',
  'edit workload',
  'set zero',
  'edit unreturned',
  'remove line',
];
