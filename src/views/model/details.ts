// The details of an entry. Each format lays them out by their parts, and none parses a printed line.
import { type Hint, hintText } from '../../core/command-hints.ts';

/** A line of a value that takes several. It is printed as its lead, its key and its text. */
export interface ValueLine {
  /** The indent, with the bullet of an element. */
  readonly lead: string;
  readonly key?: string;
  readonly text: string;
  /** It is only a line of a long text, so a diff leaves it out unless it has changed. */
  readonly isOfLongText?: boolean;
  /** In a change: the line is added or removed. */
  readonly sign?: '+' | '-';
}

interface OfField {
  readonly name: string;
  /** The field's path in the resource, not escaped. */
  readonly path?: string;
  /** They stand below the name. */
  readonly lines: readonly ValueLine[];
}

/** `name: value`. */
interface FieldDetail extends OfField {
  readonly kind: 'field';
  readonly value: string;
}

/** `name: before → after`. */
interface ChangeDetail extends OfField {
  readonly kind: 'change';
  /** Null if `lines` has the change. */
  readonly sides: readonly [before: string, after: string] | null;
  /** It ends the first line, and starts with its own blanks. */
  readonly remark: string;
}

/** Why a step is held. */
interface HoldDetail {
  readonly kind: 'hold';
  readonly why: Hint;
}

/** A string is a sentence or a table's cell, and is printed as it is. All texts are escaped. */
export type EntryDetail = FieldDetail | ChangeDetail | HoldDetail | string;

export const ARROW = ' → ';

export function fieldDetail(name: string, value: string, lines: readonly ValueLine[] = []): FieldDetail {
  return { kind: 'field', name, value, lines };
}

export function changeDetail(name: string, before: string, after: string, remark = ''): ChangeDetail {
  return { kind: 'change', name, sides: [before, after], remark, lines: [] };
}

export function changeInLines(name: string, lines: readonly ValueLine[], remark = ''): ChangeDetail {
  return { kind: 'change', name, sides: null, remark, lines };
}

export function isHold(detail: EntryDetail): detail is HoldDetail {
  return typeof detail !== 'string' && detail.kind === 'hold';
}

export function isOfField(detail: EntryDetail): detail is FieldDetail | ChangeDetail {
  return typeof detail !== 'string' && detail.kind !== 'hold';
}

export function firstLine(detail: EntryDetail): string {
  if (typeof detail === 'string') return detail;
  switch (detail.kind) {
    case 'hold':
      return `held: ${hintText(detail.why)}`;
    case 'field':
      return labelled(detail.name, detail.value);
    case 'change':
      return labelled(detail.name, detail.sides?.join(ARROW) ?? '') + detail.remark;
  }
}

export function valueLineText({ lead, key, text, sign }: ValueLine): string {
  return `  ${sign === undefined ? '' : `${sign} `}${lead}${key === undefined ? text : labelled(key, text)}`;
}

function labelled(name: string, text: string): string {
  return text === '' ? `${name}:` : `${name}: ${text}`;
}

/** All lines of the detail. */
export function detailTexts(detail: EntryDetail): readonly string[] {
  return isOfField(detail) ? [firstLine(detail), ...detail.lines.map(valueLineText)] : [firstLine(detail)];
}
