import type { Severity } from '../../core/codes/entry.ts';
import { type Hint, hintText, joinHints } from '../../core/command-hints.ts';
import { type Diagnostic, detailWithUses, inOwnFile, isError, type SourcePosition } from '../../core/diagnostics.ts';
import type { Difference } from '../../core/documents/events.ts';
import { withSourcesInWords } from '../../core/secrets/secret-sources.ts';
import { isUrn } from '../../core/steps/address.ts';
import { jsonEquals } from '../../core/values/value.ts';
import { changeDetail } from '../model/details.ts';
import type { Ink } from '../model/view.ts';
import { alignColumns, block, count, displayWidth, escapeHint, escapeText, position, truncate } from '../text.ts';
import { detailLines } from './details.ts';
import { excerptLines, pointerLines } from './excerpt.ts';
import { paint, type Style } from './style.ts';
import { fitted, hangingSentence, paragraph, pasteLine } from './wrap-lines.ts';

const ORDER: readonly Severity[] = ['error', 'warning', 'note'];
const INKS: Readonly<Record<Severity, Ink>> = { error: 'error', warning: 'warning', note: 'info' };
/** A repeated diagnostic lists this many further positions and counts the rest. */
const PLACES_SHOWN = 3;
/** From this many on, the errors of one place share their heading and source line. */
const FEWEST_AT_ONE_PLACE = 3;
/** So many of them get a line of their own, after the first. */
const VARIANTS_SHOWN = 4;

/** Errors first, then warnings and notes; within each by file, line and column, those without a position last. */
export function sortDiagnostics(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.toSorted(
    (a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity) || compareSources(a.source, b.source),
  );
}

function compareSources(a: SourcePosition | null, b: SourcePosition | null): number {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  if (a.file !== b.file) return a.file < b.file ? -1 : 1;
  return a.line - b.line || a.column - b.column;
}

/** Diagnostics under their step, without the step's address and position. Its heading has the summary of `cause`. */
export function stepDiagnostics(
  step: Pick<Diagnostic, 'address' | 'source'>,
  items: readonly Diagnostic[],
  indent: string,
  style: Style,
  cause?: Diagnostic['code'],
): readonly string[] {
  return items.flatMap((item) => {
    const address = item.address === step.address ? null : item.address;
    const source = jsonEquals(item.source && inOwnFile(item.source), step.source && inOwnFile(step.source))
      ? null
      : item.source;
    const shown = { ...item, detail: source ? item.detail : detailWithUses(item), address, source, urn: null };
    return diagnosticLines([shown], indent, style, item.code === cause && isError(item) && item.detail !== '');
  });
}

/** One diagnostic, with the positions of its repeats. */
function diagnosticLines(
  [item, ...repeats]: readonly Diagnostic[],
  indent: string,
  style: Style,
  leadsWithDetail = false,
): readonly string[] {
  if (item === undefined) return [];
  const inner = `${indent}  `;
  const tag = `${item.severity}[${escapeText(item.code)}]`;
  const label = paint(style, INKS[item.severity], tag);
  const reason = item.reason === undefined ? '' : ` (${escapeText(item.reason)})`;
  const lead = escapeHint(joinHints([`${tag}:`, detailWithUses(item)], ' '));
  const [first = '', ...rest] = leadsWithDetail
    ? hangingSentence(joinHints([lead, reason], ''), indent, inner, style)
    : [`${indent}${tag}: ${escapeText(item.summary)}${reason}`];
  const lines = [indent + label + first.slice(indent.length + tag.length), ...rest];
  if (item.source !== null) lines.push(`${inner}--> ${position(item.source)}`, ...excerptLines(item, inner, style));
  const subject = item.address ?? item.urn;
  if (subject !== null) lines.push(`${inner}at ${escapeText(subject)}`);
  // People must find each of these entries in their file, so none is only counted.
  if (item.code === 'IGNORE_DONE') lines.push(...repeats.map(({ urn }) => `${inner}at ${escapeText(urn ?? '')}`));
  else if (repeats.length > 0) lines.push(`${inner}and ${placesOf(repeats, item.source)}`);
  if (item.detail !== '' && !leadsWithDetail) lines.push(...paragraph(detailWithUses(item), inner, style));
  if (item.operation !== null) lines.push(...paragraph(`operation: ${item.operation}`, inner, style));
  // Only this hint ends with a line to copy; any other line break may come from outside, and is escaped.
  const [hint, ...toCopy]: readonly [(Hint | null)?, ...string[]] =
    item.code === 'MAYBE_RENAMED' ? hintText(item.hint ?? '').split('\n') : [item.hint];
  if (hint) lines.push(...paragraph(joinHints(['hint:', hint], ' '), inner, style));
  lines.push(...toCopy.map((line) => pasteLine(`${inner}  ${escapeText(line)}`, style)));
  lines.push(...pointerLines(item, inner, style));
  if (item.retryable === true) lines.push(`${inner}It may work when tried again.`);
  return lines;
}

/** The steps of a loop or a module share their position, and a pruned resource has none of its own: they are named. */
function placesOf(items: readonly Diagnostic[], first: SourcePosition | null): string {
  const positions = [first, ...items.map(({ source }) => source)].flatMap((one) => (one ? position(one) : []));
  const isShared = new Set(positions).size < positions.length;
  const shown = items
    .slice(0, PLACES_SHOWN)
    .map(({ source, address, urn }) =>
      source === null || (address !== null && (isShared || isUrn(address)))
        ? escapeText(address ?? urn ?? '?')
        : position(source),
    );
  const hidden = items.length - shown.length;
  return hidden === 0 ? shown.join(', ') : `${shown.join(', ')} and ${hidden} more`;
}

/** Equal for diagnostics that differ only in their position. */
export function diagnosticKey(item: Diagnostic): string {
  const texts = [detailWithUses(item), item.hint ?? ''].map(hintText);
  return [item.code, item.severity, ...texts, item.operation].join('\0');
}

/** Most severe first, then a line of counts. Empty if there are no diagnostics. */
export function renderDiagnostics(diagnostics: readonly Diagnostic[], style: Style, { isCounted = true } = {}): string {
  return fitted(diagnosticsBlock(diagnostics, style, isCounted), style);
}

/** The same, for a report that is fitted as a whole. */
export function diagnosticsBlock(diagnostics: readonly Diagnostic[], style: Style, isCounted: boolean): string {
  if (diagnostics.length === 0) return '';
  const sorted = sortDiagnostics(diagnostics);
  const groups = [...Map.groupBy(sorted, diagnosticKey).values()];
  const counts = [...Map.groupBy(sorted, (item) => item.severity)].map(([severity, { length }]) =>
    count(length, severity),
  );
  const lines = [...Map.groupBy(groups, (repeats) => mistakeOf(repeats) ?? repeats).values()].flatMap((alike) =>
    alike.length < FEWEST_AT_ONE_PLACE
      ? alike.flatMap((repeats) => [...diagnosticLines(repeats, '', style), ''])
      : [...variantLines(alike.flat(), style), ''],
  );
  return block(isCounted ? [...lines, counts.join(', ')] : lines.slice(0, -1));
}

/**
 * Equal for the errors that one line causes in each element of a loop, or in each use of a module. A template's hint
 * may list an element's keys, so it differs although the mistake is one.
 */
function mistakeOf([item, ...repeats]: readonly Diagnostic[]): string | undefined {
  if (item === undefined || repeats.length > 0 || item.source === null || !isError(item)) return undefined;
  const { file, line, column } = inOwnFile(item.source);
  const hint = item.code.startsWith('TEMPLATE_') ? '' : hintText(item.hint ?? '');
  return [item.code, file, line, column, hint].join('\0');
}

/** The first error in full, and the details of the next ones. */
function variantLines([first, ...others]: readonly Diagnostic[], style: Style): readonly string[] {
  if (first === undefined) return [];
  const shown = others.slice(0, VARIANTS_SHOWN).flatMap((item) => {
    const subject = item.address ?? item.urn;
    const detail = jsonEquals(item.source?.usedAt, first.source?.usedAt) ? item.detail : detailWithUses(item);
    return hangingSentence(
      escapeHint(subject === null ? detail : joinHints([subject, detail], ': ')),
      '    ',
      '      ',
      style,
    );
  });
  const hidden = others.length - VARIANTS_SHOWN;
  const more = hidden > 0 ? [`    … and ${hidden} more (--format json lists them all)`] : [];
  return [...diagnosticLines([first], '', style), '  also at this place:', ...shown, ...more];
}

/** Differences beyond this many are counted only; the JSON has them all. */
const DIFFERENCES_LISTED = 30;
const COLUMNS = ['address', 'field', 'then', 'now'] as const;
const WIDEST_COLUMN = 32;

export function renderRefusal(
  reasons: readonly Diagnostic[],
  differences: readonly Difference[],
  style: Style,
): string {
  if (differences.length === 0) return renderDiagnostics(reasons, style);
  const rows = differences
    .slice(0, DIFFERENCES_LISTED)
    .map((row) => ({ ...row, field: row.field.split('.').map(withSourcesInWords).join('.') }))
    .map((row) => COLUMNS.map((key) => escapeText(row[key])));
  const table = alignColumns([COLUMNS, ...rows], WIDEST_COLUMN).map((cells) => `  ${cells.join('  ')}`.trimEnd());
  const fits = !style.hasWindow || table.every((line) => displayWidth(line) <= style.width);
  const hidden = differences.length - rows.length;
  const more = hidden > 0 ? [`  … and ${hidden} more (--format json lists them all)`] : [];
  const lines = [...(fits ? table : linesByStep(rows, style.width)), ...more];
  const advice = 'Review the new plan, then confirm its digest.';
  const whatDiffers = block(['', 'What differs from the reviewed plan:', ...lines, '', advice]);
  return renderDiagnostics(reasons, style) + fitted(whatDiffers, style);
}

/** For a window that the table does not fit: each step with its fields, as in a plan. */
function linesByStep(rows: readonly (readonly string[])[], width: number): readonly string[] {
  return [...Map.groupBy(rows, ([address]) => address)].flatMap(([address, fields]) => {
    const changes = fields.map(([, field = '', then = '', now = '']) =>
      changeDetail(field, ...differingParts(then, now, width - 8)),
    );
    return [`  ${address}`, ...detailLines(changes, '    ', width)];
  });
}

/** Long values are cut to their first difference, with some of the text before it. */
function differingParts(then: string, now: string, width: number): readonly [string, string] {
  const same = [...then].findIndex((character, at) => character !== now[at]);
  const start = same > width / 2 && Math.max(then.length, now.length) > width ? same - (width >> 2) : 0;
  const cut = (text: string) => truncate(start === 0 ? text : `…${text.slice(start)}`, width);
  return [cut(then), cut(now)];
}
