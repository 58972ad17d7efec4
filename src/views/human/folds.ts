// Shortens a report for a terminal: entries that merely follow from another are counted, not listed. The dangers stay
// whole, so each deletion and each grant is still named. `-v` and the other formats fold nothing.
import { type Diagnostic, isError } from '../../core/diagnostics.ts';
import { groupBy } from '../../core/graph.ts';
import { outermostUse } from '../../core/steps/address.ts';
import type { DangerLine } from '../model/danger-kinds.ts';
import { addressList } from '../model/stopped-steps.ts';
import { type Entry, entry, type Section, type View } from '../model/view.ts';
import { count, escapeText } from '../text.ts';
import { diagnosticKey } from './diagnostics.ts';

/** Fewer entries are as quickly read as their fold. */
const FEWEST_FOLDED = 3;
const FEWEST_WITH_ONE_ERROR = 6;

interface Fold {
  readonly entry: Entry;
  readonly members: readonly Entry[];
}

/** Gives the name by which a person knows an entry or a danger. */
type Label = (named: { readonly name: string }) => string;

export function folded(view: View): View {
  const labelOf: Label = ({ name }) => view.labels?.get(name) ?? name;
  const steps = view.sections.flatMap<Entry>((section) => (listsSteps(section) ? section.entries : []));
  const stopped = stoppedByCause(steps);
  const hidden = new Set([...stopped.values()].flat());
  const others = steps.filter((item) => !hidden.has(item) && !stopped.has(item));
  const ofModules = moduleFolds(others, labelOf);
  const folds = [...ofModules, ...holdFolds(others, labelOf), ...errorFolds(others, labelOf)];
  for (const member of folds.flatMap(({ members }) => members)) hidden.add(member);

  const shown = <Item extends Entry>(entries: readonly Item[]) =>
    entries
      .filter((item) => !hidden.has(item))
      .map((item) => ({ ...item, name: labelOf(item), sequel: blockedSentence(stopped.get(item)?.map(labelOf)) }));
  const sections = view.sections.flatMap((section): Section[] => {
    if (!listsSteps(section)) return [{ ...section, entries: section.entries.filter(({ isRepeat }) => !isRepeat) }];
    const inside = new Set<Entry>(section.entries);
    const own = folds.filter(({ members }) => members.some((one) => inside.has(one))).map((fold) => fold.entry);
    if (section.layout !== 'steps')
      return [{ ...section, count: section.entries.length, entries: [...shown(section.entries), ...own] }];
    return [
      { ...section, entries: shown(section.entries) },
      { layout: 'folds', title: section.title, entries: own },
    ];
  });
  const listed = new Set(steps.filter((item) => !hidden.has(item)).map(({ name }) => name));
  const uses = new Set(ofModules.map((fold) => fold.entry.name));
  const dangers = view.dangers.map((danger): DangerLine => {
    if (listed.has(danger.name)) return { ...danger, name: labelOf(danger) };
    const use = outermostUse(labelOf(danger)) ?? '';
    // No line above says as much, so even a long list of its kind names it.
    const isSubtle = danger.isSubtle === true || steps.length > 0;
    return { ...danger, name: uses.has(use) ? use : labelOf(danger), isSubtle };
  });
  return { ...view, dangers, sections: sections.filter(({ entries }) => entries.length > 0) };
}

function listsSteps(section: Section): section is Section & { readonly layout: 'steps' | 'outcomes' } {
  return section.layout === 'steps' || section.layout === 'outcomes';
}

function problemsOf({ diagnostics }: Entry): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity !== 'note');
}

/** Undefined if the entry has no problem, or several. */
function onlyProblemOf(item: Entry): Diagnostic | undefined {
  const problems = problemsOf(item);
  return problems.length === 1 ? problems[0] : undefined;
}

function blockedSentence(addresses: readonly string[] | undefined): string | undefined {
  return addresses && `It blocks ${count(addresses.length, 'step')} [BLOCKED]: ${addressList(addresses)}`;
}

/** The entries whose only problem is a dependency, by the entry at which that chain ends. */
function stoppedByCause(entries: readonly Entry[]): ReadonlyMap<Entry, readonly Entry[]> {
  const byName = new Map(entries.map((item) => [item.name, item]));
  const causes = new Map<Entry, Entry>();
  for (const item of entries) {
    const address = onlyProblemOf(item)?.dependency;
    const dependency = address === undefined ? undefined : byName.get(escapeText(address));
    if (dependency !== undefined) causes.set(item, causes.get(dependency) ?? dependency);
  }
  // A dependency that stands in a later section had no cause yet.
  const rootOf = (item: Entry): Entry => {
    const cause = causes.get(item);
    return cause === undefined ? item : rootOf(cause);
  };
  return groupBy([...causes.keys()], rootOf);
}

/** Folds each group of at least `fewest` entries with one key. An entry without a key stays. */
function foldsBy(
  entries: readonly Entry[],
  keyOf: (item: Entry) => string | undefined,
  fewest: number,
  entryOf: (first: Entry, members: readonly Entry[]) => Entry,
): readonly Fold[] {
  return [...groupBy(entries, keyOf)].flatMap(([key, members]) => {
    const [first] = members;
    const isFolded = key !== undefined && first !== undefined && members.length >= fewest;
    return isFolded ? [{ entry: entryOf(first, members), members }] : [];
  });
}

/** The steps of one module's use that do the same. */
function moduleFolds(entries: readonly Entry[], labelOf: Label): readonly Fold[] {
  const keyOf = (item: Entry) => {
    const use = item.tally === undefined || problemsOf(item).length > 0 ? null : outermostUse(labelOf(item));
    return use === null ? undefined : `${item.tally} ${use}`;
  };
  return foldsBy(entries, keyOf, FEWEST_FOLDED, (first, members) => {
    const { sign, ink } = members.find((item) => item.sign !== '=') ?? first;
    const text = `${first.tally} ${members.length} resources (-v lists them)`;
    return entry(outermostUse(labelOf(first)) ?? '', { text, sign, ink });
  });
}

/** The steps that are held because one other resource stays. */
function holdFolds(entries: readonly Entry[], labelOf: Label): readonly Fold[] {
  const keyOf = (item: Entry) => {
    const problems = problemsOf(item);
    const isOnlyHeld = item.keptBy !== undefined && problems.every(({ code }) => code === 'NOT_PRUNED');
    return isOnlyHeld ? [item.keptBy, ...problems.map(diagnosticKey)].join('\n') : undefined;
  };
  return foldsBy(entries, keyOf, FEWEST_FOLDED, (first, members) => {
    const { sign, ink, keptBy } = first;
    const [remarks, diagnostics] = [[addressList(members.map(labelOf))], sharedProblems(first)];
    return entry(count(members.length, 'step'), { text: `held: ${keptBy}`, sign, ink, remarks, diagnostics });
  });
}

/** The entry's problems without its place, for a fold whose members all have them. */
function sharedProblems(item: Entry): readonly Diagnostic[] {
  return problemsOf(item).map((problem) => ({ ...problem, address: null, source: null }));
}

/** The blocked steps that have the same error, and no other problem. A policy's error is about a step's own fields. */
function errorFolds(entries: readonly Entry[], labelOf: Label): readonly Fold[] {
  const keyOf = (item: Entry) => {
    const error = item.rule === 'blocked' ? onlyProblemOf(item) : undefined;
    return error !== undefined && isError(error) && error.policy === undefined ? diagnosticKey(error) : undefined;
  };
  return foldsBy(entries, keyOf, FEWEST_WITH_ONE_ERROR, (first, members) => {
    const diagnostics = sharedProblems(first);
    const remarks = [addressList(members.map(labelOf))];
    return entry(count(members.length, 'step'), { text: 'blocked', sign: '!', ink: 'error', remarks, diagnostics });
  });
}
