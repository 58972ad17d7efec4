// Puts the name of each folder and project after its id: `folders/1012 (dev)`. It never stands inside a value.

import type { FieldDetails } from '../../core/changes/change.ts';
import { type Hint, hintText, mapTexts } from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { isUrn } from '../../core/steps/address.ts';
import { onceWeakly } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';

/** By id. */
export type PlaceNames = Readonly<Record<string, string>> | undefined;

/** The text that follows a value: ` (dev)` for an id, ` (of dev)` for a longer name in that place, else nothing. */
export type TitleOf = (value: string) => string;

export const NO_TITLE: TitleOf = () => '';

/** `folders/1012`, a project's bare number as in a service agent's address, or an id of Yandex Cloud. */
const ID = /(?<![\w.-])\w+\/\d+(?![\w-])|(?<![\d/])\d{10,13}(?!\d)|(?<![\w.-])[a-z][a-z0-9]{19}(?![\w-])/g;
const ONE_WORD = /^[\w./:@*%+-]+$/;

const API = /(?:(?:\w+:)?\/\/)?[\w.-]+\.googleapis\.com\/(?:(?:\w+\/)?(?:v\d\w*|beta|alpha)\/)?/;
const MEMBER_TYPE = /(?:deleted:)?(?:serviceAccount|userAccount|federatedUser|group|project[A-Z]\w+):/;

/** The forms in which a value is the id of one resource. Any other word, such as a file's path, only contains an id. */
const WHOLE_IDS: readonly RegExp[] = [
  new RegExp(`^(?:${MEMBER_TYPE.source})?(?:${ID.source})$`),
  // A resource's name, or its link.
  new RegExp(`^(?:${API.source})?(?:[a-z][a-zA-Z]+s/\\d+|projects/[^/]+)(?:/[a-zA-Z]+(?:/.+)?)?$`),
  new RegExp(`^(?:${MEMBER_TYPE.source})?[\\w-]+@[\\w.-]+\\.gserviceaccount\\.com$`),
  // The id of a part of a Yandex resource, such as a key, starts with its parent's type and id.
  /^[a-z]+_[a-z_]+\/[a-z][a-z0-9]{19}\/./,
  // A grant's goes on with its role and its member.
  /^[a-z]+\/[a-z][a-z0-9]{19}\/[^/]+\/\w+:/,
];

function isWhollyId(value: string): boolean {
  return WHOLE_IDS.some((form) => form.test(value)) && ONE_WORD.test(value);
}

const isEmpty = onceWeakly((places: object) => Object.keys(places).length === 0);

/** The titles for the values of one line. `said` gives that line without them, so that no name is repeated. */
export function titlesIn(places: PlaceNames, said: () => string): TitleOf {
  if (places === undefined || isEmpty(places)) return NO_TITLE;
  return (value) => (isWhollyId(value) ? titleAfter(value, places, said) : '');
}

/** Makes a line with `build`, which puts `titleOf(value)` after each of its values. `beside` is printed near it. */
export function titled<Line extends Hint>(places: PlaceNames, build: (titleOf: TitleOf) => Line, beside = ''): Line {
  return build(titlesIn(places, () => `${beside} ${hintText(build(NO_TITLE))}`));
}

/**
 * For the words of a request: its URL, or each argument of `yc`, which may join several ids. A word gets no name if it
 * ends in one of the resource's `values` that only contains an id.
 */
export function titledWords(
  words: readonly string[],
  print: (word: string) => string,
  places: PlaceNames,
  values: unknown = null,
): string {
  const said = () => words.map(print).join(' ');
  const untitled = keysAndTextsIn(values).filter((text) => idsIn(text, places).length > 0 && !isWhollyId(text));
  const isText = (word: string) => /\s/.test(word) || untitled.some((text) => word.endsWith(text));
  return words.map((word) => print(word) + (isText(word) ? '' : titleAfter(word, places, said))).join(' ');
}

function titleAfter(word: string, places: PlaceNames, said: () => string): string {
  const last = idsIn(word, places).at(-1);
  if (last === undefined || isUrn(word)) return '';
  const line = said();
  if (line.includes(`"${last.name}"`) || line.split(/[\s"/,:()[\]]+|\.(?:\s|$)/).includes(last.name)) return '';
  return ` (${word.endsWith(last.id) ? '' : 'of '}${last.name})`;
}

function idsIn(text: string, places: PlaceNames = {}) {
  return (text.match(ID) ?? []).flatMap((id) => {
    const key = [id, `projects/${id}`, `folders/${id}`].find((one) => Object.hasOwn(places, one));
    return key === undefined ? [] : { id, key, name: escapeText(places[key] ?? '') };
  });
}

/** A quoted value, or a word without the punctuation that ends it. */
const PROSE_WORD = /"(?:[^"\\]|\\.)*"|[^\s"]*[^\s".,;:)\]}]/g;

/**
 * For a provider's sentence. It often quotes the cloud, so its ids can't be data. It may also quote one of the
 * resource's `values` in any form, so an id that stands inside a text among them gets no name. With
 * `byClause`, a name is left out only if the id's own part between colons has it.
 */
export function titledProse(prose: Hint, places: PlaceNames, values: unknown, { byClause = false } = {}): Hint {
  const whole = hintText(prose);
  if (idsIn(whole, places).length === 0) return prose;
  const freeTexts = keysAndTextsIn(values).filter(isFreeText);
  const inValues = new Set(freeTexts.flatMap((text) => idsIn(text, places).map(({ key }) => key)));
  const withTitle = (word: string, at: number, text: string) => {
    const clause = () => `${text.slice(0, at).split(': ').at(-1)}${text.slice(at).split(': ', 1)}`;
    const bare = word.replace(/^[(["'`]+|"$/g, '');
    const isId = isWhollyId(bare.replace(/['`]$/, ''));
    const isSafe = isId && !idsIn(bare, places).some(({ key }) => inValues.has(key));
    return isSafe ? word + titleAfter(bare, places, byClause ? clause : () => whole) : word;
  };
  return mapTexts(prose, (text) => text.replace(PROSE_WORD, withTitle));
}

/** In a sentence, the last dot of a DNS name would pass for a full stop. */
function isFreeText(text: string): boolean {
  return !ONE_WORD.test(text) || /[.:]$/.test(text);
}

function keysAndTextsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(keysAndTextsIn) : [];
}

const WITH_VALUES = ['input', 'desired', 'actual', 'recorded', 'diff', 'leaves', 'dropped'] as const;

/** All that a sentence about this step or resource could quote. */
export function valuesOf(item: Partial<Record<(typeof WITH_VALUES)[number], unknown>> & FieldDetails) {
  return [...WITH_VALUES.map((key) => item[key]), item.unmanaged_fields?.map(({ before, actual }) => [before, actual])];
}

/** Their details are the user's own texts: a policy's description, and an exemption's reason. */
const IN_USERS_WORDS: readonly Diagnostic['code'][] = ['POLICY_VIOLATED', 'POLICY_UNDECIDED', 'POLICY_EXEMPTED'];

export function titledDiagnostics(
  items: readonly Diagnostic[],
  places: PlaceNames,
  values: unknown,
): readonly Diagnostic[] {
  return items.map((item) =>
    IN_USERS_WORDS.includes(item.code) ? item : { ...item, detail: titledProse(item.detail, places, values) },
  );
}
