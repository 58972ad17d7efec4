import { diffArrays } from 'diff/lib/diff/array.js';
import { isRelated } from '../../core/changes/baseline.ts';
import type { Differing, FieldDetails } from '../../core/changes/change.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { type Diagnostic, shortList } from '../../core/diagnostics.ts';
import type { Spelling } from '../../core/log/facts.ts';
import { SOURCES } from '../../core/secrets/secret-sources.ts';
import { isLongText } from '../../core/text/inline-value.ts';
import type { Json } from '../../core/values/value.ts';
import { count, escapeText } from '../text.ts';
import { fieldName, isNested, sourcesByPlace, valueLines, valueText } from './values.ts';

/** `change`: `live → declared`. `drift`: `last applied → live`. `compare`: `declared x, live y`. */
export type DiffStyle = 'change' | 'drift' | 'compare';

type Shown = Differing & Pick<FieldDetails, 'reverted'> & { readonly diagnostics?: readonly Diagnostic[] };

/** These warnings say already that Google may refuse the step's update. */
const DOUBTS: readonly string[] = ['FIELD_MAY_BE_FIXED', 'FIELD_UNLISTED'];

/** One line for each difference. A string of several lines gets one for each changed line. */
export function diffTexts(differing: Shown, style: DiffStyle): readonly string[] {
  const differences = differencesOf(differing);
  const isWarned = differing.diagnostics?.some(({ code }) => DOUBTS.includes(code));
  const doubted =
    style !== 'change' || isWarned ? [] : differences.filter(({ changeable }) => changeable === 'unknown');
  const lines = differences.flatMap(({ path, desired, actual }) => {
    const remarks = [
      ...(differing.reverted?.some((one) => isRelated(one, path)) ? ['back to its baseline'] : []),
      ...(doubted.length === 1 && doubted[0]?.path === path ? ['Google may refuse this change'] : []),
    ];
    const remark = remarks.length === 0 ? '' : `  (${remarks.join('; ')})`;
    const [from, to] = style === 'change' ? [actual, desired] : [desired, actual];
    if (path === SOURCES) return changedSources(from, to);
    const changed = style !== 'compare' || [from, to].some(holdsLongText) ? changedLines(from, to) : [];
    if (changed.length === 0) return [`${fieldName(path)}: ${sidesText(from, to, style)}${remark}`];
    return [`${fieldName(path)}:${style === 'compare' ? ' - declared, + live' : ''}${remark}`, ...changed];
  });
  if (doubted.length < 2) return lines;
  const fields = new Set(doubted.map(({ path }) => fieldName(path.replace(/\[.*?\]/g, ''))));
  return [...lines, `(Google may refuse the change of ${shortList([...fields])})`];
}

/** One line for each field that differs from its baseline. */
export function unmanagedTexts(
  { unmanaged_fields: fields = [] }: FieldDetails,
  sort = 'not declared',
): readonly string[] {
  return fields.flatMap(({ path, before, actual, wasSet, danger, newKeys = 0 }) => {
    const remark = `  (${sort}${danger === null ? '' : `; dangerous: ${danger}`})`;
    const isBeforeKnown = before !== null || !wasSet;
    if (isBeforeKnown && [before, actual].some(holdsLongText))
      return [`${fieldName(path)}:${remark}`, ...changedLines(before, actual)];
    const from = before === null ? (wasSet ? '(another value)' : '(not set)') : valueText(before);
    const to = actual === null ? '(removed)' : valueText(actual);
    // Two counts alone would hide a swapped key.
    const removed = Number(before) + newKeys - Number(actual);
    const isSwap = newKeys > 0 && removed > 0;
    const change = isSwap
      ? `${newKeys} ${newKeys === 1 ? 'key' : 'keys'} added, ${removed} removed`
      : `${from} → ${to}`;
    return `${fieldName(path)}: ${change}${remark}`;
  });
}

function holdsLongText(value: Json): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).some(holdsLongText) : isLongText(value);
}

function hasFields(value: Json): boolean {
  return Array.isArray(value) ? value.some(hasFields) : isNested(value);
}

function signedLines(sign: '+' | '-', value: Json): readonly string[] {
  return value === null ? [] : valueLines(value).map((line) => `  ${sign} ${line}`);
}

function changedSources(from: Json, to: Json): readonly string[] {
  const [before, after] = [sourcesByPlace(from), sourcesByPlace(to)];
  const places = [...new Set([...before.keys(), ...after.keys()])];
  const changed = places.filter((place) => before.get(place) !== after.get(place));
  if (changed.length === 0) return [`the expression of a secret changed: ${places.join(' or ')}`];
  return changed.map(
    (place) =>
      `the source of the secret in ${place}: ${before.get(place) ?? '(not set)'} → ${after.get(place) ?? '(removed)'}`,
  );
}

export function spellingTexts(spellings: readonly Spelling[] = []): readonly string[] {
  return spellings.map(
    ({ path, sent, answered }) => `${fieldName(path)}: Google normalises ${valueText(sent)} to ${valueText(answered)}`,
  );
}

export function spellingCount(items: readonly { readonly spellings?: readonly Spelling[] | undefined }[]): string[] {
  const total = items.reduce((sum, { spellings = [] }) => sum + spellings.length, 0);
  return total === 0 ? [] : [`${count(total, 'normalised value')} in use (-v lists them).`];
}

function sidesText(from: Json, to: Json, style: DiffStyle): string {
  const text = (value: Json, none: string) => (value === null ? none : valueText(value));
  if (style === 'compare') return `declared ${text(from, 'nothing')}, live ${text(to, 'nothing')}`;
  return `${text(from, '(not set)')} → ${text(to, '(removed)')}`;
}

/** Beyond this many changed lines, finding the shortest diff takes too long, and both strings are printed whole. */
const MOST_EDITS = 2_000;
/** A longer list of plain values is shown by its changed elements. */
const LONGEST_INLINE_LIST = 8;

/** Empty if both values fit on the field's own line. */
export function changedLines(from: Json, to: Json): readonly string[] {
  const lines = shortestDiff(from, to);
  if (lines.length > 0 || ![from, to].some(hasFields)) return lines;
  return [...signedLines('-', from), ...signedLines('+', to)];
}

function shortestDiff(from: Json, to: Json): readonly string[] {
  if (from === null || to === null) return [];
  if ([from, to].some(holdsLongText))
    return typeof from === 'string' && typeof to === 'string' ? changedText(from, to) : changedAroundText(from, to);
  return Array.isArray(from) && Array.isArray(to) ? changedElements(from, to) : [];
}

/** For a list or map that has a long text inside. Its unchanged keys stay, to show where the changed lines are. */
function changedAroundText(from: Json, to: Json): readonly string[] {
  const parts = diffArrays([...valueLines(from)], [...valueLines(to)], { maxEditLength: MOST_EDITS }) ?? [];
  if (!parts.some(({ added, removed }) => added || removed)) return [`  - ${valueText(from)}`, `  + ${valueText(to)}`];
  return parts.flatMap(({ added, removed, value }) => {
    if (added || removed) return value.map((line) => `  ${added ? '+' : '-'} ${line}`);
    return value.filter((line) => !line.trimStart().startsWith('|')).map((line) => `    ${line}`);
  });
}

function changedText(from: string, to: string): readonly string[] {
  const parts = diffArrays(from.split('\n'), to.split('\n'), { maxEditLength: MOST_EDITS }) ?? [];
  const lines: string[] = [];
  let [oldLine, newLine] = [1, 1];
  for (const { added, removed, value } of parts) {
    const [sign, first] = added ? ['+', newLine] : ['-', oldLine];
    if (added || removed) lines.push(...value.map((line, at) => `  ${sign} ${first + at} | ${escapeText(line)}`));
    if (!added) oldLine += value.length;
    if (!removed) newLine += value.length;
  }
  return lines;
}

function changedElements(from: readonly Json[], to: readonly Json[]): string[] {
  if (Math.max(from.length, to.length) <= LONGEST_INLINE_LIST && ![from, to].some(hasFields)) return [];
  const written = (items: readonly Json[]) =>
    items.map((item) => valueLines(hasFields(item) ? [item] : item).join('\n'));
  const parts = diffArrays(written(from), written(to), { maxEditLength: MOST_EDITS }) ?? [];
  return parts.flatMap(({ added, removed, value }) =>
    added || removed ? value.flatMap((text) => text.split('\n')).map((line) => `  ${added ? '+' : '-'} ${line}`) : [],
  );
}
