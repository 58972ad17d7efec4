// One cause with many effects is one message. A cloud names the resource in each refusal, so the texts are compared
// without that name.
import { hintText, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, detailText, detailWithUses, isError, shortList } from '../../core/diagnostics.ts';
import { isOfUnreadPolicy } from '../../core/documents/reports.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { memberOf } from '../../core/values/value.ts';
import { staysForOthers } from '../model/plan/step.ts';
import type { Entry, StepEntry, View } from '../model/view.ts';
import { detailKey } from './details.ts';
import { diagnosticKey } from './diagnostics.ts';

/** Fewer messages are as quickly read as their fold. */
export const FEWEST_WITH_ONE_CAUSE = 6;

const STOPPED: readonly string[] = ['blocked', 'skipped', 'failed', 'refused'];
const WORD = /[\w-]+/g;

export function problemsOf({ diagnostics }: Entry): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity !== 'note');
}

/**
 * Equal for steps that the same errors have stopped. Undefined for other steps, and for a policy's error, which is
 * about a step's own fields. Hints may differ, because a hint's command names its step.
 */
export function causeOfStop(item: Entry): string | undefined {
  const problems = STOPPED.includes(item.rule) ? problemsOf(item) : [];
  if (!problems.some(isError) || problems.some(({ policy }) => policy !== undefined)) return undefined;
  const texts = problems.map(
    (one) => `${one.severity} ${one.code} ${withoutOwnName(hintText(detailWithUses(one)), item)}`,
  );
  return [item.rule, ...texts].join('\n');
}

/**
 * Equal for the steps of an apply that end with the very same messages, as those of one request do. Such a message may
 * name them all. Undefined for other steps.
 */
export function messagesOfFailure(item: Entry): string | undefined {
  const problems = item.status === 'failed' && item.rule !== 'blocked' ? problemsOf(item) : [];
  if (item.cells === undefined || problems.length === 0) return undefined;
  return [item.cells.outcome, ...item.details.map(detailKey), ...problems.map(diagnosticKey)].join('\n');
}

/** Equal for the failed steps of an apply whose errors and hints differ only by their own names. Undefined for others. */
export function causeOfFailure(item: Entry): string | undefined {
  const cause = item.cells !== undefined && item.rule === 'failed' ? causeOfStop(item) : undefined;
  const hints = problemsOf(item).map(({ hint }) => withoutOwnName(hintText(hint ?? ''), item));
  return cause && [item.cells?.outcome, cause, ...hints].join('\n');
}

/** Equal for the resources that `drift` could not read for the same reason. Undefined for others. */
export function causeOfUnchecked(item: Entry): string | undefined {
  if (item.rule !== 'unchecked' || item.details.length > 0) return undefined;
  return withoutOwnName(item.remarks.map(hintText).join('\n'), item);
}

/** The notes of a step that the plan did not read. They say why. */
export function unreadNotes({ step }: StepEntry): readonly Diagnostic[] {
  return step.change === 'unknown' ? step.diagnostics.filter(({ severity }) => severity === 'note') : [];
}

/** Moves a note that several steps have, such as a missing login or their former stack, from each to the plan's end. */
export function withSharedNotesOnce(view: View): View {
  const steps = view.sections.flatMap((section) => (section.layout === 'steps' ? section.entries : []));
  const moves = steps.flatMap(({ step }) => step.diagnostics.filter(({ code }) => code === 'STEP_MOVED'));
  const notes = Map.groupBy(new Set([...steps.flatMap(unreadNotes), ...moves]), diagnosticKey);
  const shared = new Set([...notes.values()].filter(({ length }) => length > 1).flat());
  const offers = sharedOffers(steps, view.labels);
  if (shared.size + offers.size === 0) return view;
  const withoutShared = (item: StepEntry): StepEntry => ({
    ...item,
    step: { ...item.step, diagnostics: item.step.diagnostics.filter((one) => !shared.has(one) && !offers.has(one)) },
  });
  const sections = view.sections.map((section) =>
    section.layout === 'steps' ? { ...section, entries: section.entries.map(withoutShared) } : section,
  );
  return { ...view, sections, diagnostics: [...view.diagnostics, ...shared, ...offers.values()] };
}

/** One doubtful value of `defaults`, such as a label, reaches many steps. Its warning moves to the report's end. */
export function withSharedDoubtsOnce(view: View): View {
  return withSharedOnce(view, (_, one) => one.code === 'DOUBTFUL_VALUE' && !isError(one));
}

/** The same for the notes of the steps that an apply has not started, which mostly say why. */
export function withStopNotesOnce(view: View): View {
  return withSharedOnce(
    view,
    ({ cells, rule }, one) => cells !== undefined && rule === 'skipped' && one.severity === 'note',
  );
}

function withSharedOnce(view: View, isOfMany: (item: Entry, one: Diagnostic) => boolean): View {
  const remarks = view.sections
    .flatMap<Entry>(({ entries }) => entries)
    .flatMap((item) => item.diagnostics.filter((one) => isOfMany(item, one)));
  const shared = new Map([...Map.groupBy(remarks, diagnosticKey)].filter(([, { length }]) => length > 1));
  if (shared.size === 0) return view;
  const without = <Owner extends Pick<Entry, 'diagnostics'>>(owner: Owner): Owner => ({
    ...owner,
    diagnostics: owner.diagnostics.filter((one) => !shared.has(diagnosticKey(one))),
  });
  const sections = view.sections.map((section) =>
    section.layout === 'steps'
      ? { ...section, entries: section.entries.map((item) => ({ ...without(item), step: without(item.step) })) }
      : { ...section, entries: section.entries.map(without) },
  );
  const moved = [...shared.values()].flatMap((same) => (same.some(({ address }) => address) ? same : same.slice(0, 1)));
  return { ...view, sections, diagnostics: [...view.diagnostics, ...moved] };
}

/** One message for the policies that one cause hides. Each kind has a permission of its own, but one role has them all. */
export function withUncheckedGrantsOnce(view: View): View {
  const placeOf = ({ unread }: Diagnostic) => unread?.grantsOn ?? '';
  const causeOf = (one: Diagnostic) =>
    one.unread?.isDenied
      ? `${one.code} denied`
      : withoutNames(diagnosticKey(one).replaceAll(placeOf(one), ''), [placeOf(one)]);
  const unchecked = view.diagnostics.filter((one) => isOfUnreadPolicy(one) && placeOf(one) !== '');
  const groups = [...Map.groupBy(unchecked, causeOf).values()].filter(({ length }) => length > 1);
  const joined = groups.flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const alike = first.unread?.isDenied ? 'A permission is also missing for' : 'The same holds for';
    return { ...first, detail: sentence`${first.detail} ${alike} ${shortList(others.map(placeOf))}.` };
  });
  const told = new Set(groups.flat());
  return { ...view, diagnostics: [...view.diagnostics.filter((one) => !told.has(one)), ...joined] };
}

/** The notes of several steps that have left for one stack under their own names, each with its form for them all. */
function sharedOffers(steps: readonly StepEntry[], labels: View['labels']): ReadonlyMap<Diagnostic, Diagnostic> {
  const notes = steps.flatMap(({ step, name }) =>
    (staysForOthers(step) ? step.diagnostics.filter(({ code }) => code === 'OTHER_STACK') : []).map((own) => {
      const address = labels?.get(name) ?? name;
      const offer = own.inReport?.offer;
      const detail = offer?.step === withoutKeys(address) ? offer.sharedDetail : own.detail;
      return [own, { ...own, detail, address, urn: null }] as const;
    }),
  );
  const groups = [...Map.groupBy(notes, ([, common]) => diagnosticKey(common)).values()];
  // The elements of one loop have one note already.
  return new Map(groups.filter((group) => new Set(group.map(([own]) => detailText(own))).size > 1).flat());
}

/** The groups of items that have one cause, and are large enough to be told once. */
export function withOneCause<Item>(items: readonly Item[], causeOf: (item: Item) => string | undefined) {
  return [...Map.groupBy(items, causeOf)]
    .filter(([cause, { length }]) => cause !== undefined && length >= FEWEST_WITH_ONE_CAUSE)
    .map(([, group]) => group);
}

function withoutOwnName(text: string, { about }: Entry): string {
  const names = [about?.urn, memberOf(about?.desired ?? null, 'name')].filter((name) => typeof name === 'string');
  return withoutNames(text, names);
}

/** Only the last part of a name goes: the same refusal in another project may have another cause. */
function withoutNames(text: string, names: readonly string[]): string {
  const own = new Set(names.flatMap((name) => name.split(/[/:]/).at(-1)?.match(WORD) ?? []));
  return text.replace(WORD, (word) => (own.has(word) ? '' : word));
}
