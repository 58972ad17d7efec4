import { inOwnFile } from '../../core/diagnostics.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { detailTexts, type EntryDetail } from '../model/details.ts';
import { isInCells, listed, tableOf } from '../model/folds.ts';
import type { StepEntry } from '../model/view.ts';
import { kindOf, plural } from '../model/words.ts';
import { columnWidth, displayWidth, escapeText, hanging, pad, position, visibleWidth, wrap } from '../text.ts';
import { contentLines, contentsByContainer } from './container-contents.ts';
import { detailKey, detailLines } from './details.ts';
import { diagnosticKey, stepDiagnostics } from './diagnostics.ts';
import { groupSteps, listedSteps, ownDiagnostics, type StepGroup } from './step-groups.ts';
import { type HumanOptions, paint } from './style.ts';
import { sentenceLines } from './wrap-lines.ts';

/** A longer address does not widen the column. */
const ADDRESS_COLUMN = 48;

/** From this many on, adoptions that accept no difference get one line each. */
const MANY_ADOPTIONS = 4;

export function stepLines(entries: readonly StepEntry[], options: HumanOptions): readonly string[] {
  const plain = options.verbose ? [] : entries.filter(isPlainAdoption);
  const inOneLine = new Set(plain.length < MANY_ADOPTIONS ? [] : plain);
  const contents = contentsByContainer(entries);
  const carried = new Set([...contents.values()].flat());
  const blockOf = (group: StepGroup) => {
    const inside = group.steps.flatMap(({ step }) => contents.get(step.address) ?? []);
    return [...groupLines(group, options), ...contentLines(inside, group.steps.length, options)];
  };
  const blocks = [
    [...inOneLine].map((item) => adoptionLine(item, options)),
    ...groupSteps(entries.filter((item) => !inOneLine.has(item) && !carried.has(item))).map(blockOf),
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);
}

function isPlainAdoption({ step }: StepEntry): boolean {
  const { change, held, diff, diagnostics, dangers, unmanaged_fields: undeclared = [] } = step;
  const remarks = [...Object.keys(diff), ...undeclared, ...diagnostics, ...dangers];
  return change === 'adopt' && held === null && step.found !== 'adopts' && remarks.length === 0;
}

function adoptionLine({ step, ink, sign, text }: StepEntry, options: HumanOptions): string {
  return `${paint(options, ink, sign)} ${paint(options, 'bold', escapeText(withoutKeys(step.address)))}: ${text}`;
}

/** Lays out one step of a plan, or the instances of one loop. */
function groupLines(group: StepGroup, options: HumanOptions): readonly string[] {
  const [first] = group.steps;
  if (first === undefined) return [];
  return group.steps.length === 1 ? singleLines(first, options) : loopLines(first, group, options);
}

function singleLines(item: StepEntry, options: HumanOptions): readonly string[] {
  const { step } = item;
  const head = `${paint(options, item.ink, item.sign)} ${paint(options, 'bold', item.name)}:`;
  const fits = displayWidth(`${item.sign} ${item.name}: ${item.text}`) <= options.width;
  return [
    ...withPlace(fits ? [`${head} ${item.text}`] : foldedHead(head, item.text, options.width), [item], options),
    ...descLines(step.desc, options),
    ...detailLines(item.details, '    ', options.width),
    ...stepDiagnostics(step, step.diagnostics, '    ', options, item.cause),
    ...sequelLines(item, '    ', options),
  ];
}

function sequelLines({ sequel }: StepEntry, indent: string, options: HumanOptions): readonly string[] {
  return sequel === undefined ? [] : sentenceLines(sequel, indent, options);
}

const endsInsideName = (text: string) => text.split('"').length % 2 === 0;

/** The verb and the kind stay beside the address, and a name goes to the next line. */
function foldedHead(head: string, words: string, width: number): readonly string[] {
  const [first = '', ...rest] = wrap(words, width - visibleWidth(head) - 1);
  if (endsInsideName(first) || visibleWidth(`${head} ${first}`) > width)
    return [head, ...hanging(words, '    ', width)];
  return [`${head} ${first}`, ...hanging(rest.join(' '), '    ', width)];
}

/** The step's place in its playbook ends the last line of the heading that has room for it. */
function withPlace(head: readonly string[], items: readonly StepEntry[], options: HumanOptions): readonly string[] {
  const placed = items.find(({ showsPosition, step }) => showsPosition || step.diagnostics.length > 0);
  if (placed === undefined) return head;
  const place = paint(options, 'dim', `(${position(placed.step.source)})`);
  const at = head.findLastIndex(
    (line, index) =>
      visibleWidth(`${line} ${place}`) <= options.width && !endsInsideName(head.slice(0, index + 1).join(' ')),
  );
  if (at >= 0) return head.with(at, `${head[at]} ${place}`);
  // A removed step has only its file, which is not worth a line.
  return inOwnFile(placed.step.source).isWholeFile && !options.verbose ? head : [...head, `    ${place}`];
}

function descLines(desc: string | null, options: HumanOptions): readonly string[] {
  return desc === null ? [] : [`    ${paint(options, 'dim', escapeText(desc))}`];
}

/** Grants and APIs are a table, unless an entry for each is as short. */
function loopLines(first: StepEntry, group: StepGroup, options: HumanOptions): readonly string[] {
  const tabled = group.steps.filter((item) => fitsTable(item, group));
  if (tabled.length < 2) return listLines(first, group, [], options);
  const folded =
    tabled.length === group.steps.length ? tableLines(first, group, options) : listLines(first, group, tabled, options);
  if (folded.length <= group.steps.length) return folded;
  const plain = listLines(first, group, [], options);
  return folded.length < plain.length ? folded : plain;
}

/** Its cells say all that sets it apart from the others. */
function fitsTable(item: StepEntry, group: StepGroup): boolean {
  if (item.part?.fields === undefined || item.sequel !== undefined) return false;
  const isTold = (detail: EntryDetail) => group.common.has(detailKey(detail)) || isInCells(detail, item);
  return item.details.every(isTold) && ownDiagnostics(group, item).length === 0;
}

function loopLead({ step, ink, sign, act }: StepEntry, options: HumanOptions): string {
  const name = step.address === step.urn ? step.step : withoutKeys(step.address);
  return `${paint(options, ink, sign)} ${paint(options, 'bold', escapeText(name))}: ${act}`;
}

/** The description, details and diagnostics that all instances share. */
function commonLines(first: StepEntry, details: readonly EntryDetail[], group: StepGroup, options: HumanOptions) {
  const { step } = first;
  const common = details.filter((detail) => group.common.has(detailKey(detail)));
  const shared = step.diagnostics.filter((item) => group.commonDiagnostics.has(diagnosticKey(item)));
  return [
    ...descLines(group.steps.every((item) => item.step.desc === step.desc) ? step.desc : null, options),
    ...detailLines(common, '    ', options.width),
    ...stepDiagnostics(step, shared, '    ', options, first.cause),
  ];
}

function ledTable(lead: string, parts: readonly StepEntry[], indent: string, { width }: HumanOptions) {
  // A plan wraps its headings without a window too.
  const room = { first: width - visibleWidth(lead) - 1, below: width - indent.length, hasWindow: true };
  const { text, below } = listed(tableOf(parts), room);
  return { head: `${lead} ${text}`, below: below.map((line) => indent + line) };
}

function tableLines(first: StepEntry, group: StepGroup, options: HumanOptions): readonly string[] {
  const { head, below } = ledTable(loopLead(first, options), group.steps, '    ', options);
  const details = first.details.filter((detail) => !isInCells(detail, first));
  return [...withPlace([head], group.steps, options), ...below, ...commonLines(first, details, group, options)];
}

/** The `tabled` instances share one entry, and each other has its own. */
function listLines(first: StepEntry, group: StepGroup, tabled: readonly StepEntry[], options: HumanOptions) {
  const head = `${loopLead(first, options)} ${group.steps.length} ${plural(kindOf(first.step))}`;
  const sign = `    ${paint(options, first.ink, first.sign)}`;
  const table = tabled.length === 0 ? null : ledTable(sign, tabled, '        ', options);
  const inTable = new Set(tabled);
  const others = group.steps.filter((item) => !inTable.has(item));
  const shown = listedSteps({ ...group, steps: others }, options.verbose);
  const column = columnOf(shown, options.width);
  const hidden = others.length - shown.length;
  return [
    ...withPlace([head], group.steps, options),
    ...commonLines(first, first.details, group, options),
    ...(table === null ? [] : [table.head, ...table.below]),
    ...shown.flatMap((item) => instanceLines(item, group, column, options)),
    ...(hidden === 0 ? [] : [`    … and ${hidden} more like these (-v lists them all)`]),
  ];
}

/** The width of the address column. Null if some instance does not fit on one line. */
function columnOf(shown: readonly StepEntry[], width: number): number | null {
  const addresses = shown.map(({ name }) => name);
  const column = columnWidth(addresses, ADDRESS_COLUMN);
  return shown.every((item) => displayWidth(item.subject) + column + 8 <= width) ? column : null;
}

/** The address above the subject. If the subject has the instance's key as a word, the address would add nothing. */
function stackedName({ name, subject }: StepEntry, { verbose, width }: HumanOptions): readonly string[] {
  const [first = '', ...rest] = hanging(subject, '        ', width);
  const loop = withoutKeys(name);
  const hasKey = subject.split(' ').some((word) => name === `${loop}[${word}]`);
  return hasKey && !verbose ? [first.trimStart(), ...rest] : [name, first, ...rest];
}

function instanceLines(
  item: StepEntry,
  group: StepGroup,
  column: number | null,
  options: HumanOptions,
): readonly string[] {
  const sign = `    ${paint(options, item.ink, item.sign)}`;
  const own = item.details.filter((detail) => !group.common.has(detailKey(detail)));
  const [named, ...subject] =
    column === null ? stackedName(item, options) : [`${pad(item.name, column)}  ${item.subject}`];
  const head = `${sign} ${named}`;
  const [only, ...further] = own.flatMap(detailTexts);
  const room = options.width - 10 - displayWidth(item.subject) - (column ?? options.width);
  const inline = only !== undefined && further.length === 0 && displayWidth(only) <= room;
  const lines = inline ? [`${head}  ${only}`] : [head, ...subject, ...detailLines(own, '        ', options.width)];
  const diagnostics = stepDiagnostics(item.step, ownDiagnostics(group, item), '        ', options, item.cause);
  return [...lines, ...diagnostics, ...sequelLines(item, '        ', options)];
}
