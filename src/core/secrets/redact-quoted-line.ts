// Prepares a playbook's line for quoting in an error message. A template can turn any value into a secret, and a file
// with an error can't be fully analysed. So of a line that may hold a secret, only the parts that are known to be
// public are shown.

import { type Hint, hintText } from '../command-hints.ts';
import type { Diagnostic } from '../diagnostics.ts';
import { isHarmlessMember, mayHoldSecret, surroundings } from './line-may-hold-secret.ts';
import { mayBeCredential } from './secret-forms.ts';
import { isNamedLikeSecret } from './secret-words.ts';

/** A quoted line, split at the position of the error's caret. The strings are not yet escaped for output. */
export interface SourceLine {
  readonly before: string;
  readonly after: string;
}

const HIDDEN = '…';
/** A longer line is not quoted: it is probably a whole JSON file on one line. */
const LONGEST_LINE = 4000;

const ROOT_KEYS = [/^apiVersion:/m, /^(workflow|outputs):/m];
const SYNTAX_ERRORS: readonly Diagnostic['code'][] = ['YAML_INVALID', 'YAML_LIMIT'];
/** The keys whose values are public, because every plan shows them anyway. */
const PUBLIC_KEYS = /^(apiVersion|step|kind|action|use|stack|reconcile)$/;

/** The keys under which users put their own data. Below them, a key such as `action` or `stack` may hold anything. */
const OPENS_DATA = /\b(workload|inputs?|with)\W?:/;

const KEY = String.raw`(?:[\w$@][\w./$@-]*(?=:(?:\s|$))|"[\w./$@-]+"(?=\s*:)|'[\w./$@-]+'(?=\s*:))\s*:\s*`;
const BLOCK_START = new RegExp(String.raw`^(\s*(?:-(?:\s+|$))*)(${KEY})?`);
const TEMPLATE = String.raw`\{\{.*?\}\}`;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?`;
const FLOW_TOKEN = new RegExp(
  String.raw`(?<key>${KEY})|(?<value>${QUOTED}|(?:${TEMPLATE}|[^\s,[\]{}])(?:${TEMPLATE}|\s*[^\s,[\]{}])*)|.`,
  'g',
);
/** Matches a line that starts a block scalar, or a quoted text that continues on the next line. */
const OPENS_TEXT = /(^|[:-]\s)\s*([!&]\S*\s+)*([|>][\d+-]*\s*(#.*)?|"([^"\\]|\\.)*\\?|'([^']|'')*)$/;

interface WrittenValue {
  readonly key: string;
  /** The value as written, without its quotes. */
  readonly text: string;
  /** The part of the line before the value. */
  readonly before: string;
  /** For a member of a flow map: the offset in the line at which it ends. */
  readonly end?: number | undefined;
}

interface Piece {
  readonly written: string;
  readonly shown: string;
}

/**
 * The line at an error's position, with the values that may be secret replaced by `…`. A value that the error's
 * `detail` quotes anyway stays visible. Null if the line can't be shown safely.
 */
export function sourceLine(
  text: string,
  at: { line: number; column: number },
  { code, detail, hint }: Pick<Diagnostic, 'code' | 'detail' | 'hint'>,
): SourceLine | null {
  const lines = text.split('\n', at.line);
  const line = lines[at.line - 1]?.trimEnd() ?? '';
  if (line === '' || line.length > LONGEST_LINE) return null;
  const isPlaybook = ROOT_KEYS.every((key) => key.test(text));
  const [isJudged, isParsed] = [isPlaybook && !meansSecret(hint ?? ''), !SYNTAX_ERRORS.includes(code)];
  const isWhole = isJudged && !mayHoldSecret(text, at.line, isParsed);
  if (isWhole) return cutAt([kept(line)], at.column - 1);
  if (isInsideText(lines)) return null;
  const outer = outerLines(lines).join('\n');
  const isStructure = ({ key, text: value, before }: WrittenValue) =>
    isPlaybook && PUBLIC_KEYS.test(key) && /^[\w./-]+$/.test(value) && !OPENS_DATA.test(`${outer}\n${before}`);
  const isHarmless = ({ end }: WrittenValue) =>
    isJudged && isParsed && end !== undefined && isHarmlessMember(text.split('\n'), at.line, end);
  const isPublic = (value: WrittenValue) =>
    !isNamedLikeSecret(value.key) &&
    !mayBeCredential(value.text) &&
    (isStructure(value) || isHarmless(value) || quotes(hintText(detail), value.text));
  return cutAt(piecesOf(line, isPublic), at.column - 1);
}

/**
 * Whether the hint suggests a key that is named like a secret. If the line has the typo `pasword`, only the hint
 * `did you mean "password"?` shows that its value is secret.
 */
function meansSecret(hint: Hint): boolean {
  return (hintText(hint).match(/(?<=")[\w-]+(?=")/g) ?? []).some(isNamedLikeSecret);
}

function outerLines(lines: readonly string[]): readonly string[] {
  return surroundings(lines, lines.length).own.slice(0, -1);
}

/**
 * Whether the last of these lines may be inside a multi-line text. There, even a word before a colon may be part of a
 * secret.
 */
function isInsideText(lines: readonly string[]): boolean {
  return [...outerLines(lines), lines.at(-2) ?? ''].some(
    (line) => line.length > LONGEST_LINE || OPENS_TEXT.test(line.trimEnd()),
  );
}

function quotes(said: string, value: string): boolean {
  return said.includes(`"${value}"`) || said.split(/[.,:;]?(?:\s|$)/).includes(value);
}

const kept = (written: string): Piece => ({ written, shown: written });
const nameOf = (key: string) => key.replace(/["':\s]/g, '');

function piecesOf(line: string, isPublic: (value: WrittenValue) => boolean): readonly Piece[] {
  const [start = '', , firstKey = ''] = BLOCK_START.exec(line) ?? [];
  const rest = line.slice(start.length);
  let key = nameOf(firstKey);
  const value = (written: string, at: number, isMember = false) => {
    const end = isMember ? start.length + at + written.length : undefined;
    const text = written.replace(/^["']|["',]+$/g, '');
    return valuePieces(written, isPublic({ key, text, before: start + rest.slice(0, at), end }));
  };
  const isFlow = /^(\[|\{(?!\{))/.test(rest);
  if (!isFlow) return [kept(start), ...value(rest.replace(/\s+#.*/, ''), 0)];
  const pieces = [kept(start)];
  const open: { readonly key: string; readonly bracket: string }[] = [];
  for (const { 0: written, index, groups = {} } of rest.matchAll(FLOW_TOKEN)) {
    // Hide the whole rest of the line: an unquoted secret may contain commas and colons, and a comment may contain
    // anything.
    if (isNamedLikeSecret(key) || /(^|\s)#/.test(written)) return [...pieces, ...valuePieces(rest.slice(index), false)];
    pieces.push(
      ...(groups['value'] === undefined ? [kept(written)] : value(written, index, open.at(-1)?.bracket === '{')),
    );
    if (groups['key'] !== undefined) key = nameOf(written);
    if (written === '{' || written === '[') open.push({ key, bracket: written });
    if (written === '}' || written === ']') key = open.pop()?.key ?? key;
  }
  return pieces;
}

/**
 * Splits the value `written` into pieces, each with the text to show for it. If `isPublic`, the value is shown whole.
 * Otherwise its literal strings become `…`, and only its quotes and the variable names and filters of its templates are
 * shown: `"abc{{ name }}"` gives `"…{{ name }}"`.
 */
function valuePieces(written: string, isPublic: boolean): readonly Piece[] {
  if (isPublic) return [kept(written)];
  const [, quote = '', inner = ''] = /^(["']?)(.*)\1$/s.exec(written) ?? [];
  const parts = inner.split(/(\{\{ .*? \}\})/).flatMap((part, index) => {
    if (index % 2 === 0) return { written: part, shown: /^[\s,]*$/.test(part) ? part : HIDDEN };
    const [names = '', literals = ''] = part.split(/(\\?["'].*["']|(?<![\w[])\d.*\d)/s);
    const tail = part.slice(names.length + literals.length);
    if (/["']/.test(tail) || /["']/.test(names)) return { written: part, shown: HIDDEN };
    return [kept(names), { written: literals, shown: literals && HIDDEN }, kept(tail)];
  });
  return [kept(quote), ...parts, kept(quote)];
}

/**
 * Joins the shown pieces, and splits the line at the caret's `offset`. A caret in a hidden piece moves to its start.
 */
function cutAt(pieces: readonly Piece[], offset: number): SourceLine {
  let [passed, caret] = [0, 0];
  for (const { written, shown } of pieces) {
    const inside = offset - passed;
    if (inside >= written.length) caret += shown.length;
    else if (inside > 0 && shown === written) caret += inside;
    passed += written.length;
  }
  const line = pieces.map(({ shown }) => shown).join('');
  return { before: line.slice(0, caret), after: line.slice(caret) };
}
