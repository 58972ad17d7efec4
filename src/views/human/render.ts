import { joinHints } from '../../core/command-hints.ts';
import { type DangerLine, dangerGroups, totalOf } from '../model/danger-kinds.ts';
import { isWorst, worstOfPlan } from '../model/plan/worst-dangers.ts';
import { withStepNames } from '../model/resource-names.ts';
import { withAbsentAuthorsOnce, withSharedDangersOnce, withSharedLinesOnce } from '../model/shared-sentences.ts';
import { failureTexts, type Line, lineText, type StepEntry, type View } from '../model/view.ts';
import { kindOf } from '../model/words.ts';
import { block, escapeText } from '../text.ts';
import { briefPlan } from './brief-plan.ts';
import { diagnosticsBlock } from './diagnostics.ts';
import { folded } from './fold-entries.ts';
import {
  withSharedDoubtsOnce,
  withSharedNotesOnce,
  withStopNotesOnce,
  withUncheckedGrantsOnce,
} from './group-by-cause.ts';
import { sectionLines, withOneOutcomeTable } from './sections.ts';
import { type HumanOptions, paint } from './style.ts';
import {
  commandLines,
  fitted,
  hangingSentence,
  pasteLine,
  type Room,
  sentenceLines,
  summaryLines,
} from './wrap-lines.ts';

const SCREEN_LINES = 24;

/** A terminal shows the end of a long output, so the dangers stand next to the summary. */
export function renderText(whole: View, options: HumanOptions): string {
  const named = withStepNames(shortened(whole, options), options.names);
  const view = { ...named, sections: withOneOutcomeTable(named.sections) };
  const leading = view.sections.filter((section) => section.layout !== 'steps' && section.followsTitle);
  const title = view.title === null ? [] : [view.title];
  const summary = view.summary === null ? [] : summaryLines(view.summary, options);
  const closing = view.closing.flatMap((line) => closingLines(line, options));
  const ending = withWorstNamed(
    summary.map((line) => paint(options, 'bold', line)),
    closing,
    { whole, view },
    options,
  );
  const paragraphs = [
    block([...title, ...leading.flatMap((section) => sectionLines(section, options))]),
    ...view.sections
      .filter((section) => !leading.includes(section))
      .map((section) => block(sectionLines(section, options))),
    diagnosticsBlock(view.diagnostics, options, view.summary === null),
    block(failureTexts(view).map((text) => `${paint(options, 'warning', 'warning')}: ${text}`)),
    block(dangerLines(view.dangers, options)),
    block(ending),
  ];
  const filled = paragraphs.filter((text) => text !== '');
  // A clean run has no blank line.
  const isBare = view.sections.length === 0 && filled.length === 2 && ending.length <= 2 && view.title !== null;
  const text = fitted(filled.join(isBare ? '' : '\n'), options);
  const needsScrolling = text.trimEnd().split('\n').length > SCREEN_LINES;
  return view.worst !== undefined && needsScrolling ? withWorst(filled, view.worst, options) : text;
}

/** A plan's ending names its worst dangers again if their list has left the last screen. */
function withWorstNamed(
  summary: readonly string[],
  closing: readonly string[],
  { whole, view }: { readonly whole: View; readonly view: View },
  options: HumanOptions,
): readonly string[] {
  const fits = (lines: readonly string[]) => fitted(lines.join('\n'), options).split('\n').length <= SCREEN_LINES;
  const named = worstOfPlan(whole).map((line) => paint(options, 'warning', line));
  if (named.length === 0) return [...summary, ...closing];
  const fromWorst = view.dangers.slice(Math.max(0, view.dangers.findIndex(isWorst)));
  if (fits([...dangerLines(fromWorst, options), '', ...summary, ...closing])) return [...summary, ...closing];
  return fits([...named, ...closing]) ? [...summary, ...named, ...closing] : [...summary, ...closing, ...named];
}

/** Below the title, and as the last line. */
function withWorst([title = '', ...rest]: readonly string[], worst: string, options: HumanOptions): string {
  const line = block([paint(options, 'warning', worst)]);
  return fitted([title + line, ...rest, line].join('\n'), options);
}

function shortened(whole: View, options: HumanOptions): View {
  if (options.brief) return briefPlan(whole, options.names);
  if (options.verbose) return whole;
  const once = withSharedNotesOnce(withSharedDoubtsOnce(withGrantsOnce(withAbsentAuthorsOnce(whole))));
  const short = withSharedLinesOnce(folded(withUncheckedGrantsOnce(withStopNotesOnce(once)), options));
  return { ...short, dangers: withSharedDangersOnce(short.dangers.filter(({ isInEntry }) => !isInEntry)) };
}

const PLAIN_DANGERS_LISTED = 10;

/** If "Roles gained" spells out each new grant, a grant's own step leaves out the resource. */
function withGrantsOnce(view: View): View {
  const gained = view.dangers.filter(({ kind, heading }) => kind === 'role-gained' && heading !== 'wider-access');
  if (gained.length === 0 || gained.length > PLAIN_DANGERS_LISTED) return view;
  const told = new Set(gained.map(({ name }) => name));
  const once = (item: StepEntry): StepEntry => {
    if (!told.has(item.name) || item.step.change !== 'create') return item;
    const [grant] = item.step.dangers.flatMap((one) =>
      'grant' in one && one.grant.resource !== null ? one.grant : [],
    );
    if (grant === undefined) return item;
    const subject = `${kindOf(item.step)} of ${escapeText(grant.role)} to ${escapeText(grant.member)}`;
    return subject.length < item.subject.length ? { ...item, subject, text: `${item.act} ${subject}` } : item;
  };
  const sections = view.sections.map((one) =>
    one.layout === 'steps' ? { ...one, entries: one.entries.map(once) } : one,
  );
  return { ...view, sections };
}

function dangerLines(dangers: readonly DangerLine[], options: HumanOptions): readonly string[] {
  return dangerGroups(dangers).flatMap(({ title, isPlain, members }) => {
    const total = totalOf(members);
    const heading = paint(options, 'warning', `${title} (${total}):`);
    const isLong = isPlain && !options.verbose && !options.brief && total > PLAIN_DANGERS_LISTED;
    // A warning stands nowhere else, so it is always listed.
    const listed = isLong ? members.filter(({ quotes, isSubtle }) => quotes?.length || isSubtle) : members;
    if (listed.length === 0) return `${heading} see above`;
    const rest = listed.length < members.length ? [`  … and ${total - totalOf(listed)} more: see above`] : [];
    return [heading, ...listed.flatMap((danger) => wrappedDanger(danger, '  ', options)), ...rest];
  });
}

function wrappedDanger(
  { name, text, sentence = text, items = [] }: DangerLine,
  indent: string,
  room: Room,
): readonly string[] {
  const lines = hangingSentence(joinHints([name, sentence], ': '), indent, `${indent}    `, room);
  return [...lines, ...items.map((item) => `${indent}    ${item}`)];
}

function closingLines(line: Line, options: HumanOptions): readonly string[] {
  if (typeof line === 'string' || 'stack' in line) return [lineText(line)];
  if ('snippet' in line) return line.snippet.split('\n').map((one) => pasteLine(one, options));
  if ('advice' in line) return sentenceLines(line.advice, '', options.hasWindow ? options : { width: Infinity });
  if ('command' in line) return commandLines(`  ${line.command}`, options);
  return [paint(options, 'warning', line.warning)];
}
