// Finds where an advised edit is written, which other stacks read that place, and the form that spares them.

import {
  type AdvisedEdit,
  NEW_LOGICAL_ID,
  NEW_NAME,
  RELEASE,
  templateLiteral,
  wordSharing,
  wordsAtUse,
} from '../../core/advised-edits.ts';
import {
  advice,
  type Hint,
  isUnplaced,
  joinHints,
  type PlainEdit,
  splitAtLines,
  type UnplacedEdits,
} from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { choosesByStack } from '../../core/stack-choices.ts';
import { outermostUse, withoutKeys } from '../../core/steps/address.ts';
import { localAddress, type Playbook, type Step } from '../../core/steps/step.ts';
import { objectOf, onceWeakly } from '../../core/values/value.ts';
import { StepInFile } from '../../playbook/edit/written-steps.ts';
import type { Planning } from '../context.ts';
import { playbookOf } from '../declared/undeclared-resources.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { undoesEdit } from './mistaken-edits.ts';

/** A rollback and a clean-up plan no playbook. */
export interface Advising extends Pick<Planning, 'ownership'>, Partial<Pick<Planning, 'prepared'>> {
  readonly ports?: Pick<Planning['ports'], 'fileReaders'>;
}

/** The step that an edit is for. */
export interface EditedStep {
  readonly stack: string;
  /** Within its stack. */
  readonly address: string;
  /** `dropped`: the file has the step, its loop or its use, but that no longer declares the resource. */
  readonly state: 'declared' | 'dropped' | 'removed' | 'unread';
  /** The playbook. Null if the run has not read it. */
  readonly file: string | null;
  /** The step and the uses around it, as far as the files still have them. */
  readonly chain: readonly StepInFile[];
  readonly isFurther?: true;
  /** As its own stack renders it. */
  readonly rendered?: Step | undefined;
}

export function editedStep({ step, stack }: PreparedStep): EditedStep {
  const chain = StepInFile.chainOf(step);
  return {
    stack: stackName(stack),
    address: localAddress(step),
    state: 'declared',
    file: chain[0]?.file ?? null,
    chain,
    rendered: step,
  };
}

/** A playbook's steps, by address and by name. The name of a step with `use` leads to one of its module's steps. */
const stepsIn = onceWeakly(
  ({ steps, idleSteps }: Playbook) =>
    new Map(
      [...(idleSteps?.() ?? []), ...steps].flatMap((step) =>
        [outermostUse(step.name), step.name, localAddress(step)].map((key) => [key, step] as const),
      ),
    ),
);

/** The step that last declared the resource, for a reader who plans the stack `from`. */
export function stepOfOwned({ prepared, ownership }: Advising, owned: Owned, from = owned.stack): EditedStep {
  const playbook = prepared && playbookOf(prepared, owned);
  const known = { stack: owned.stack, address: owned.step ?? owned.urn, file: playbook?.path ?? null };
  if (!playbook || playbook.isFromLog || (owned.playbook ?? playbook.name) !== playbook.name)
    return { ...known, state: 'unread', file: null, chain: [] };
  const [steps, name] = [stepsIn(playbook), withoutKeys(known.address)];
  const step = steps.get(known.address) ?? steps.get(name) ?? steps.get(outermostUse(name) ?? name);
  if (step === undefined) return { ...known, state: 'removed', chain: [] };
  const chain = StepInFile.chainOf(step).slice(0, step.name === name ? undefined : 1);
  if (owned.stack !== from) return { ...known, state: 'declared', chain };
  if (step.skip !== null || localAddress(step) !== known.address) return { ...known, state: 'dropped', chain };
  const urn = prepared?.declared.get(step.address)?.declaration.urn ?? owned.urn;
  const meansAnother = ownership.keyOf(urn) !== ownership.keyOf(owned.urn);
  return meansAnother ? furtherStep(known) : { ...known, state: 'declared', chain, rendered: step };
}

/** Stands for a step `old_<name>` that the user has yet to write, because the former one now means another resource. */
export function furtherStep({ stack, address, file }: Pick<EditedStep, 'stack' | 'address' | 'file'>): EditedStep {
  return {
    stack,
    address: `old_${withoutKeys(address).replace(/\W/g, '_')}`,
    file,
    state: 'removed',
    chain: [],
    isFurther: true,
  };
}

/** Whether the user can write a key on the step itself. The log does not say whether a removed module was shipped. */
export function isEditable({ address, chain }: EditedStep): boolean {
  const own = chain.at(-1);
  return own === undefined || own.isUse ? outermostUse(address) === null : !own.isInShippedModule;
}

/**
 * The edits that give a step `protect: false`. Inside a module that may take several, because a module can't lift a
 * protection alone, and its caller can't lift the module's. `isOwn`: an inherited value won't do.
 */
export function placeRelease(context: Advising, step: EditedStep, isOwn = false): readonly AdvisedEdit[] {
  const { chain } = step;
  const inner = chain.flatMap((one, depth) => {
    const written = one.expressionAt([RELEASE.key]);
    const isNeeded = written === 'omit' ? isOwn && !one.isUse && !one.isInShippedModule : written !== 'false';
    return depth > 0 && isNeeded ? placeEdit(context, step, RELEASE, depth) : [];
  });
  const hasOuter =
    inner.length > 0 && (step.rendered?.protect === false || chain[0]?.expressionAt([RELEASE.key]) === 'false');
  return hasOuter ? inner : [...inner, ...placeEdit(context, step, RELEASE, 0)];
}

/** The edit that enables a removed step in one stack alone. Without it, the step would come back in each stack. */
export function placeReturn(context: Advising, step: EditedStep): readonly AdvisedEdit[] {
  const edits = step.state === 'removed' ? placeEdit(context, step, { key: 'enabled', value: true }) : [];
  return edits.map((edit) => ({ ...edit, alone: { otherwise: null } }));
}

/**
 * Says where the user has to write an advised edit: in which file, on which step, and which other stacks read that file.
 * `depth` picks the step of `step.chain`; by default it is the step itself, and 0 is the outermost `use` around it. For
 * a step of a shipped module, the edit goes to the input that sets the key. Empty if no input does.
 */
export function placeEdit(
  context: Advising,
  step: EditedStep,
  edit: PlainEdit,
  depth = step.chain.length - 1,
): readonly AdvisedEdit[] {
  return placeInChain(context, step, edit, depth).map((placed) =>
    undoesSharedMistake(context, step, edit, placed) ? forAllStacks(step, placed) : placed,
  );
}

/** Whether the edit takes back a mistaken one that other stacks have read too. */
function undoesSharedMistake(context: Advising, { rendered }: EditedStep, edit: PlainEdit, placed: AdvisedEdit) {
  if (rendered === undefined || edit.liftsProtection || placed.otherStacks.length === 0) return false;
  return undoesEdit(context.ownership, rendered, edit, placed) && !isOwnValue(context, placed);
}

/** Drops the form for one stack alone, whose variable would keep the mistaken value for the other stacks. */
function forAllStacks({ chain }: EditedStep, placed: AdvisedEdit): AdvisedEdit {
  const written = chain.find(({ name, file }) => name === placed.step && file === placed.file);
  const expression = written?.expressionAt(keysOf(placed)) ?? '';
  return { ...placed, alone: undefined, undoesTemplate: !CONSTANT.test(expression) };
}

const CONSTANT = /^(?:'[^']*'|[\d.]+|true|false|omit)$/;

/** Whether the stack has a value of its own already: in its file, or in a template on its name. */
function isOwnValue({ ports }: Advising, { alone, stack }: AdvisedEdit): boolean {
  if (alone === undefined) return false;
  return 'otherwise' in alone || ports?.fileReaders?.isInOwnFile(stack, alone.variable) === true;
}

/** Places the edit on the step at `depth`. Inside a shipped module, it moves out to the step with `use`. */
function placeInChain(context: Advising, step: EditedStep, edit: PlainEdit, depth: number): readonly AdvisedEdit[] {
  const { stack, chain, address } = step;
  const written = chain[depth];
  if (written?.isInShippedModule) {
    const input = written.inputFor(keysOf(edit), edit.value);
    if (input === undefined) return edit.under === undefined ? placeInChain(context, step, edit, depth - 1) : [];
    const value = input.value ?? successorOf(String(input.present));
    return placeInChain(context, step, { ...edit, under: ['with'], key: input.key, value, turnsOff: false }, depth - 1);
  }
  const file = written?.file ?? step.file;
  const files = written === undefined ? [file ?? []].flat() : chain.slice(0, depth + 1).map((one) => one.file);
  const otherStacks = context.ports?.fileReaders?.otherStacks(stack, files) ?? [];
  const isUse = written?.isUse ?? outermostUse(address) !== null;
  const hasLoop = written?.hasLoop ?? address.endsWith(']');
  const reach = isUse && edit.under === undefined ? 'module' : hasLoop ? 'loop' : undefined;
  const name = written?.name ?? withoutKeys(outermostUse(address) ?? address);
  const value = edit.value ?? newValueOf(step, edit);
  const hasLine = value !== null && !(isUse && edit.under?.[0] === 'input');
  const alone =
    edit.isForOneStack && hasLine && otherStacks.length > 0 ? sparingForm(context, step, edit, depth) : undefined;
  return [{ ...edit, value, stack, file, step: name, reach, otherStacks, alone }];
}

function keysOf({ under = [], key }: PlainEdit): readonly string[] {
  return [...under, key];
}

/** How to write the edit so that other stacks keep their value: by a variable, or by a template on the stack's name. */
function sparingForm({ ports }: Advising, step: EditedStep, edit: PlainEdit, depth: number): AdvisedEdit['alone'] {
  const written = step.chain[depth];
  if (written === undefined) return edit.liftsProtection ? { otherwise: 'omit' } : undefined;
  const variable = depth === 0 ? written.variableAt(keysOf(edit)) : undefined;
  const file = variable && ports?.fileReaders?.ownFileFor(step.stack, variable);
  if (variable && file) return { file, variable };
  const otherwise = written.expressionAt(keysOf(edit));
  // A loop's other elements, and a module's other uses, must not get the same name or size.
  const isOneOfMany = (written.hasLoop || depth > 0) && typeof edit.value !== 'boolean' && !written.isUse;
  if (otherwise === null) return undefined;
  if (!edit.liftsProtection) {
    if (isOneOfMany) return undefined;
    if (choosesByStack(otherwise)) return { otherwise };
    return depth === 0 && !written.hasLoop ? newVariable(ports, step.stack, written, edit) : undefined;
  }
  const [name, naming] = [nameOf(step), written.expressionAt(keysOf(NEW_NAME))];
  const only = isOneOfMany && name !== null && naming !== null ? `(${naming}) == ${templateLiteral(name)}` : undefined;
  return { otherwise, only };
}

/**
 * A new variable for the edit, in the stack's own file. Undefined if it has no such file, or the present value can't
 * stand under `workload`.
 */
function newVariable(ports: Advising['ports'], stack: string, written: StepInFile, edit: PlainEdit) {
  const present = written.valueForWorkload(keysOf(edit));
  const variable = `${written.name}_${edit.key}`.replace(/\W/g, '_').replace(/^\d/, '_$&');
  const file = ports?.fileReaders?.ownFileForNew(stack, variable);
  return present === undefined || file === undefined ? undefined : { file, variable, present };
}

function nameOf({ rendered }: EditedStep): string | null {
  const name = rendered?.input[NEW_NAME.key];
  return typeof name === 'string' ? name : null;
}

function newValueOf(step: EditedStep, { key }: PlainEdit): string | null {
  const name = nameOf(step);
  if (key !== NEW_LOGICAL_ID.key) return name && successorOf(name);
  return `${step.rendered?.logicalId ?? step.address.toLowerCase().match(/\w+/g)?.join('-')}-2`;
}

/** A name for the next resource: `db-main-2`, or `orders2` if the name has no hyphen, since some kinds allow none. */
export function successorOf(name: string): string {
  return /-[^/]*$/.test(name) ? `${name}-2` : `${name}2`;
}

function stepsMovingWith({ prepared, ownership }: Advising, item: PreparedStep, field: string): readonly EditedStep[] {
  const value = item.declaration.desired[field];
  const moves = ({ declaration: { urn, desired }, stack }: PreparedStep) => {
    const owned = stack === item.stack && desired[field] === value ? ownership.entryOf(urn ?? '', stack) : null;
    return owned !== null && objectOf(owned.lastDesired)[field] !== value;
  };
  return [...(prepared?.declared.values() ?? [])].filter(moves).map(editedStep);
}

/** Appends `words` to the hint. A command at its end gets backticks first, so that they aren't pasted with it. */
function followedBy(hint: Hint, words: Hint): Hint {
  const parts = [hint].flat().filter((part) => part !== '');
  const last = parts.at(-1);
  if (words === '' || typeof last !== 'object' || !('verb' in last)) return joinHints([hint, words], '');
  return advice`${parts.slice(0, -1)}\`${[last]}\`.${words}`;
}

export function hasUnplacedEdits({ detail, hint }: Diagnostic): boolean {
  return [detail, hint ?? []].flat().some(isUnplaced);
}

/** Places the edits of `stepEdit` in a diagnostic of `item`. Only its first remedy gets lines to paste. */
export function withPlacedEdits(context: Advising, item: PreparedStep, found: Diagnostic): Diagnostic {
  if (!hasUnplacedEdits(found)) return found;
  const remedies: (readonly AdvisedEdit[])[] = [];
  const wordsOf = ({ words, edits, address, movedField, isAlong, isAboutPrune }: UnplacedEdits) => {
    if (isAboutPrune) return context.prepared?.playbook.prune ? '' : words;
    const step = editedStep(context.prepared?.declared.get(address ?? '') ?? item);
    const placed = edits.flatMap((edit) =>
      edit === RELEASE ? placeRelease(context, step) : placeEdit(context, step, edit),
    );
    const along = movedField === undefined ? [] : stepsMovingWith(context, item, movedField);
    const former = (isAlong && remedies.pop()) || [];
    remedies.push([
      ...former,
      ...placed,
      ...along.flatMap((other) => edits.flatMap((edit) => placeEdit(context, other, edit))),
    ]);
    if (isAlong) return words;
    if (placed.length < edits.length) return `${words} (through the inputs of the step ${step.chain[0]?.name})`;
    return placed.some(({ under }) => under?.[0] === 'with') ? wordsAtUse(placed, edits[0]?.value === null) : words;
  };
  const worded = (text: Hint) =>
    joinHints(
      [text].flat().map((part) => (isUnplaced(part) ? wordsOf(part) : [part])),
      '',
    );
  const hint = found.hint && worded(found.hint);
  const isInHint = hint !== null && remedies.length > 0;
  const detail = worded(found.detail);
  // After another remedy's lines, which name the other stacks, a warning would seem to be about those lines.
  const hasLines = splitAtLines(hint ?? '').some((piece) => 'line' in piece);
  const sharing = wordSharing(
    remedies.find((edits) => edits.some(({ alone }) => alone)) ?? (hasLines ? [] : remedies.flat()),
  );
  return isInHint
    ? { ...found, detail, hint: followedBy(hint, sharing) }
    : { ...found, detail: joinHints([detail, sharing], ''), hint };
}
