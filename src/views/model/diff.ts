import { diffArrays } from 'diff/lib/diff/array.js';
import type { Differing, FieldDetails, Reset } from '../../core/changes/change.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { type Diagnostic, shortList } from '../../core/diagnostics.ts';
import type { Spelling } from '../../core/log/facts.ts';
import { SOURCES, sourcesByPlace } from '../../core/secrets/secret-sources.ts';
import { isLongText } from '../../core/text/inline-value.ts';
import { lastId } from '../../core/text/last-part.ts';
import { isRelated, withoutPositions } from '../../core/value-paths.ts';
import { canonicalJson, isJsonObject, type Json, jsonEquals } from '../../core/values/value.ts';
import { count, escapeText } from '../text.ts';
import {
  changeDetail,
  changeInLines,
  type EntryDetail,
  fieldDetail,
  type ValueLine,
  valueLineText,
} from './details.ts';
import { type PlaceNames, titledWords } from './place-names.ts';
import { fieldName, indented, isNested, sourceTextsByPlace, titledValue, valueLines, valueText } from './values.ts';

/** `change`: `live → declared`. `drift`: `last applied → live`. `compare`: `declared x, live y`. */
export type DiffStyle = 'change' | 'drift' | 'compare';

type Shown = Differing & Pick<FieldDetails, 'reverted'> & { readonly diagnostics?: readonly Diagnostic[] };

/** These warnings say already that Google may refuse the step's update. */
const DOUBTS: readonly string[] = ['FIELD_MAY_BE_FIXED', 'FIELD_UNLISTED'];

/** One detail for each difference. A string of several lines shows its changed lines. */
export function diffDetails(differing: Shown, style: DiffStyle, places?: PlaceNames): readonly EntryDetail[] {
  const differences = differencesOf(differing);
  const isWarned = differing.diagnostics?.some(({ code }) => DOUBTS.includes(code));
  const doubted =
    style !== 'change' || isWarned ? [] : differences.filter(({ changeable }) => changeable === 'unknown');
  const onlyDoubted = doubted.length === 1 ? doubted[0]?.path : undefined;
  const details = differences.flatMap(({ path, ...sides }) => {
    const [desired, actual] = [unsetBeside(sides.actual, sides.desired), unsetBeside(sides.desired, sides.actual)];
    const [from, to] = style === 'change' ? [spelledLike(desired, actual), desired] : [desired, actual];
    if (path === SOURCES) return changedSources(from, to);
    const field = { path, from, to, remark: remarkOn(path, differing, path === onlyDoubted) };
    return style === 'compare' ? comparedField(field, places) : changedField(field, places);
  });
  if (doubted.length < 2) return details;
  const fields = new Set(doubted.map(({ path }) => fieldName(withoutPositions(path))));
  return [...details, `(Google may refuse the change of ${shortList([...fields])})`];
}

/** A provider may have `""` for a number that is not set. */
function unsetBeside(other: Json, value: Json): Json {
  return value === '' && typeof other === 'number' ? null : value;
}

/** Google returns a link for a path. Beside a path of the same collection, only the link's own path is shown. */
function spelledLike(path: Json, link: Json): Json {
  if (typeof path !== 'string' || typeof link !== 'string' || !link.startsWith('https://www.googleapis.com/'))
    return link;
  const collection = path.slice(0, path.lastIndexOf('/') + 1);
  const own = collection + lastId(link);
  return collection !== '' && own !== path && link.endsWith(`/${own}`) ? own : link;
}

const RESET_REMARKS: Readonly<Record<Reset['cause'], string>> = {
  undeclared: 'not declared',
  create_only: 'set only by a create',
  moved: 'the cloud has changed it',
};

/** One detail for each value that a replacement changes beyond its diff. */
export function resetDetails(resets: readonly Reset[] = [], places?: PlaceNames): readonly EntryDetail[] {
  return resets.map(({ path, actual, desired, cause }) =>
    changedField({ path, from: actual, to: desired, remark: `  (${RESET_REMARKS[cause]})` }, places),
  );
}

function remarkOn(path: string, { reverted }: Shown, isDoubted: boolean): string {
  const remarks = [
    ...(reverted?.some((one) => isRelated(one, path)) ? ['back to its baseline'] : []),
    ...(isDoubted ? ['Google may refuse this change'] : []),
  ];
  return remarks.length === 0 ? '' : `  (${remarks.join('; ')})`;
}

interface DifferingField {
  readonly path: string;
  readonly from: Json;
  readonly to: Json;
  readonly remark: string;
}

function changedField({ path, from, to, remark }: DifferingField, places: PlaceNames): EntryDetail {
  const name = titledPath(path, places);
  const lines = changedLines(from, to, places);
  if (lines.length > 0) return { ...changeInLines(name, lines, remark), path };
  const [before = '(not set)', after = '(removed)'] = sideTexts(name, [from ?? undefined, to ?? undefined], places);
  return { ...changeDetail(name, before, after, remark), path };
}

function comparedField({ path, from, to, remark }: DifferingField, places: PlaceNames): EntryDetail {
  const name = titledPath(path, places);
  const lines = [from, to].some(holdsLongText) ? changedLines(from, to, places) : [];
  if (lines.length > 0) return { ...changeInLines(name, lines, ` - declared, + live${remark}`), path };
  const [declared = 'nothing', live = 'nothing'] = sideTexts(name, [from ?? undefined, to ?? undefined], places);
  return { ...fieldDetail(name, `declared ${declared}, live ${live}${remark}`), path };
}

/** One detail for each field that differs from its baseline. */
export function unmanagedDetails(
  { unmanaged_fields: fields = [] }: FieldDetails,
  places?: PlaceNames,
  sort = 'not declared',
): readonly EntryDetail[] {
  return fields.map(({ path, before, actual, wasSet, danger, newKeys = 0 }) => {
    const remark = `  (${sort}${danger === null ? '' : `; dangerous: ${danger}`})`;
    const name = titledPath(path, places);
    const isBeforeKnown = before !== null || !wasSet;
    if (isBeforeKnown && [before, actual].some(holdsLongText))
      return { ...changeInLines(name, changedLines(before, actual, places), remark), path };
    // Two counts alone would hide a swapped key.
    const removed = Number(before) + newKeys - Number(actual);
    const isSwap = newKeys > 0 && removed > 0;
    if (isSwap) return { ...fieldDetail(name, `${count(newKeys, 'key')} added, ${removed} removed${remark}`), path };
    const [from, to = '(removed)'] = sideTexts(name, [before ?? undefined, actual ?? undefined], places);
    return { ...changeDetail(name, from ?? (wasSet ? '(another value)' : '(not set)'), to, remark), path };
  });
}

/** A list's element may be named by an id: `target_groups[enp5p9l2jjtg9mcr91dm].port (of web)`. */
function titledPath(path: string, places: PlaceNames): string {
  return titledWords([path], fieldName, places);
}

function holdsLongText(value: Json): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).some(holdsLongText) : isLongText(value);
}

function hasFields(value: Json): boolean {
  return Array.isArray(value) ? value.some(hasFields) : isNested(value);
}

function signed(sign: '+' | '-', lines: readonly ValueLine[]): readonly ValueLine[] {
  return lines.map((line) => ({ ...line, sign }));
}

function changedSources(from: Json, to: Json): readonly EntryDetail[] {
  const [before, after] = [sourceTextsByPlace(from), sourceTextsByPlace(to)];
  const places = [...new Set([...before.keys(), ...after.keys()])];
  const changed = places.filter((place) => before.get(place) !== after.get(place));
  const renewed = renewedPlaces(from, to).filter((place) => !changed.includes(place));
  if (changed.length + renewed.length === 0)
    return [fieldDetail('the expression of a secret changed', places.join(' or '))];
  return [
    ...changed.map((place) =>
      changeDetail(
        `the source of the secret in ${place}`,
        before.get(place) ?? '(not set)',
        after.get(place) ?? '(removed)',
      ),
    ),
    ...renewed.map((place) => fieldDetail(`the source of the secret in ${place} has changed`, after.get(place) ?? '')),
  ];
}

/** The places whose sources differ. Two that read the same have a secret result that was written or made again. */
function renewedPlaces(from: Json, to: Json): readonly string[] {
  const before = sourcesByPlace(from);
  return [...sourcesByPlace(to)].flatMap(([place, now]) =>
    jsonEquals(before.get(place), now) ? [] : escapeText(place),
  );
}

export function spellingDetails(
  spellings: readonly Spelling[] | undefined,
  places: PlaceNames,
): readonly EntryDetail[] {
  return (spellings ?? []).map(({ path, sent, answered }) => {
    const [from, to] = sideTexts(path, [sent, answered], places);
    return fieldDetail(fieldName(path), `Google normalises ${from} to ${to}`);
  });
}

export function spellingCount(items: readonly { readonly spellings?: readonly Spelling[] | undefined }[]): string[] {
  const total = items.reduce((sum, { spellings = [] }) => sum + spellings.length, 0);
  return total === 0 ? [] : [`${count(total, 'normalised value')} in use (-v lists them).`];
}

/** The values that share the line of the field `name`. One that is undefined stays so. */
export function sideTexts(name: string, sides: readonly (Json | undefined)[], places: PlaceNames) {
  const line = [name, ...sides.map((value = null) => valueText(value))].join(' ');
  return sides.map((value) => (value === undefined ? undefined : titledValue(value, places, line)));
}

/** Beyond this many changed lines, finding the shortest diff takes too long, and both strings are printed whole. */
const MOST_EDITS = 2_000;
/** A longer list of plain values is shown by its changed elements. */
const LONGEST_INLINE_LIST = 8;

/** Empty if both values fit on the field's own line. */
export function changedLines(from: Json, to: Json, places: PlaceNames): readonly ValueLine[] {
  const lines = shortestDiff(orderedLike(to, from), to, places);
  if (lines.length > 0 || ![from, to].some(hasFields)) return lines;
  const linesOf = (value: Json) => (value === null ? [] : valueLines(value, places));
  return [...signed('-', linesOf(from)), ...signed('+', linesOf(to))];
}

/** Equal values must print the same, although a response has its keys in another order than the playbook. */
function orderedLike(model: Json | undefined, value: Json): Json {
  if (Array.isArray(model) && Array.isArray(value)) {
    const equals = new Map<string, Json>(model.map((item: Json) => [canonicalJson(item), item]));
    return value.map((item: Json, at) => equals.get(canonicalJson(item)) ?? orderedLike(model[at], item));
  }
  if (!isJsonObject(model) || !isJsonObject(value)) return value;
  const keys = Object.keys({ ...model, ...value }).filter((key) => Object.hasOwn(value, key));
  return Object.fromEntries(keys.map((key) => [key, orderedLike(model[key], value[key] ?? null)]));
}

function shortestDiff(from: Json, to: Json, places: PlaceNames): readonly ValueLine[] {
  if (from === null || to === null) return [];
  if ([from, to].some(holdsLongText))
    return typeof from === 'string' && typeof to === 'string'
      ? changedText(from, to)
      : changedAroundText(from, to, places);
  return Array.isArray(from) && Array.isArray(to) ? changedElements(from, to, places) : [];
}

type Block = readonly ValueLine[];

/** Two blocks are equal if they print the same. Unchanged ones have no sign. */
function diffBlocks(from: readonly Block[], to: readonly Block[]): readonly ValueLine[] {
  const printed = (lines: Block) => ({ lines, text: lines.map(valueLineText).join('\n') });
  const parts = diffArrays(from.map(printed), to.map(printed), {
    maxEditLength: MOST_EDITS,
    comparator: (one, other) => one.text === other.text,
  });
  return (parts ?? []).flatMap(({ added, removed, value }) => {
    const lines = value.flatMap((block) => block.lines);
    return added || removed ? signed(added ? '+' : '-', lines) : lines;
  });
}

/** For a list or map that has a long text inside. Its unchanged keys stay, to show where the changed lines are. */
function changedAroundText(from: Json, to: Json, places: PlaceNames): readonly ValueLine[] {
  const blocksOf = (value: Json) => valueLines(value, places).map((line) => [line]);
  const lines = diffBlocks(blocksOf(from), blocksOf(to));
  const whole = (sign: '+' | '-', value: Json) => ({ sign, lead: '', text: titledValue(value, places) });
  if (!lines.some(({ sign }) => sign)) return [whole('-', from), whole('+', to)];
  return lines
    .filter(({ sign, isOfLongText }) => sign || !isOfLongText)
    .map((line) => (line.sign ? line : indented(line)));
}

function changedText(from: string, to: string): readonly ValueLine[] {
  const parts = diffArrays(from.split('\n'), to.split('\n'), { maxEditLength: MOST_EDITS }) ?? [];
  const lines: ValueLine[] = [];
  let [oldLine, newLine] = [1, 1];
  for (const { added, removed, value } of parts) {
    const [sign, first] = added ? (['+', newLine] as const) : (['-', oldLine] as const);
    if (added || removed)
      lines.push(...value.map((line, at) => ({ sign, lead: '', text: `${first + at} | ${escapeText(line)}` })));
    if (!added) oldLine += value.length;
    if (!removed) newLine += value.length;
  }
  return lines;
}

function changedElements(from: readonly Json[], to: readonly Json[], places: PlaceNames): readonly ValueLine[] {
  if (Math.max(from.length, to.length) <= LONGEST_INLINE_LIST && ![from, to].some(hasFields)) return [];
  const blockOf = (item: Json) => valueLines(hasFields(item) ? [item] : item, places);
  return diffBlocks(from.map(blockOf), to.map(blockOf)).filter(({ sign }) => sign);
}
