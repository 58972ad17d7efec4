// Notices when a step's new resource may be its old resource under another name, and suggests the line that keeps it:
// `was:`, or `logical_id:`.

import {
  editOfStep,
  editWords,
  inputEdit,
  logicalIdEdit,
  templateLiteral,
  wordSharing,
} from '../../core/advised-edits.ts';
import { advice, type Hint, infra, mention, sentence } from '../../core/command-hints.ts';
import { diagnostic, shortList } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { outermostUse, withoutKeys } from '../../core/steps/address.ts';
import { localAddress } from '../../core/steps/step.ts';
import {
  display,
  displayObject,
  isKnown,
  type Json,
  jsonEquals,
  objectOf,
  onceWeakly,
  textAt,
} from '../../core/values/value.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import { type Advising, editedStep, placeEdit, successorOf } from '../advice/place-edits.ts';
import type { Planning } from '../context.ts';
import { playbookOf } from '../declared/undeclared-resources.ts';
import { fullStepName, type PreparedStep } from '../prepare/link-steps.ts';
import { isConverging, type Prepared } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Adds a `MAYBE_RENAMED` note to a step that would create a resource while a resource of the same type that the step
 * declared earlier is now `undeclared`. Only kinds that have a `was` input get the note: a folder does, and a bucket,
 * which can't be renamed, does not. The note's hint has the `was:` line that would rename or move the old resource
 * instead.
 */
export function askAboutRenames(prepared: Prepared, planned: readonly StepRun[], undeclared: readonly Owned[]): void {
  const stepOf = (owned: Owned) => `${playbookOf(prepared, owned).name}/${stepNameOf(owned)}`;
  const former = Map.groupBy(undeclared, (owned) => `${stepOf(owned)} ${owned.resourceType}`);
  const renamable = planned
    .filter(({ item }) => item.spec.inputKeys.includes('was'))
    .sort((a, b) => a.item.step.index - b.item.step.index);
  for (const [key, instances] of Map.groupBy(
    renamable,
    ({ item }) => `${fullStepName(item)} ${item.spec.resourceType}`,
  )) {
    const created = instances.filter(({ change }) => change === 'create');
    const pairs = likeliestPairs(created, former.get(key) ?? []);
    // One `was:` line applies to every element of a loop. So if several elements are new, the line must look up each
    // element's former value by the element's key.
    const [expression, ...others] = new Set(instances.map(({ item }) => item.step.element?.expression));
    const keyed = expression !== undefined && others.length === 0 ? wasLine(pairs, expression) : null;
    const shared = created.length === 1 ? wasLine(pairs) : keyed;
    for (const [step, owned] of pairs) {
      const detail = sentence`This step declared ${mention(owned.urn)} before. If that was renamed or moved, say so; otherwise a new, empty ${owned.resourceType} is created.`;
      const line = shared ?? wasLine(new Map([[step, owned]]));
      const alone = shared === null ? ', and apply this element alone with --target' : '';
      const hint = `To keep it, add this line to the step's input${alone}:\n${line}`;
      step.note(diagnostic('MAYBE_RENAMED', detail, { hint }));
    }
  }
}

type Run = Pick<Planning, 'prepared' | 'ownership'>;

/** Whether a step may have been meant for the undeclared `owned`: its former step, or a new one in that step's place. */
export function mayBeRenamed(run: Run, owned: Owned): boolean {
  return hasStep(run.prepared, owned) || renamedStepOf(run, owned) !== undefined;
}

/** How the step that may be meant for the undeclared `owned` can declare it again. Null without such a step. */
export function wayToKeep(run: Run & Advising, owned: Owned): Hint | null {
  const renamed = renamedStepOf(run, owned);
  if (renamed !== undefined)
    return sentence`To rename it in place, add ${editOfStep(renamed.step.address, lineToKeep(renamed, owned) ?? '')} to the step ${renamed.step.address}.`;
  const address = formerStepOf(run.prepared, owned);
  if (address === undefined) return wayBackFromNewStep(run, owned);
  const item = run.prepared.declared.get(address);
  const use = formerUseOf(run, owned);
  // Without the key, a short report can fold the elements of a loop. A module's resources all get the same words.
  const [step, what, old] =
    use === undefined
      ? [withoutKeys(owned.step ?? ''), 'another resource', 'the old one']
      : [use, 'other resources', 'the old ones'];
  const meaning = `Step ${step} now means ${what}.`;
  // No `revision` leads back, and the old one may still be needed, as a key version is for the data that it encrypted.
  if (item !== undefined && isRevised(item, owned))
    return advice`Step ${step} has a new revision. To keep the old one unmanaged: \`${infra('forget', owned.urn)}\`.`;
  // A plan has advised the new name, and the way back would undo that advice.
  const together = use === undefined ? [owned] : (ownedByUse(run.ownership).get(useOf(owned)) ?? []);
  if (together.some((one) => hasSuccessor(run, one))) return meaning;
  const name = item && formerName(item, owned);
  const identity = run.ownership.catalogueOf(owned.urn)?.labels ? 'folder and logical_id' : 'name and place';
  const immutable = item === undefined || use !== undefined ? [] : editedImmutables(item, owned);
  // The former place alone would block the step again.
  const others = immutable.length === 0 ? '' : `, with its former ${shortList(immutable)}`;
  const edits = item && name !== undefined ? placeEdit(run, editedStep(item), inputEdit('name', name)) : [];
  const sharing = wordSharing(edits.length > 0 || item === undefined ? edits : placeUndo(run, item));
  const former = name === undefined ? identity : `name ${name}`;
  return sentence`${meaning} To keep ${old}, give the step its former ${former} again${others}.${sharing}`;
}

/** The step that uses a shipped module, if a step of that module has declared `owned` and is still there. */
export function formerUseOf({ prepared }: Run, owned: Owned): string | undefined {
  const item = prepared.declared.get(formerStepOf(prepared, owned) ?? '');
  return (item?.step.module?.isShipped && outermostUse(localAddress(item.step))) || undefined;
}

const useOf = ({ stack, playbook, step }: Owned) => `${stack} ${playbook}/${outermostUse(step ?? '')}`;
const ownedByUse = onceWeakly(({ model }: Run['ownership']) => Map.groupBy([...model.owned.values()], useOf));

/** Whether the step means another resource only because of its new `revision`. */
function isRevised({ step, declaration, catalogue }: PreparedStep, owned: Owned): boolean {
  if (catalogue.labels !== null || 'name' in step.input) return false;
  const applied = objectOf(owned.lastDesired);
  const edited = Object.entries(declaration.desired).filter(
    ([field, value]) => isKnown(value) && !jsonEquals(display(value), applied[field] ?? null),
  );
  return edited.length > 0 && edited.every(([field]) => field === '@revision');
}

/** Whether the step of `owned` has the name that a hint advises, or a new one for an edit that no update can make. */
function hasSuccessor({ prepared }: Run, owned: Owned): boolean {
  const item = prepared.declared.get(formerStepOf(prepared, owned) ?? '');
  const urn = item?.declaration.urn;
  if (item === undefined || urn == null || urn === owned.urn) return false;
  const name = formerName(item, owned);
  if (name !== undefined && item.step.input['name'] === successorOf(name)) return true;
  const { labels } = item.catalogue;
  const placeOf = (one: string) => one.slice(0, one.lastIndexOf('/'));
  const isRenamed = labels === null ? placeOf(urn) === placeOf(owned.urn) : !labels.areApart(urn, owned.urn);
  return isRenamed && editedImmutables(item, owned).length > 0;
}

/**
 * The place of an edit that takes the step's change back, to say which stacks that reaches. Empty if the step, or its
 * use, takes its name from the stack's own file.
 */
function placeUndo(run: Advising, item: PreparedStep) {
  const step = editedStep(item);
  const [outermost] = step.chain;
  const variable = outermost?.variableAt([outermost.isUse ? 'with' : 'input', 'name']);
  const isOwn = variable !== undefined && run.ports?.fileReaders?.ownFileFor(step.stack, variable) !== undefined;
  return isOwn ? [] : placeEdit(run, step, logicalIdEdit(''));
}

/**
 * The `name` with which the step would mean `owned` again. Undefined if the URNs differ in more than that, and for a
 * shipped module, which derives its names from an input.
 */
function formerName(item: PreparedStep, owned: Owned): string | undefined {
  if (item.catalogue.labels !== null || item.step.module?.isShipped) return undefined;
  const { name } = item.step.input;
  const urn = item.declaration.urn ?? '';
  if (typeof name !== 'string' || !urn.endsWith(name)) return undefined;
  const place = urn.slice(0, -name.length);
  return owned.urn.startsWith(place) ? owned.urn.slice(place.length) : undefined;
}

/** The immutable fields in which the step differs from `owned`, apart from those that the URN of `owned` spells out. */
function editedImmutables({ declaration, spec, catalogue }: PreparedStep, owned: Owned): readonly string[] {
  const applied = objectOf(owned.lastDesired);
  const isInUrn = (former: Json) => catalogue.labels === null && `${owned.urn}/`.includes(`${String(former)}/`);
  return Object.entries(declaration.desired).flatMap(([field, value]) => {
    const former = applied[field] ?? null;
    const isFixed = declaration.fields[field] === 'fixed' || spec.fieldMarks?.isFixed?.([field]);
    const isEdited = isKnown(value) && !jsonEquals(display(value), former);
    return isFixed && isEdited && !isInUrn(former) ? field : [];
  });
}

/**
 * Asks to check the name of an undeclared database or secret, while its loop remains or the plan creates another of its
 * kind. Undefined in any other case, and where `mayBeRenamed` knows the step that is meant.
 */
export function nameToCheck(run: Run, owned: Owned, planned: readonly StepRun[]): Hint | undefined {
  const { prepared, ownership } = run;
  if (!isConverging(prepared) || !ownership.hasTrait(owned, 'isDatabaseOrSecret') || mayBeRenamed(run, owned))
    return undefined;
  if (hasLoop(prepared, owned))
    return `Check the name first: step ${stepNameOf(owned)} remains, but no longer declares it.`;
  const creators = createsOfKind(planned, owned);
  if (creators.length === 0) return undefined;
  const isToldByWayBack = wayBackFromNewStep(run, owned) !== null;
  if (isToldByWayBack) return 'Check the name first.';
  const steps = shortList(creators.map(({ address }) => address));
  return `Check the name first: this plan creates another of its kind (${steps}).`;
}

const loopsIn = onceWeakly((prepared: Prepared) => new Set([...authorsIn(prepared).keys()].map(withoutKeys)));

/** Whether the playbook still has the loop that once declared `owned`, also around a module, or with an empty list. */
function hasLoop(prepared: Prepared, owned: Owned): boolean {
  const step = stepNameOf(owned);
  if (loopsIn(prepared).has(`${owned.stack} ${owned.playbook}/${step}`)) return true;
  const { name, emptyLoops = [] } = playbookOf(prepared, owned);
  return name === owned.playbook && emptyLoops.some((loop) => `${step}/`.startsWith(`${withoutKeys(loop)}/`));
}

export function createsOfKind(planned: readonly StepRun[], { provider, resourceType }: Owned): readonly StepRun[] {
  return createsByKind(planned).get(`${provider} ${resourceType}`) ?? [];
}

/** The steps that may create a resource, by provider and type. A new step that is blocked or unread counts too. */
const createsByKind = onceWeakly((planned: readonly StepRun[]) =>
  Map.groupBy(
    planned.filter(
      ({ kind, change, owned }) =>
        kind === 'ensure' && (change === 'create' || (!owned && (change === 'blocked' || change === 'unknown'))),
    ),
    ({ item: { spec } }) => `${spec.provider} ${spec.resourceType}`,
  ),
);

const authorsIn = onceWeakly(
  ({ declared }: Prepared) =>
    new Map(
      [...declared.values()]
        .filter(({ spec }) => spec.kind !== 'read')
        .map(({ stack, playbook, step }) => [`${stackName(stack)} ${playbook}/${localAddress(step)}`, step.address]),
    ),
);

/** Whether the playbook still has the step that once declared `owned`. */
export function hasStep(prepared: Prepared, owned: Owned): boolean {
  return formerStepOf(prepared, owned) !== undefined;
}

function formerStepOf(prepared: Prepared, { stack, playbook, step }: Owned): string | undefined {
  return authorsIn(prepared).get(`${stack} ${playbook}/${step}`);
}

const ensureSteps = onceWeakly(({ declared }: Prepared) =>
  Map.groupBy(
    [...declared.values()].filter(({ spec }) => spec.kind === 'ensure'),
    ({ stack, spec }) => `${stackName(stack)} ${spec.provider} ${spec.resourceType}`,
  ),
);

/** The only new step of its kind, if the own step of `owned` is gone. */
function newStepInPlaceOf({ prepared, ownership }: Run, owned: Owned): PreparedStep | undefined {
  if (hasStep(prepared, owned)) return undefined;
  const alike = ensureSteps(prepared).get(`${owned.stack} ${owned.provider} ${owned.resourceType}`) ?? [];
  const [only, ...others] = alike.filter(({ declaration }) => ownership.entryOf(declaration.urn ?? '') === null);
  return others.length === 0 ? only : undefined;
}

/** The new step in the place of the step of `owned`, if a `logical_id` would tie it to that resource. */
function renamedStepOf(run: Run, owned: Owned): PreparedStep | undefined {
  const item = run.ownership.catalogueOf(owned.urn)?.labels ? newStepInPlaceOf(run, owned) : undefined;
  return item !== undefined && lineToKeep(item, owned) !== null ? item : undefined;
}

/** The hint for a database or secret whose step and name were both changed: give the new step the former name. */
function wayBackFromNewStep(run: Run, owned: Owned): Hint | null {
  const item = run.ownership.hasTrait(owned, 'isDatabaseOrSecret') ? newStepInPlaceOf(run, owned) : undefined;
  if (item?.declaration.urn == null) return null;
  const former = item.catalogue.labels === null ? 'name' : 'name and logical_id';
  return sentence`The new step ${item.step.address} starts empty. If it is meant for ${mention(owned.urn)}, give it the former ${editOfStep(item.step.address, former)}.`;
}

/** The `logical_id:` line with which a step would rename `owned` in place. Null if no such line would. */
export function lineToKeep(item: PreparedStep, owned: Owned, desired = item.declaration.desired): string | null {
  const { step, spec, catalogue, declaration } = item;
  const isOwnStep = withoutKeys(step.address) === step.address && step.module === undefined;
  if (!isOwnStep || spec.resourceType !== owned.resourceType) return null;
  const applied = objectOf(owned.lastDesired);
  const needsNewResource = Object.entries(desired).some(
    ([field, value]) =>
      declaration.fields[field] === 'fixed' && isKnown(value) && !jsonEquals(display(value), applied[field]),
  );
  if (needsNewResource) return null;
  if (catalogue.labels === null || catalogue.labels.areApart(declaration.urn ?? '', owned.urn)) return null;
  const { tool = {} } = catalogue.removalOf(owned.resourceType, owned.urn, owned.lastDesired) ?? {};
  const id = textAt(tool, 'logical_id');
  return id === '' ? null : editWords(logicalIdEdit(yamlText(id)));
}

/**
 * Suggests the former `logical_id` for a new step that may be meant for an undeclared resource with data. Where a
 * step's address identifies its resource, renaming both would otherwise delete that data.
 */
export function askAboutRenamedSteps(context: Run, planned: readonly StepRun[], undeclared: readonly Owned[]): void {
  const withData = undeclared.filter((owned) => context.ownership.hasTrait(owned, 'losesData'));
  for (const [item, [owned, ...others]] of Map.groupBy(withData, (one) => renamedStepOf(context, one))) {
    const run = item && planned.find(({ address, change }) => address === item.step.address && change === 'create');
    if (run === undefined || owned === undefined || others.length > 0) continue;
    const detail = sentence`No step declares ${mention(owned.urn)} any more. If this step is meant to rename it, ${editOfStep(run.address, 'say so')}; otherwise a new, empty ${run.item.spec.words?.noun ?? owned.resourceType} is created.`;
    const hint = `To keep it, add this line to the step, beside input:\n${lineToKeep(run.item, owned)}`;
    run.note(diagnostic('MAYBE_RENAMED', detail, { hint }));
  }
}

function likeliestPairs(created: readonly StepRun[], former: readonly Owned[]): ReadonlyMap<StepRun, Owned> {
  const ranked = created.flatMap((step) => former.map((owned) => ({ step, owned, score: likeness(step, owned) })));
  const pairs = new Map<StepRun, Owned>();
  const free = new Set(former);
  for (const { step, owned } of ranked.sort((a, b) => b.score - a.score))
    if (!pairs.has(step) && free.delete(owned)) pairs.set(step, owned);
  return pairs;
}

/**
 * Scores how likely the step's new resource is the owned resource under a new name: the number of characters that the
 * two URNs share at their start and end. Having the same step address outweighs any such count.
 */
function likeness({ item, urn }: StepRun, owned: Owned): number {
  const shared = (a: readonly string[], b: readonly string[]) =>
    [...a, ''].findIndex((character, index) => character !== b[index]);
  const [now, then] = [[...(urn ?? '')], [...owned.urn]];
  const sameAddress = localAddress(item.step) === owned.step ? 1000 : 0;
  return sameAddress + shared(now, then) + shared(now.toReversed(), then.toReversed());
}

/**
 * The `was:` line for a step's input, with the former value of each changed field. If `expression` gives the key of a
 * loop's element, each value becomes a template that looks it up by that key.
 */
function wasLine(pairs: ReadonlyMap<StepRun, Owned>, expression?: string): string {
  const fieldText = (values: Json, field: string) => String(objectOf(values)[field] ?? '');
  const changes = [...pairs].flatMap(([{ desired, item }, { lastDesired }]) =>
    Object.keys(desired)
      .map((field) => ({ field, key: item.step.element?.key ?? '', former: fieldText(lastDesired, field) }))
      .filter(({ field, former }) => former !== fieldText(displayObject(desired), field)),
  );
  const fields = [...Map.groupBy(changes, ({ field }) => field)].map(([field, group]) => {
    const entries = group.map(({ key, former }) => `${templateLiteral(key)}: ${templateLiteral(former)}`);
    const lookup = `{{ {${entries.join(', ')}}[${expression}] | default(none) }}`;
    return `${field}: ${yamlText(expression === undefined ? (group[0]?.former ?? '') : lookup)}`;
  });
  return `was: { ${fields.join(', ')} }`;
}

function yamlText(text: string): string {
  const isPlain =
    /^\w[\w/ -]*\w$/.test(text) && Number.isNaN(Number(text)) && !/^(true|false|null|[\d_-]+)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}
