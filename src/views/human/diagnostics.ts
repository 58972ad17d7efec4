import type { Severity } from '../../core/codes/entry.ts';
import type { Diagnostic, SourcePosition } from '../../core/diagnostics.ts';
import { jsonEquals } from '../../core/value.ts';
import { block, count, escapeText, paragraph } from '../text.ts';
import { type HumanOptions, type Ink, type Paint, painter } from './style.ts';

const ORDER: readonly Severity[] = ['error', 'warning', 'note'];
const INKS: Readonly<Record<Severity, Ink>> = { error: 'error', warning: 'warning', note: 'info' };
/** A repeated diagnostic lists this many further positions and counts the rest. */
const PLACES_SHOWN = 3;

/** A diagnostic printed under its step omits the step's `address` and `source`. */
export interface DiagnosticFrame {
  readonly indent: string;
  readonly width: number;
  readonly paint: Paint;
  readonly address: string | null;
  readonly source: SourcePosition | null;
}

export function position(source: SourcePosition): string {
  return escapeText(`${source.file}:${source.line}:${source.column}`);
}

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

export function diagnosticLines(
  item: Diagnostic,
  frame: DiagnosticFrame,
  more: readonly Diagnostic[] = [],
): readonly string[] {
  const { indent, width, paint } = frame;
  const inner = `${indent}  `;
  const lines = [
    `${indent}${paint(INKS[item.severity], `${item.severity}[${escapeText(item.code)}]`)}: ${escapeText(item.summary)}`,
  ];
  if (item.source !== null && !jsonEquals(item.source, frame.source))
    lines.push(`${inner}--> ${position(item.source)}`);
  lines.push(...morePlaces(more).map((text) => `${inner}${text}`));
  const subject = item.address ?? item.urn;
  if (subject !== null && subject !== frame.address) lines.push(`${inner}at ${escapeText(subject)}`);
  if (item.detail !== '') lines.push(...paragraph(item.detail, inner, width));
  if (item.operation !== null) lines.push(...paragraph(`operation: ${item.operation}`, inner, width));
  // Only this hint ends with a line to copy; any other line break may come from outside, and is escaped.
  const [hint, ...toCopy] = item.code === 'MAYBE_RENAMED' ? (item.hint ?? '').split('\n') : [item.hint];
  if (hint !== null) lines.push(...paragraph(`hint: ${hint}`, inner, width));
  lines.push(...toCopy.map((line) => `${inner}  ${escapeText(line ?? '')}`));
  if (item.retryable === true) lines.push(`${inner}It may work when tried again.`);
  return lines;
}

function morePlaces(more: readonly Diagnostic[]): readonly string[] {
  if (more.length === 0) return [];
  const places = more.map((item) =>
    item.source === null ? escapeText(item.address ?? item.urn ?? '?') : position(item.source),
  );
  const shown = places.slice(0, PLACES_SHOWN).join(', ');
  return [places.length > PLACES_SHOWN ? `and ${shown} and ${places.length - PLACES_SHOWN} more` : `and ${shown}`];
}

/** Equal for diagnostics that differ only in their position. */
export function diagnosticKey(item: Diagnostic): string {
  return JSON.stringify([item.code, item.severity, item.detail, item.hint, item.operation]);
}

/** Groups the repeats of one diagnostic, so that it is printed once. */
function mergeEqual(diagnostics: readonly Diagnostic[]): readonly (readonly [Diagnostic, ...Diagnostic[]])[] {
  const merged = new Map<string, [Diagnostic, ...Diagnostic[]]>();
  for (const item of diagnostics) {
    const key = diagnosticKey(item);
    const before = merged.get(key);
    if (before === undefined) merged.set(key, [item]);
    else before.push(item);
  }
  return [...merged.values()];
}

function countLine(diagnostics: readonly Diagnostic[]): string {
  return ORDER.map((severity) => ({
    severity,
    number: diagnostics.filter((item) => item.severity === severity).length,
  }))
    .filter((entry) => entry.number > 0)
    .map((entry) => count(entry.number, entry.severity))
    .join(', ');
}

/** Most severe first, then a line of counts. Empty if there are no diagnostics. */
export function renderDiagnostics(
  diagnostics: readonly Diagnostic[],
  options: Pick<HumanOptions, 'color' | 'width'>,
): string {
  if (diagnostics.length === 0) return '';
  const frame = { indent: '', width: options.width, paint: painter(options.color), address: null, source: null };
  const merged = mergeEqual(sortDiagnostics(diagnostics));
  const lines = merged.flatMap(([first, ...more]) => [...diagnosticLines(first, frame, more), '']);
  return block([...lines, countLine(diagnostics)]);
}

/** The diagnostics between a report's body and its summary, followed by a blank line. */
export function diagnosticsSection(diagnostics: readonly Diagnostic[], options: HumanOptions): string {
  return diagnostics.length === 0 ? '' : `${renderDiagnostics(diagnostics, options)}\n`;
}
