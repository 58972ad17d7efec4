// People know a resource by its step. The engine and the JSON know it by its URN, so a report is renamed last.

import {
  type Command,
  commandIn,
  commandText,
  finished,
  type Hint,
  hintText,
  isMention,
  joinHints,
  type Mention,
  type SuggestedVerb,
} from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { isUrn } from '../../core/steps/address.ts';
import { lazily } from '../../core/values/value.ts';
import { shellQuote } from '../shell.ts';
import { displayWidth, escapeText } from '../text.ts';
import type { DangerLine } from './danger-kinds.ts';
import { type EntryDetail, fieldDetail, isHold } from './details.ts';
import { partOf } from './parts.ts';
import { type PlaceNames, titled } from './place-names.ts';
import type { Detail, Entry, NamedResource, PastMoment, ResourceNames, Section, StepEntry, View } from './view.ts';
import { briefSubjects, type Described, subjectOf, subjectTells } from './words.ts';

/** What a run knows of its resources' steps. */
export interface KnownSteps extends Pick<ResourceNames, 'operandOf'> {
  of(
    urn: string,
    stack?: string | null,
    at?: PastMoment,
  ):
    | (Omit<NamedResource, 'words' | 'titledWords' | 'briefs' | 'part' | 'tells'> & { readonly described: Described })
    | undefined;
}

export function resourceNames(known: KnownSteps, showsUrns: boolean): ResourceNames {
  return {
    showsUrns,
    operandOf: (...query) => known.operandOf(...query),
    of: (...query) => {
      const found = known.of(...query);
      if (found === undefined) return undefined;
      const { step, described, isFromLog, playbook } = found;
      const titledWords = (places: PlaceNames) => titled(places, (titleOf) => subjectOf(described, titleOf).text);
      const tells = (id: string) => subjectTells(described, id);
      const briefs = () => briefSubjects(described);
      const part = () => partOf(described);
      // A long report asks several times for each resource, and mostly not for its words.
      const words = lazily(() => subjectOf(described).text);
      return {
        step,
        get words() {
          return words();
        },
        titledWords,
        briefs,
        part,
        tells,
        isFromLog,
        playbook,
      };
    },
  };
}

interface Located {
  readonly urn: string;
  readonly stack?: string | null;
}

/** The step, the words and under `-v` the URN, before the entry's own text and details. Without a step, the URN. */
export function namedEntry(names: ResourceNames | undefined, { urn, stack }: Located, item: Entry): Entry {
  const named = names?.of(urn, stack);
  if (named === undefined) return item;
  const text = [named.words, item.text].filter(Boolean).join(' ');
  return {
    ...item,
    name: escapeText(named.step),
    separator: ': ',
    text,
    details: [...urnDetails(names, urn), ...item.details],
  };
}

/** `logs: Cloud Storage bucket "b/acme-logs"`, or the URN. Escaped. */
export function nameOf(names: ResourceNames | undefined, { urn, stack }: Located): string {
  const named = names?.of(urn, stack);
  return named === undefined ? escapeText(urn) : `${escapeText(named.step)}: ${named.words}`;
}

/** A longer step does not widen its column, which leaves a window of 80 columns room for the resource. */
export const WIDEST_STEP = 28;

/** A resource's words, as far as a window has room beside the `rest` of its line. A log and `-v` get all. Escaped. */
export function wordsInLine({ urn, stack }: Located, rest: string, detail: Partial<Detail>): string {
  const { names, hasWindow, width = 0, verbose } = detail;
  const named = names?.of(urn, stack);
  if (named === undefined) return escapeText(urn);
  const fits = (words: string) => displayWidth(rest + words) <= width;
  if (!hasWindow || verbose || fits(named.words)) return named.words;
  return named.briefs().find(fits) ?? named.words;
}

/** The cloud's id of the resource, unless its words have it. Not escaped. */
export function untoldId(
  names: ResourceNames | undefined,
  urn: string,
  id: string | null | undefined,
): readonly string[] {
  return id == null || names?.of(urn)?.tells(id) ? [] : [id];
}

/** The line with the URN that `-v` adds to a name. */
export function urnDetails(names: ResourceNames | undefined, urn: string): readonly EntryDetail[] {
  return names?.showsUrns && isUrn(urn) && names.of(urn) !== undefined ? [fieldDetail('urn', escapeText(urn))] : [];
}

/** Names the resources in a report's sentences. Values stay as they are. */
export function withStepNames(shown: View, names: ResourceNames | undefined): View {
  if (names === undefined || names.showsUrns) return shown;
  const inSection = (section: Section): Section =>
    section.layout === 'steps'
      ? { ...section, entries: section.entries.map((item) => inStep(item, names)) }
      : { ...section, entries: section.entries.map((item) => inEntry(item, names)) };
  return {
    ...shown,
    dangers: shown.dangers.map((danger) => inDanger(danger, names)),
    sections: shown.sections.map(inSection),
    diagnostics: namedDiagnostics(shown.diagnostics, names),
  };
}

function inStep(item: StepEntry, names: ResourceNames): StepEntry {
  const { step } = item;
  const diagnostics = namedDiagnostics(step.diagnostics, names, step.address);
  return { ...inEntry(item, names), step: diagnostics.length === 0 ? step : { ...step, diagnostics } };
}

function inEntry<Item extends Entry>(item: Item, names: ResourceNames): Item {
  return {
    ...item,
    details: item.details.map((detail) => (isHold(detail) ? { ...detail, why: namedHint(detail.why, names) } : detail)),
    remarks: item.remarks.map((remark) => namedHint(remark, names)),
    diagnostics: namedDiagnostics(item.diagnostics, names, item.resource ?? item.name),
    sequel: item.sequel && namedHint(item.sequel, names),
  };
}

function inDanger(danger: DangerLine, names: ResourceNames): DangerLine {
  const { text, sentence = text, brief } = danger;
  const named = namedHint(sentence, names);
  return { ...danger, text: hintText(named), sentence: named, brief: brief && namedHint(brief, names) };
}

/** `owner` is the address of the step under which they stand. */
export function namedDiagnostics(
  items: readonly Diagnostic[],
  names: ResourceNames | undefined,
  owner = '',
): readonly Diagnostic[] {
  if (names === undefined || names.showsUrns) return items;
  return items.map((item) => {
    // It is about the words that were typed, and may list the URNs to choose from.
    if (item.code === 'USAGE') return item;
    const hint = item.hint && namedHint(item.hint, names);
    const detail = namedHint(item.detail, names);
    const labelOf = (word: string | null) => {
      const named = word !== null && isUrn(word) ? names.of(word) : undefined;
      if (named === undefined) return word;
      return hintText(detail).includes(named.words) ? named.step : `${named.step}: ${named.words}`;
    };
    // The address of a prune is the URN. Under its own step, a diagnostic prints neither.
    const isOfPrune = item.address === owner && isUrn(owner);
    const [address, urn] = isOfPrune ? [null, labelOf(owner)] : [labelOf(item.address), labelOf(item.urn)];
    return { ...item, hint, detail, address, urn };
  });
}

/** A sentence as one string, for the parts of a view that take no other. */
export function namedText(hint: Hint, names: ResourceNames | undefined): string {
  return hintText(names === undefined || names.showsUrns ? hint : namedHint(hint, names));
}

function namedHint(hint: Hint, names: ResourceNames): Hint {
  if (typeof hint === 'string') return hint;
  const lookOf = ({ urn }: Mention) => `${names.of(urn)?.step} ${names.of(urn)?.words}`;
  const mentioned = hint.filter(isMention);
  // A step's old and new resource may differ only in a place that their words leave out.
  const isAmbiguous = (one: Mention) =>
    mentioned.length === 2 && mentioned.some((other) => other.urn !== one.urn && lookOf(other) === lookOf(one));
  const parts = hint.map((part): Hint => {
    if (typeof part === 'string') return part;
    if (isMention(part)) return isAmbiguous(part) ? hintText([part]) : namedMention(part, names);
    const command = commandIn(part);
    return (command && namedCommand(command, names)) ?? [part];
  });
  return joinHints(parts, '');
}

/** `Cloud Storage bucket "b/acme-logs" (step logs)`. The URN, if the resource never had a step. */
function namedMention(part: Mention, names: ResourceNames): string {
  const named = names.of(part.urn);
  if (named === undefined) return hintText([part]);
  const label = `${named.isFromLog ? 'from ' : ''}step ${escapeText(named.step)}`;
  // In a run of several stacks, an address starts with its stack, and the log's step does not.
  const isStepTold = part.step === named.step || part.step?.endsWith(`:${named.step}`);
  const notes = [isStepTold ? [] : label, part.note ?? []].flat();
  const words = notes.length === 0 ? named.words : `${named.words} (${notes.join(', ')})`;
  return part.step === undefined ? words : `${part.step} (${words})`;
}

const VERBS_TAKING_STEPS: readonly SuggestedVerb[] = ['forget', 'recover', 'why'];

/** Undefined if no step can stand for an operand of the command. */
function namedCommand({ verb, words }: Command, names: ResourceNames): Hint | undefined {
  if (!VERBS_TAKING_STEPS.includes(verb)) return undefined;
  const given = words.find((_, at) => words[at - 1] === '--stack') ?? null;
  const stack = given === null || typeof given === 'string' ? given : given.placeholder;
  const named = words.map((word) =>
    typeof word === 'string' && isUrn(word) && names.of(word) ? names.operandOf(word, verb, stack) : word,
  );
  if (named.every((word, at) => word === words[at])) return undefined;
  return finished(commandText({ verb, words: named }, shellQuote));
}
