// Shortens a report for a terminal: entries that merely follow from another are counted, not listed. The dangers still
// name each deletion and each grant. `-v` and the other formats list each of them.

import { commandIn, type Hint, hintText, isMention, joinHints, mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, detailText, shortList } from '../../core/diagnostics.ts';
import { isUrn, outermostUse, withoutKeys } from '../../core/steps/address.ts';
import type { DangerLine } from '../model/danger-kinds.ts';
import { unrepeatedDetails } from '../model/drop-repeats.ts';
import { addressList } from '../model/plan/stopped-steps.ts';
import { namedText } from '../model/resource-names.ts';
import { type Detail, type Entry, entry, type Section, type View } from '../model/view.ts';
import { count, escapeText } from '../text.ts';
import { joinedDangers } from './danger-folds.ts';
import { diagnosticKey } from './diagnostics.ts';
import {
  causeOfFailure,
  causeOfStop,
  causeOfUnchecked,
  FEWEST_WITH_ONE_CAUSE,
  messagesOfFailure,
  problemsOf,
  withOneCause,
} from './group-by-cause.ts';
import { protectedAmong, protectedTable } from './protected-table.ts';
import type { HumanOptions } from './style.ts';

/** Fewer entries are as quickly read as their fold. */
const FEWEST_FOLDED = 3;
const FEWEST_WITH_ONE_HOLD = 2;
const FEWEST_WITH_ONE_FAILURE = 2;
const MOST_KEYS = 50;
const FEWEST_DONE = 11;

interface Fold {
  readonly entry: Entry;
  readonly members: readonly Entry[];
}

/** Gives the name by which a person knows an entry or a danger. */
type Label = (named: { readonly name: string }) => string;

export function folded(view: View, options: HumanOptions): View {
  const { names } = options;
  const labelOf: Label = ({ name }) => view.labels?.get(name) ?? name;
  const steps = view.sections.flatMap<Entry>((section) => (listsSteps(section) ? section.entries : []));
  const stopped = followersByRoot(steps, blockerOf);
  const kept = followersByRoot(steps.filter(isHeld), (item) => (isOnlyHeld(item) ? item.keeper : undefined));
  const hidden = new Set([...stopped.values(), ...kept.values()].flat());
  const tabled = protectedAmong(steps);
  for (const item of tabled) hidden.add(item);
  const others = steps.filter((item) => !hidden.has(item) && !stopped.has(item) && !kept.has(item));
  const ofModules = moduleFolds(withoutSharedContainers(others, labelOf), labelOf);
  const done = steps.some(({ status }) => status === 'failed') ? doneFolds(others) : [];
  const causes = steps.filter((item) => !hidden.has(item) && !kept.has(item));
  const folds = [...ofModules, ...holdFolds(others, labelOf, names), ...errorFolds(causes, stopped, labelOf), ...done];
  for (const member of folds.flatMap(({ members }) => members)) hidden.add(member);

  const sequelOf = (item: Entry) => {
    const sentences = [blockedSentence(stopped.get(item)?.map(labelOf)), keptSentence(kept.get(item) ?? [], labelOf)];
    return (
      joinHints(
        sentences.filter((one) => one !== undefined),
        '. ',
      ) || undefined
    );
  };
  const shown = <Item extends Entry>(entries: readonly Item[]) =>
    entries
      .filter((item) => !hidden.has(item))
      .map((item) => ({
        ...item,
        name: labelOf(item),
        details: unrepeatedDetails(item),
        diagnostics: item.diagnostics.map((one) =>
          escapeText(one.address ?? '') === item.name ? { ...one, address: null } : one,
        ),
        sequel: sequelOf(item),
      }));
  const sections = withBriefs(view.sections).flatMap((section): Section[] => {
    if (!listsSteps(section)) return [foldedList(section, view.labels)];
    const inside = new Set<Entry>(section.entries);
    const own = folds.filter(({ members }) => members.some((one) => inside.has(one))).map((fold) => fold.entry);
    if (section.layout !== 'steps')
      return [{ ...section, count: section.entries.length, entries: [...shown(section.entries), ...own] }];
    return [
      { ...section, entries: shown(section.entries) },
      { layout: 'folds', title: section.title, entries: own },
      protectedTable(
        tabled.map((item) => ({ ...item, name: labelOf(item), sequel: sequelOf(item) })),
        (name) => labelOf({ name }),
        options,
      ),
    ];
  });
  const listed = new Set(steps.filter((item) => !hidden.has(item)).map(({ name }) => name));
  const owners = new Map<DangerLine, string>();
  const dangers = view.dangers.map((whole): DangerLine => {
    const label = labelOf(whole);
    const danger = { ...whole, name: label, sentence: whole.brief ?? whole.sentence ?? whole.text };
    if (listed.has(whole.name)) {
      if ((danger.grant !== undefined || danger.quotes?.length) && !isUrn(label))
        owners.set(danger, withoutKeys(label));
      return danger;
    }
    // A warning is shared only within a loop: the other steps of a module keep their names.
    const use = danger.quotes?.length ? null : outermostUse(label);
    // No line above says as much, so even a long list of its kind names it.
    const isSubtle = danger.isSubtle === true || steps.length > 0;
    const line = { ...danger, isSubtle };
    if (steps.length > 0) owners.set(line, use ?? (isUrn(label) ? label : withoutKeys(label)));
    return line;
  });
  const filled = sections.filter(({ entries }) => entries.length > 0);
  return { ...view, dangers: joinedDangers(dangers, owners), sections: filled };
}

/** Only the folds of an apply's failures, for Markdown. Its entries have their labels as names already. */
export function withFailuresFolded(view: View): View {
  const sections = view.sections.map((section): Section => {
    if (section.layout !== 'outcomes') return section;
    const stopped = followersByRoot(section.entries, blockerOf);
    const followers = new Set([...stopped.values()].flat());
    const causes = section.entries.filter((item) => !followers.has(item));
    const folds = errorFolds(causes, stopped, ({ name }) => name);
    const members = new Set(folds.flatMap((fold) => fold.members));
    const alone = causes
      .filter((item) => !members.has(item))
      .map((item) => ({ ...item, sequel: blockedSentence(stopped.get(item)?.map(({ name }) => name)) }));
    const placed = folds.map(({ entry: fold }) => ({
      ...fold,
      diagnostics: fold.diagnostics.map((one) => ({ ...one, address: fold.name })),
    }));
    return { ...section, count: section.entries.length, entries: [...alone, ...placed] };
  });
  return { ...view, sections };
}

function withBriefs(sections: readonly Section[]): readonly Section[] {
  const briefOf = (section: Section) => (section.layout === 'steps' ? undefined : section.brief);
  return [...Map.groupBy(sections, (section) => briefOf(section) ?? section).values()].flatMap(([first]): Section[] => {
    if (first === undefined) return [];
    const details = briefOf(first);
    return [details ? { layout: 'verbatim', title: first.title, entries: [entry('', { details })] } : first];
  });
}

/** A list without its repeats, and with its folds at the end. */
function foldedList(section: Section, labels: View['labels']): Section {
  if (section.layout === 'steps') return section;
  const entries = section.entries.filter(({ isRepeat }) => !isRepeat);
  const folds = [...undeclaredFolds(entries, labels), ...uncheckedFolds(entries)];
  const hidden = new Set(folds.flatMap(({ members }) => members));
  const shown = [...entries.filter((item) => !hidden.has(item)), ...folds.map((fold) => fold.entry)];
  return { ...section, count: entries.length, entries: shown };
}

/** The resources of one module's use that are no longer declared. */
function undeclaredFolds(entries: readonly Entry[], labels: View['labels']): readonly Fold[] {
  const useOf = ({ name, rule }: Entry) =>
    (rule === 'undeclared' ? outermostUse(labels?.get(name) ?? name) : null) ?? undefined;
  return foldsBy(entries, useOf, FEWEST_FOLDED, (first, members) => {
    const { length } = members.filter(({ isProtected }) => isProtected);
    const text = `${members.length} resources${length === 0 ? '' : `, ${length} of them protected`} (-v lists them)`;
    return entry(useOf(first) ?? '', { text });
  });
}

/** Tells the reason once, and still names each resource that could not be read. */
function uncheckedFolds(entries: readonly Entry[]): readonly Fold[] {
  return foldsBy(entries, causeOfUnchecked, FEWEST_FOLDED, ({ remarks }, members) => {
    const details = members.map(({ name, text, separator = '  ' }) => `${name}${separator}${text}`.trimEnd());
    return entry(`${members.length} resources, for one reason:`, { details, remarks });
  });
}

function listsSteps(section: Section): section is Section & { readonly layout: 'steps' | 'outcomes' } {
  return section.layout === 'steps' || section.layout === 'outcomes';
}

/** Undefined if the entry has no problem, or several. */
function onlyProblemOf(item: Entry): Diagnostic | undefined {
  const problems = problemsOf(item);
  return problems.length === 1 ? problems[0] : undefined;
}

function blockedSentence(addresses: readonly string[] | undefined): Hint | undefined {
  return addresses && sentence`It blocks ${count(addresses.length, 'step')} [BLOCKED]: ${addressList(addresses)}`;
}

function keptSentence(kept: readonly Entry[], labelOf: Label): Hint | undefined {
  const [first] = kept;
  if (first === undefined) return undefined;
  const names = addressList(kept.map(labelOf));
  if (kept.length > 1) return sentence`${count(kept.length, 'more resource')} stay with it: ${names}`;
  return sentence`The ${first.keptKind ?? 'resource'} ${names} stays too.`;
}

/** The name of the dependency that is the entry's only problem. */
function blockerOf(item: Entry): string | undefined {
  const address = onlyProblemOf(item)?.blocker?.step;
  return address && escapeText(address);
}

function isHeld({ rule }: Entry): boolean {
  return rule === 'held';
}

/** It is held because another resource stays, and has no further problem. */
function isOnlyHeld(item: Entry): boolean {
  return (
    item.keptBy !== undefined &&
    problemsOf(item).every(({ code }) => code === (item.isInBlock ? 'PROTECTED' : 'NOT_PRUNED'))
  );
}

/** The entries that follow from another, by the entry at which their chain of causes ends. */
function followersByRoot(
  entries: readonly Entry[],
  causeOf: (item: Entry) => string | undefined,
): ReadonlyMap<Entry, readonly Entry[]> {
  const byName = new Map(entries.map((item) => [item.name, item]));
  const causes = new Map<Entry, Entry>();
  const rootOf = (item: Entry): Entry => {
    const cause = causes.get(item);
    return cause === undefined ? item : rootOf(cause);
  };
  for (const item of entries) {
    const cause = byName.get(causeOf(item) ?? '');
    const root = cause && rootOf(cause);
    if (root !== undefined && root !== item) causes.set(item, root);
  }
  return Map.groupBy([...causes.keys()], rootOf);
}

/** Folds each group of at least `fewest` entries with one key. An entry without a key stays. */
function foldsBy(
  entries: readonly Entry[],
  keyOf: (item: Entry) => string | undefined,
  fewest: number,
  entryOf: (first: Entry, members: readonly Entry[]) => Entry,
): readonly Fold[] {
  return [...Map.groupBy(entries, keyOf)].flatMap(([key, members]) => {
    const [first] = members;
    const isFolded = key !== undefined && first !== undefined && members.length >= fewest;
    return isFolded ? [{ entry: entryOf(first, members), members }] : [];
  });
}

/** A container with contents outside its own module's use is listed, with all its contents below it. */
function withoutSharedContainers(entries: readonly Entry[], labelOf: Label): readonly Entry[] {
  if (entries.every(({ container }) => container === undefined)) return entries;
  const families = Map.groupBy(entries, ({ container, resource }) => container ?? resource);
  const usesOf = (family: readonly Entry[]) => new Set(family.map((item) => outermostUse(labelOf(item))));
  const listed = new Set([...families.values()].filter((family) => usesOf(family).size > 1).flat());
  return entries.filter((item) => !listed.has(item));
}

/** The steps of one module's use that do the same. */
function moduleFolds(entries: readonly Entry[], labelOf: Label): readonly Fold[] {
  const keyOf = (item: Entry) => {
    const use = item.tally === undefined || problemsOf(item).length > 0 ? null : outermostUse(labelOf(item));
    return use === null ? undefined : `${item.tally} ${use}`;
  };
  return foldsBy(entries, keyOf, FEWEST_FOLDED, (first, members) => {
    const { sign, ink } = first;
    const carried = members.filter(({ container }) => container !== undefined).length;
    const own = carried === members.length ? [] : [`${first.tally} ${count(members.length - carried, 'resource')}`];
    const along =
      carried === 0 ? [] : [carried === 1 ? '1 goes with its container' : `${carried} go with their container`];
    const text = `${[...own, ...along].join(', and ')} (-v lists them)`;
    return entry(outermostUse(labelOf(first)) ?? '', { text, sign, ink });
  });
}

/** The steps of an apply that made the same sort of change, without a remark. Their rows would bury a failure. */
function doneFolds(entries: readonly Entry[]): readonly Fold[] {
  const keyOf = ({ rule, sign, diagnostics }: Entry) =>
    (rule === 'changed' || rule === 'adopted') && diagnostics.length === 0 ? sign : undefined;
  return foldsBy(entries, keyOf, FEWEST_DONE, ({ sign, ink }, members) =>
    entry(count(members.length, 'step'), { text: 'done as planned (-v lists them)', sign, ink }),
  );
}

/** The steps that are held for the same reason, such as a declared resource that needs them. */
function holdFolds(entries: readonly Entry[], labelOf: Label, names: Detail['names']): readonly Fold[] {
  // Many are folded even if their hints differ, because a hint's command names its step.
  const many = withOneCause(entries, (item) => (isOnlyHeld(item) ? hintText(item.keptBy ?? '') : undefined));
  const ofMany = new Set(many.flat());
  const keyOf = (item: Entry) => {
    if (item.isInBlock && !ofMany.has(item)) return undefined;
    const problems = sharedProblems(item).map((one) => (ofMany.has(item) ? withoutOwnUrn(one, item) : one));
    return isOnlyHeld(item) ? [hintText(item.keptBy ?? ''), ...problems.map(diagnosticKey)].join('\n') : undefined;
  };
  return foldsBy(entries, keyOf, FEWEST_WITH_ONE_HOLD, (first, members) => {
    const { sign, ink, keptBy = '' } = first;
    const [remarks, diagnostics] = [[addressList(members.map(labelOf))], sharedProblems(first)];
    const text = diagnostics.some(({ detail }) => detail !== '') ? 'held' : `held: ${namedText(keptBy, names)}`;
    const sequel = whoseMessage(first, members, labelOf);
    return entry(count(members.length, 'step'), { text, sign, ink, remarks, diagnostics, sequel });
  });
}

function withoutOwnUrn(problem: Diagnostic, { about }: Entry): Diagnostic {
  const parts = [problem.hint ?? []].flat().map((part) => {
    if (typeof part === 'string') return part;
    if (isMention(part)) return part.urn === about?.urn ? '' : part;
    const command = commandIn(part);
    return command ? { ...command, words: command.words.filter((word) => word !== about?.urn) } : part;
  });
  return { ...problem, hint: parts };
}

/** Undefined if all the members of the fold have the same message. */
function whoseMessage(first: Entry, members: readonly Entry[], labelOf: Label): Hint | undefined {
  const variants = new Set(members.map((item) => problemsOf(item).map(diagnosticKey).join()));
  return variants.size > 1 ? sentence`That message is for ${mention(labelOf(first))}. -v has the others.` : undefined;
}

/** The entry's problems without its place, for a fold whose members all have them. */
function sharedProblems(item: Entry): readonly Diagnostic[] {
  return problemsOf(item).map((problem) => ({ ...problem, address: null, source: null }));
}

/** The ways in which steps have one cause, in the order in which they are tried, each with the size of a fold. */
const ALIKE = [
  [causeOfStop, FEWEST_WITH_ONE_CAUSE],
  [messagesOfFailure, FEWEST_WITH_ONE_FAILURE],
  [causeOfFailure, FEWEST_WITH_ONE_FAILURE],
] as const;

/** The steps that one cause has stopped. `followers` has the steps that each of them blocks. */
function errorFolds(
  entries: readonly Entry[],
  followers: ReadonlyMap<Entry, readonly Entry[]>,
  labelOf: Label,
): readonly Fold[] {
  const entryOf = (first: Entry, members: readonly Entry[]) => {
    const blocked = members.flatMap((item) => followers.get(item) ?? []).map(labelOf);
    const sentences = [
      whoseMessage(first, members, labelOf),
      blockedSentence(blocked.length > 0 ? blocked : undefined),
    ];
    const sequel =
      joinHints(
        sentences.filter((one) => one !== undefined),
        ' ',
      ) || undefined;
    const { name, ...row } = stoppedRow(first, members, labelOf);
    return entry(name, { ...row, status: first.status, diagnostics: sharedProblems(first), sequel });
  };
  const open = new Set(entries);
  return ALIKE.flatMap(([keyOf, fewest]) => {
    const folds = foldsBy([...open], keyOf, fewest, entryOf);
    for (const member of folds.flatMap(({ members }) => members)) open.delete(member);
    return folds;
  });
}

/** In an apply, the parts of one step go by its name, and their keys follow unless the message has them all. */
function stoppedRow(first: Entry, members: readonly Entry[], labelOf: Label): Partial<Entry> & Pick<Entry, 'name'> {
  const [labels, steps] = [members.map(labelOf), count(members.length, 'step')];
  const { cells, rule, sign, ink, details } = first;
  const text = rule === 'skipped' ? 'not started' : rule;
  if (cells === undefined) return { name: steps, text, sign: '!', ink: 'error', remarks: [addressList(labels)] };
  const row = { text: cells.outcome, sign, ink, details: sign === '?' ? details : [] };
  const step = withoutKeys(labelOf(first));
  if (!labels.every((label) => label.startsWith(`${step}[`)))
    return { ...row, name: steps, cells: { ...cells, subjects: [''] }, remarks: [addressList(labels)] };
  const keys = labels.map((label) => label.slice(step.length).replace(/^\[([^\]]*)\]$/, '$1'));
  const message = problemsOf(first).map(detailText).join();
  const remarks = keys.every((key) => key.includes('.') && message.includes(key)) ? [] : [shortList(keys, MOST_KEYS)];
  return { ...row, name: step, cells: { ...cells, subjects: [steps] }, remarks };
}
