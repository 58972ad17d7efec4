// People know a resource by its step. The engine and the JSON know it by its URN, so a report is renamed last.

import { commandText, finished, type Hint, hinted, hintOf, hintText } from '../../core/advice.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { isUrn } from '../../core/steps/address.ts';
import { shellQuote } from '../shell.ts';
import { escapeText } from '../text.ts';
import type { DangerLine } from './danger-kinds.ts';
import type { Entry, Line, NamedResource, ResourceNames, Section, StepEntry, View } from './view.ts';
import { type Described, subjectOf } from './words.ts';

/** What a run knows of its resources' steps. */
export interface KnownSteps extends Pick<ResourceNames, 'operandOf'> {
  of(
    urn: string,
    stack?: string | null,
  ): (Omit<NamedResource, 'words'> & { readonly described: Described }) | undefined;
}

export function resourceNames(known: KnownSteps, showsUrns: boolean): ResourceNames {
  return {
    showsUrns,
    operandOf: (...query) => known.operandOf(...query),
    of: (urn, stack) => {
      const found = known.of(urn, stack);
      if (found === undefined) return undefined;
      const { step, described, isFromLog, playbook } = found;
      return { step, words: subjectOf(described).text, isFromLog, playbook };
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
    details: [...urnLines(names, urn), ...item.details],
  };
}

/** `logs: Cloud Storage bucket "b/acme-logs"`, or the URN. Escaped. */
export function nameOf(names: ResourceNames | undefined, { urn, stack }: Located): string {
  const named = names?.of(urn, stack);
  return named === undefined ? escapeText(urn) : `${escapeText(named.step)}: ${named.words}`;
}

/** The cloud's id of the resource, unless its words have it. Not escaped. */
export function untoldId(
  names: ResourceNames | undefined,
  urn: string,
  id: string | null | undefined,
): readonly string[] {
  return id == null || names?.of(urn)?.words.split(/[ "]/).includes(id) ? [] : [id];
}

/** The line with the URN that `-v` adds to a name. */
export function urnLines(names: ResourceNames | undefined, urn: string): readonly string[] {
  return names?.showsUrns && isUrn(urn) && names.of(urn) !== undefined ? [`urn: ${escapeText(urn)}`] : [];
}

/** Names the resources in a report's sentences. Values stay as they are. */
export function withStepNames(shown: View, names: ResourceNames | undefined): View {
  if (names === undefined || names.showsUrns) return shown;
  const inText = (text: string) => namedText(text, names);
  const inLine = (line: Line): Line => {
    if (typeof line === 'string') return inText(line);
    return 'warning' in line ? { warning: inText(line.warning) } : line;
  };
  const inSection = (section: Section): Section =>
    section.layout === 'steps'
      ? { ...section, entries: section.entries.map((item) => inStep(item, names)) }
      : { ...section, entries: section.entries.map((item) => inEntry(item, names, section.layout === 'outcomes')) };
  return {
    ...shown,
    dangers: shown.dangers.map((danger) => inDanger(danger, names)),
    sections: shown.sections.map(inSection),
    diagnostics: namedDiagnostics(shown.diagnostics, names),
    summary: shown.summary && inText(shown.summary),
    closing: shown.closing.map(inLine),
  };
}

function inStep(item: StepEntry, names: ResourceNames): StepEntry {
  const { step } = item;
  const diagnostics = namedDiagnostics(step.diagnostics, names, step.address);
  return { ...inEntry(item, names, false), step: diagnostics.length === 0 ? step : { ...step, diagnostics } };
}

/** In other lists than those of outcomes, the text may be a value to copy. */
function inEntry<Item extends Entry>(item: Item, names: ResourceNames, isOutcome: boolean): Item {
  const inText = (text: string) => namedText(text, names);
  return {
    ...item,
    ...(isOutcome && { text: inText(item.text), briefs: item.briefs?.map(inText) }),
    details: item.details.map((line) => (line.startsWith('held: ') ? inText(line) : line)),
    remarks: item.remarks.map((remark) => namedHint(remark, names)),
    diagnostics: namedDiagnostics(item.diagnostics, names, item.resource ?? item.name),
    sequel: item.sequel && inText(item.sequel),
  };
}

function inDanger(danger: DangerLine, names: ResourceNames): DangerLine {
  const { text, sentence = text, brief, parts, items } = danger;
  const named = namedHint(sentence, names);
  return {
    ...danger,
    text: hintText(hintText(sentence) === text ? named : namedText(text, names)),
    sentence: named,
    brief: brief && namedHint(brief, names),
    parts: parts.map((part) => namedText(part, names)),
    ...(items && { items: items.map((one) => namedText(one, names)) }),
  };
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
    const given = hintOf(item);
    const hint = given && namedHint(given, names);
    // A detail may repeat the hint.
    const pieces = given ? item.detail.split(hintText(given)) : [item.detail];
    const detail = pieces.map((piece) => namedText(piece, names)).join(hintText(hint ?? ''));
    const labelOf = (word: string | null) => {
      const named = word !== null && isUrn(word) ? names.of(word) : undefined;
      if (named === undefined) return word;
      return detail.includes(named.words) ? named.step : `${named.step}: ${named.words}`;
    };
    // The address of a prune is the URN. Under its own step, a diagnostic prints neither.
    const isOfPrune = item.address === owner && isUrn(owner);
    const [address, urn] = isOfPrune ? [null, labelOf(owner)] : [labelOf(item.address), labelOf(item.urn)];
    return { ...item, ...hinted(hint), detail, address, urn };
  });
}

function namedHint(hint: Hint, names: ResourceNames): Hint {
  if (typeof hint === 'string') return namedText(hint, names);
  return hint.flatMap((part) => {
    if (typeof part === 'string') return namedText(part, names);
    const text = 'verb' in part ? commandText(part, shellQuote) : part.text;
    const named = namedCommand(text, names);
    return named === text ? part : finished(named);
  });
}

function namedCommand(command: string, names: ResourceNames): string {
  const [, verb] = /^infra (forget|recover|why) /.exec(command) ?? [];
  if (verb === undefined) return command;
  const [, stack = null] = / --stack (\S+)/.exec(command) ?? [];
  return urnsIn(command, names).reduce(
    (text, { urn }) => text.replace(shellQuote(urn), () => shellQuote(names.operandOf(urn, verb, stack))),
    command,
  );
}

/** The text before a URN that is a part of a command, or a quotation of what the user wrote. */
const TO_BE_TYPED =
  /(?:["`]|\binfra (?:plan|apply|adopt|destroy|drift|forget|recover|why|show|log)(?: [^\s`]*[^\s`.,:;])* '?)$/;

/** `Cloud Storage bucket "b/acme-logs" (step logs)` in place of each URN. */
function namedText(text: string, names: ResourceNames): string {
  let [result, from] = ['', 0];
  for (const { urn, at, named } of urnsIn(text, names)) {
    const before = text.slice(0, at);
    if (TO_BE_TYPED.test(before.slice(-LONGEST_URN))) continue;
    const step = escapeText(named.step);
    const label = `${named.isFromLog ? 'from ' : ''}step ${step}`;
    result += text.slice(from, at) + named.words;
    from = at + urn.length;
    if (before.endsWith(`${step} (`)) continue;
    const hasStack = text.startsWith(' (stack ', from);
    result += hasStack ? ` (${label}, ` : ` (${label})`;
    if (hasStack) from += ' ('.length;
  }
  return result + text.slice(from);
}

const URN_START = /(?<![\w:/-])(?:google|yandex):[\w.-]+:[\w.-]+:/g;
const WORD_END = /(?=[.,;:)'"`]*(?:\s|$))/g;
const LONGEST_URN = 600;

/** A URN may have blanks and punctuation, so the longest known one counts. */
function urnsIn(text: string, names: ResourceNames) {
  if (!text.includes('google:') && !text.includes('yandex:')) return [];
  let end = 0;
  return [...text.matchAll(URN_START)].flatMap(({ index: at }) => {
    const rest = at < end ? '' : text.slice(at, at + LONGEST_URN);
    for (const { index } of [...rest.matchAll(WORD_END)].reverse()) {
      const urn = rest.slice(0, index);
      const named = names.of(urn);
      if (named === undefined) continue;
      end = at + index;
      return { urn, at, named };
    }
    return [];
  });
}
