import { type Advice, hintText } from '../../core/command-hints.ts';
import { type Diagnostic, detailWithUses, isError, shortList } from '../../core/diagnostics.ts';
import { isUrn, withoutKeys } from '../../core/steps/address.ts';
import { joinedDangers } from '../human/danger-folds.ts';
import { diagnosticKey, sortDiagnostics } from '../human/diagnostics.ts';
import {
  withSharedDoubtsOnce,
  withSharedNotesOnce,
  withStopNotesOnce,
  withUncheckedGrantsOnce,
} from '../human/group-by-cause.ts';
import { entryLines } from '../human/sections.ts';
import { type DangerLine, dangerGroups, inReviewOrder, SHORT_LIST, totalOf } from '../model/danger-kinds.ts';
import {
  changeDetail,
  detailTexts,
  type EntryDetail,
  firstLine,
  isOfField,
  type ValueLine,
  valueLineText,
} from '../model/details.ts';
import { withSharedDangersOnce, withSharedLinesOnce } from '../model/shared-sentences.ts';
import {
  type Entry,
  type EntrySection,
  entryHead,
  failureTexts,
  headlineText,
  type Line,
  lineText,
  type Section,
  type View,
} from '../model/view.ts';
import { displayWidth, position, truncate } from '../text.ts';
import { code, plain, preformatted } from './escape.ts';
import { joinWithinLimit, type Part } from './fit-size-limit.ts';

const PRIORITY = { verdict: 0, deletionsAndGrants: 1, problems: 2, entries: 3, remarks: 4 } as const;
/** In a shortened report, a string has at most this many columns, and an entry this many details. */
const CLIPPED_WIDTH = 300;
const CLIPPED_DETAILS = 12;
/** A comment does not wrap preformatted lines. */
const WIDTH = 100;
/** A section with more entries is folded, and so is a diff of more lines. */
const OPEN_ROWS = 20;
const OPEN_LINES = 150;
/** So many can be read at a glance, and need no line that names the worst. */
const FEW_DANGERS = 5;

type Clip = (text: string) => string;
const whole: Clip = (text) => text;
const clipped: Clip = (text) => truncate(text, CLIPPED_WIDTH);
const joined = (lines: readonly string[]) => lines.join('\n');

/** The verdict and the dangers first. Long details are folded. */
export function renderMarkdown(
  report: View,
  { command, room }: { readonly command: string; readonly room?: number },
): string {
  const once = withSharedNotesOnce(withSharedDoubtsOnce(withStopNotesOnce(report)));
  const view = withSharedLinesOnce(withUncheckedGrantsOnce(once));
  const stepErrors = view.sections.flatMap(({ entries }) =>
    entries.flatMap((item) => item.diagnostics.filter(isError)),
  );
  const errors = [...view.diagnostics.filter(isError), ...stepErrors];
  const remarks = view.diagnostics.filter((item) => !isError(item));
  const isPlan = view.afterHeadline !== undefined;
  const { first, last } = isPlan ? inReviewOrder(view.dangers) : { first: view.dangers, last: [] };
  const atTop = isPlan && view.isComment ? (view.opening ?? []) : [];
  const parts = [
    prose('Title', PRIORITY.verdict, (clip) => headLines(view, command, clip)),
    ...dangerParts(first, view),
    prose('Errors', PRIORITY.problems, (clip) => diagnosticItems(errors, clip)),
    ...dangerParts(last, view),
    ...view.sections.map(sectionPart),
    prose('Warnings', PRIORITY.remarks, (clip) => diagnosticItems(remarks, clip)),
    closingPart(view.closing.filter((line) => line !== '' && !atTop.includes(line))),
  ];
  return joinWithinLimit(parts, room);
}

function prose(name: string, priority: number, linesOf: (clip: Clip) => readonly string[]): Part {
  return { name, priority, lines: linesOf(whole), shorter: () => [linesOf(clipped)], frame: joined };
}

function headLines(view: View, command: string, clip: Clip): readonly string[] {
  const { headline, title, afterHeadline, opening = [], worst } = view;
  const inComment = [...opening.map(lineText), afterHeadline].join(' ');
  const summary = view.isComment && afterHeadline !== undefined ? inComment : view.summary;
  const spans = headline ?? [title ?? { code: `infra ${command}` }];
  const heading = spans.map((span) => (typeof span === 'string' ? plain(clip(span)) : code(clip(span.code))));
  return [
    `### ${heading.join('')}`,
    ...(headline === null || title === null || headlineText(view)?.startsWith(title) ? [] : ['', plain(clip(title))]),
    ...(worst === undefined || view.dangers.length <= FEW_DANGERS ? [] : ['', `**${plain(clip(worst))}**`]),
    ...(!summary?.trim() ? [] : ['', plain(clip(summary).trim())]),
    ...failureTexts(view).flatMap((text) => ['', `${MARKS.warning} **Warning:** ${plain(clip(text))}`]),
  ];
}

function closingPart(lines: readonly Line[]): Part {
  const paragraph = (line: Line, clip: Clip) => {
    if (typeof line === 'object' && 'advice' in line) return `${withCodeSpans(line.advice, clip)}\n`;
    return typeof line === 'object' && ('command' in line || 'snippet' in line)
      ? `<pre>${lineText(line).split('\n').map(preformatted).join('\n')}</pre>\n`
      : `${plain(clip(lineText(line).trim()))}\n`;
  };
  return {
    name: 'Next steps',
    priority: PRIORITY.verdict,
    lines: lines.map((line) => paragraph(line, whole)),
    // Half a command must not be copied, so a very long one is left out.
    shorter: () => [
      lines
        .slice(0, CLIPPED_DETAILS)
        .map((line) => paragraph(line, clipped))
        .filter(({ length }) => length < CLIPPED_WIDTH * CLIPPED_DETAILS),
    ],
    frame: joined,
  };
}

/** Commands and names can be copied only from code spans. */
function withCodeSpans(advice: Advice, clip: Clip): string {
  const runs: (string | Advice)[] = [];
  for (const part of advice) {
    const last = runs.at(-1);
    if (typeof part === 'string' && typeof last === 'string') runs[runs.length - 1] = last + part;
    else runs.push(typeof part === 'string' ? part : [part]);
  }
  return runs
    .map((run) => (typeof run === 'string' ? plain(clip(run.replace(/^`|`$/g, ''))) : code(hintText(run))))
    .join('');
}

/** A list. Only the forms that must save room are preformatted. */
function dangerParts(dangers: readonly DangerLine[], { sections }: View): readonly Part[] {
  const foldable = new Set(sections.flatMap(({ entries }) => entries.flatMap(({ name, part }) => (part ? name : []))));
  return dangerGroups(dangers).map(({ title, isKept, members }) => {
    const items = withSharedDangersOnce(withRolesJoined(withMembersJoined(members), foldable)).map(
      ({ name, text }) => `- ${code(name)}: ${plain(text)}`,
    );
    const body = (lines: readonly string[]) =>
      lines[0] === items[0] ? joined(lines) : `<pre>\n${joined(lines)}\n</pre>`;
    return {
      name: title,
      priority: isKept ? PRIORITY.deletionsAndGrants : PRIORITY.problems,
      lines: items,
      shorter: () => [
        members.map(({ text, parts }) =>
          preformatted(parts.every((part) => text.includes(part)) ? text : parts.join(' ')),
        ),
        tree(members.map(({ parts }) => parts.map(clipped))).map(preformatted),
        tree(members.map(({ parts }) => withShortPath(parts.map(clipped)))).map(preformatted),
      ],
      abbreviated: () =>
        tree(members.map(({ parts }) => withShortPath(parts.map(withShortAccounts).map(clipped)))).map(preformatted),
      frame: (lines) => `#### ⚠️ ${title} (${totalOf(members)})\n${body(lines)}`,
    };
  });
}

/** The broadest roles stand first. So that many leave room for the rest, those who gain the same one share a line. */
function withMembersJoined(dangers: readonly DangerLine[]): readonly DangerLine[] {
  if (dangers.length <= SHORT_LIST || dangers[0]?.heading !== 'broad-role') return dangers;
  const alike = Map.groupBy(dangers, (danger) => (danger.grant ? danger.grant.role + danger.grant.after : danger));
  return [...alike.values()].flatMap((group) => {
    const [first] = group;
    const members = new Set(group.map(({ grant }) => grant?.before.replace(/ gains $/, '')));
    if (first?.grant === undefined || members.size === 1) return group;
    const name = [...new Set(group.map((one) => withoutKeys(one.name)))].join(', ');
    const text = `${[...members].join(', ')} gain ${first.grant.role}${first.grant.after}`;
    return { ...first, name, text, sentence: text, grant: undefined, count: group.length };
  });
}

/** As on a terminal, the roles that one step gives a member on one resource share a line. */
function withRolesJoined(dangers: readonly DangerLine[], foldable: ReadonlySet<string>): readonly DangerLine[] {
  const grants = dangers.filter(({ name, grant }) => grant !== undefined && foldable.has(name) && !isUrn(name));
  const owners = new Map(grants.map((danger) => [danger, withoutKeys(danger.name)]));
  return grants.length === 0 ? dangers : joinedDangers(dangers, owners);
}

/** Leaves out the words that all service accounts share. */
function withShortAccounts(text: string): string {
  return text
    .replace(/^serviceAccount:(?=.*\.iam\.gserviceaccount\.com$)/, '')
    .replace(/\.iam\.gserviceaccount\.com(?="?$)/, '.iam…');
}

/** The last part names the resource. Of a long path it keeps the collection and the id. */
function withShortPath(parts: readonly string[]): readonly string[] {
  const resource = (parts.at(-1) ?? '').replace(/(?:[^\s"/]*\/){2,}(?=[^\s/]+\/[^\s/]+)/, '…/');
  return [...parts.slice(0, -1), resource];
}

/** Names a part that rows share once, with the rest of those rows indented below it. */
function tree(rows: readonly (readonly string[])[]): readonly string[] {
  const splittable = rows.filter(({ length }) => length > 1);
  const leaves = rows.filter(({ length }) => length <= 1).flat();
  const groupings = (splittable[0] ?? []).map((_, at) => ({
    at,
    groups: Map.groupBy(splittable, (row) => row[at] ?? ''),
  }));
  const [fewest] = groupings.sort((a, b) => a.groups.size - b.groups.size);
  if (fewest === undefined) return leaves;
  const branches = [...fewest.groups].flatMap(([shared, group]) => {
    if (group.length === 1) return group.flat().join(' ');
    return [shared, ...tree(group.map((row) => row.toSpliced(fewest.at, 1))).map((line) => ` ${line}`)];
  });
  return [...branches, ...leaves];
}

function sectionPart(section: Section): Part {
  const name = plain(clipped(section.title));
  const isTable = section.layout === 'list' || section.layout === 'names' || section.layout === 'table';
  const body = isTable ? tableBody(section) : listingBody(section);
  const hasFailures = section.entries.some(({ status }) => status === 'failed');
  const isFolded = section.entries.length > OPEN_ROWS || (section.layout === 'steps' && body.lines.length > OPEN_LINES);
  const total = (section.layout === 'outcomes' && section.count) || section.entries.length;
  // A plan's heading has counted its steps.
  const title = section.hasCountInTitle || section.layout === 'steps' ? name : `${name} (${total})`;
  const note = section.note === undefined ? '' : `\n\n${plain(section.note)}`;
  return {
    ...body,
    name,
    priority: hasFailures && section.layout !== 'steps' ? PRIORITY.problems : PRIORITY.entries,
    frame: (lines) =>
      isFolded
        ? `<details>\n<summary>${title}</summary>\n\n${body.frame(lines)}${note}\n\n</details>`
        : `#### ${title}\n\n${body.frame(lines)}${note}`,
  };
}

type Body = Pick<Part, 'lines' | 'shorter' | 'abbreviated' | 'frame'>;

/** Laid out as on a terminal, with every entry listed. */
function listingBody(section: Section): Body {
  const linesOf = (shown: Section) => entryLines(shown, { color: false, width: WIDTH, verbose: true, showReads: true });
  const heads = (words: (item: Entry) => string) => section.entries.map((item) => `${item.sign} ${words(item)}`);
  const forms = () => [linesOf(withFewDetails(section)), heads(entryHead), heads(({ name }) => name)];
  return {
    lines: linesOf(section).map(preformatted),
    shorter: () => forms().map((lines) => lines.map((line) => preformatted(clipped(line)))),
    frame: (lines) => `<pre${section.layout === 'steps' ? ' lang="diff"' : ''}>\n${joined(lines)}\n</pre>`,
  };
}

function withFewDetails<Shown extends Section>(section: Shown): Shown {
  return { ...section, entries: section.entries.map((item) => ({ ...item, details: fewDetails(item.details) })) };
}

function fewDetails(details: readonly EntryDetail[]): readonly EntryDetail[] {
  const kept: EntryDetail[] = [];
  let room = CLIPPED_DETAILS;
  for (const detail of details) {
    if (room > 0) kept.push(clippedDetail(detail, room - 1));
    room -= isOfField(detail) ? detail.lines.length + 1 : 1;
  }
  return room < 0 ? [...kept, `… and ${-room} more`] : kept;
}

function clippedDetail(detail: EntryDetail, mostLines: number): EntryDetail {
  const head = firstLine(detail);
  if (!isOfField(detail)) return clipped(head);
  if (clipped(head) === head) return { ...detail, lines: detail.lines.slice(0, mostLines).map(clippedLine) };
  if (detail.kind === 'field' || detail.sides === null) return clipped(head);
  const [before, after] = detail.sides;
  const room = CLIPPED_WIDTH - displayWidth(firstLine(changeDetail(detail.name, before, '')));
  return room < 1 ? clipped(head) : changeDetail(detail.name, before, truncate(after + detail.remark, room));
}

function clippedLine(line: ValueLine): ValueLine {
  const start = displayWidth(valueLineText(line)) - displayWidth(line.text);
  return { ...line, text: truncate(line.text, CLIPPED_WIDTH - start) };
}

function tableBody(section: EntrySection): Body {
  const { columns = ['Name', 'Details'] } = section;
  const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  const cellsOf = ({ text, details, remarks }: Entry) =>
    section.layout === 'table'
      ? details.flatMap(detailTexts).map(code)
      : [
          [code(text), ...details.flatMap(detailTexts).map(code), ...remarks.map(hintText).map(plain)]
            .filter(Boolean)
            .join('<br>'),
        ];
  const rowOf = section.isNarrow ? listItem : (item: Entry) => row([code(item.name), ...cellsOf(item)]);
  const rowsOf = ({ entries }: EntrySection) => entries.map(rowOf);
  const head = section.isNarrow ? [] : [row(columns), row(columns.map(() => '---'))];
  const table = (lines: readonly string[]) => joined([...head, ...lines]);
  const { entries } = section;
  if (entries.some(({ author }) => author === undefined)) {
    const names = () =>
      entries.map(({ name }) => (section.isNarrow ? `- ${code(clipped(name))}` : row([code(clipped(name))])));
    return { lines: rowsOf(section), shorter: () => [rowsOf(withFewDetails(section)), names()], frame: table };
  }
  // The short forms of findings are preformatted. Their lines are indented, and a table's rows are not.
  const listed = (lines: readonly string[]) => lines.map((line) => preformatted(` ${line}`.trimEnd()));
  return {
    lines: rowsOf(section),
    shorter: () => [
      rowsOf(withFewDetails(section)),
      listed(entries.map((item) => `${clipped(entryHead(item))} ${item.author}`)),
      listed(byAuthor(entries, (heads) => heads)),
    ],
    abbreviated: () => listed(byAuthor(entries, byFolder)),
    frame: (lines) => (lines[0]?.startsWith(' ') ? `<pre>\n${joined(lines)}\n</pre>` : table(lines)),
  };
}

function listItem({ name, text, details, remarks }: Entry): string {
  const lines = [...details.flatMap(detailTexts).map(code), ...remarks.map(hintText).map(plain)];
  return [`- ${[name, text].filter(Boolean).map(code).join(' ')}`, ...lines.map((line) => `  - ${line}`)].join('\n');
}

function byAuthor(entries: readonly Entry[], linesOf: (heads: readonly string[]) => readonly string[]) {
  const groups = Map.groupBy(entries, ({ author }) => author);
  return [...groups].flatMap(([author, own]) => {
    const lines = linesOf(own.map((item) => clipped(entryHead(item))));
    return !author && groups.size === 1
      ? lines
      : [`${author || 'without an author'}:`, ...lines.map((line) => ` ${line}`)];
  });
}

/** Names the shared start of paths once. */
function byFolder(heads: readonly string[]): readonly string[] {
  return [...Map.groupBy(heads, (head) => /^\S*\//.exec(head)?.[0] ?? '')].flatMap(([start, own]) =>
    start === '' || own.length === 1 ? own : [start, ...own.map((head) => ` ${head.slice(start.length)}`)],
  );
}

const MARKS = { error: '❌', warning: '⚠️', note: 'ℹ️' } as const;

function diagnosticItems(diagnostics: readonly Diagnostic[], clip: Clip): readonly string[] {
  return [...Map.groupBy(sortDiagnostics(diagnostics), diagnosticKey).values()].flatMap((repeats) => {
    const [item] = repeats;
    if (item === undefined) return [];
    const places = repeats.flatMap(({ source, address, urn }) => [source && position(source), address ?? urn]);
    const named = shortList([...new Set(places.filter((place) => place !== null))]);
    const pieces = [
      `- ${MARKS[item.severity]} <code>${preformatted(item.code)}</code> ${plain(item.summary)}`,
      named && ` at ${code(clip(named))}`,
      item.detail && `: ${plain(clip(hintText(detailWithUses(item))))}`,
      item.operation && `<br>Operation: ${code(clip(item.operation))}`,
      item.hint && `<br>Hint: ${code(clip(hintText(item.hint)))}`,
      item.retryable && '<br>It may work when tried again.',
    ];
    return pieces.filter(Boolean).join('');
  });
}
