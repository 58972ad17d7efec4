// A reviewer may read only the list of dangers, so each has the values that its step's diff shows.

import type { Danger, DescribedDanger } from '../../../core/changes/dangers.ts';
import { differencesOf, isModifier, type LeafDiff } from '../../../core/changes/differences.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { PlanStep } from '../../../core/documents/plan.ts';
import { inlineValue } from '../../../core/text/inline-value.ts';
import { isRelated, topField, withoutPositions } from '../../../core/value-paths.ts';
import type { Json } from '../../../core/values/value.ts';
import { type EntryDetail, firstLine, isOfField } from '../details.ts';
import { diffDetails } from '../diff.ts';
import type { Detail } from '../view.ts';

/** Beyond these, only the step has the values. */
const MOST = { fields: 4, characters: 400 };

/** The dangers that share a line, each with the words that it has there. */
type InShort = DescribedDanger & { readonly joined?: readonly FieldsDanger[] };
type FieldsDanger = DescribedDanger & { readonly path: string };

/** A step's dangers of such a kind share a line. */
const JOINED: readonly Danger['kind'][] = ['public-access', 'data-expiry', 'outside-change'];

/** The steps with their dangers in few words. Programs, `-v` and `--brief` get each danger's own text. */
export function withDangersInShort<Step extends PlanStep>(
  steps: readonly Step[],
  { names, brief }: Detail,
): readonly Step[] {
  if (names?.showsUrns !== false || brief) return steps;
  const keyOf = (danger: Danger) => (hasPath(danger) && JOINED.includes(danger.kind) ? danger.kind : danger);
  return steps.map((step) => {
    if (step.dangers.length === 0) return step;
    const dangers = [...Map.groupBy(step.dangers, keyOf).values()].flatMap((alike): readonly Danger[] => {
      const own = alike.filter(hasPath);
      const [first] = own;
      if (first === undefined) return alike;
      const joined = own.map((one) => ({ ...one, text: withTheirValues([one]) }));
      const subject = own.every((one) => one.subject === first.subject) ? first.subject : undefined;
      const inShort: InShort = { ...first, subject, text: withTheirValues(own), joined };
      return [inShort];
    });
    return { ...step, dangers };
  });
}

function hasPath(danger: Danger): danger is FieldsDanger {
  return 'text' in danger && danger.path !== null;
}

/** The dangers of one resource as one text. A very long one is told without its values, which the diff has. */
export function withTheirValues(dangers: readonly DescribedDanger[]): string {
  const texts = dangers.map(({ text, inShort = text, gist, subject }) =>
    inShort.length > MOST.characters ? (gist ?? subject ?? inShort) : inShort,
  );
  return [...new Set(texts)].join('; ');
}

/**
 * The edits behind a danger that its text lacks, as the step's diff has them: `tier: small → large`. Escaped, and empty
 * if there are none. `warnings` are those that the danger repeats.
 */
export function untoldValues(
  step: PlanStep,
  danger: Danger,
  warnings: readonly Diagnostic[],
  detail: Partial<Detail>,
): string {
  const isEdit = step.present === true && ['update', 'replace'].includes(step.change);
  if (detail.names === undefined || detail.brief || !isEdit) return '';
  const edits = differencesOf(step).filter(
    ({ path }) => !isModifier(path) && path !== `labels.${step.words?.digestLabel}`,
  );
  const paths = new Set(causesOf(danger, edits, warnings).map(({ path }) => path));
  if (paths.size === 0) return '';
  const leaves = step.leaves?.map((leaf) => ({ ...leaf, changeable: 'yes' as const }));
  const texts = diffDetails({ diff: step.diff, leaves }, 'change', detail.places)
    .filter((one) => isOfField(one) && paths.has(one.path ?? ''))
    .map(onOneLine);
  const more = texts.length > MOST.fields ? [`and ${texts.length - MOST.fields} more`] : [];
  return [...texts.slice(0, MOST.fields), ...more].join('; ');
}

function causesOf(danger: Danger, edits: readonly Edit[], warnings: readonly Diagnostic[]): readonly Edit[] {
  if ('grant' in danger || danger.kind === 'outside-change' || danger.kind === 'dropped-field') return [];
  if ('contents' in danger) {
    if (danger.kind !== 'replacement') return [];
    const immutable = edits.filter(({ changeable }) => changeable === 'no');
    return immutable.length > 0 ? immutable : edits;
  }
  const at = (paths: readonly string[]) =>
    edits.filter((edit) => paths.some((path) => isRelated(withoutPositions(edit.path), withoutPositions(path))));
  const { joined = [danger].filter(hasPath) }: InShort = danger;
  if (joined.length > 0)
    return joined.flatMap(({ path, furtherPaths = [], causes, text }) => {
      const named = at([path, ...furtherPaths]);
      const causing = causes === undefined ? named : at(causes);
      const own = causing.filter((edit) => named.includes(edit));
      if (own.length === 0) return causing;
      const others = causing.filter((edit) => !own.includes(edit) && topField(edit.path) !== topField(path));
      return own.some((edit) => isToldBy(text, edit)) ? others : [...own, ...others];
    });
  if (warnings.length === 0) return [];
  const named = warnings.map(({ inReport }) => inReport?.edits).filter((paths) => paths !== undefined);
  return named.length > 0 ? at(named.flat()) : edits;
}

type Edit = LeafDiff & { readonly changeable?: string };

/** Of a list, the text need only have a new element. */
function isToldBy(text: string, { actual, desired }: Edit): boolean {
  const [before, after] = [scalarsOf(actual), scalarsOf(desired)];
  const has = (scalar: string) => text.includes(scalar);
  if (typeof desired !== 'object') return [...before, ...after].every(has);
  const added = surplus(after, before);
  return (added.length > 0 ? added : surplus(before, after)).some(has);
}

/** The texts that occur more often than among the `others`. */
function surplus(texts: readonly string[], others: readonly string[]): readonly string[] {
  const known = Map.groupBy(others, (one) => one);
  return [...Map.groupBy(texts, (one) => one)].flatMap(([text, { length }]) =>
    length > (known.get(text)?.length ?? 0) ? text : [],
  );
}

function scalarsOf(value: Json): readonly string[] {
  if (value === null) return [];
  if (typeof value === 'object') return Object.values(value).flatMap(scalarsOf);
  return [typeof value === 'string' ? value : inlineValue(value)];
}

function onOneLine(detail: EntryDetail): string {
  if (!isOfField(detail)) return firstLine(detail);
  const changed = detail.lines.filter(({ sign }) => sign !== undefined);
  const lines = changed.map(({ sign, key, text }) => [sign, key && `${key}:`, text].filter(Boolean).join(' '));
  const whole = [firstLine(detail), lines.join(', ')].join(' ').trimEnd();
  return whole.length > MOST.characters ? detail.name : whole;
}
