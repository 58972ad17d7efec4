// Says whether a line of a playbook may hold a secret. It reads the text alone, because the file has an error.
import { isCredentialText } from './credential-texts.ts';
import { secretWords } from './secret-words.ts';

/** A module of the user's may declare any input secret. */
const SIGN_OF_SECRETS = new RegExp(
  String.raw`${secretWords('key', 'word ending', 'sign')}|(\b|_)${secretWords('last word', 'whole name')}(\b|_)|-----BEGIN|\buse["']?:(?! *["']?infra/)`,
  'i',
);
/** `auth` itself is no sign: its value says whether it has a secret. */
const AUTH_FIELD = /auth[A-Z_]/;
/** The name of an API, as in a list of services or a role. */
const PRODUCT_NAME = /\bsecretmanager\b/g;

function hasSign(text: string): boolean {
  const plain = text.replace(PRODUCT_NAME, '');
  const words = plain.replace(/([a-z\d])([A-Z])/g, '$1 $2');
  if (SIGN_OF_SECRETS.test(plain) || SIGN_OF_SECRETS.test(words) || AUTH_FIELD.test(plain)) return true;
  return [...new Set(text.split(/\s+/))].some(isCredentialText);
}

/** The errors of a file share its lines, and one search of it. A program that uses the library keeps no earlier texts. */
let lastFile: { text: string; lines: readonly string[]; hasSign: boolean | null } = {
  text: '',
  lines: [''],
  hasSign: null,
};

/** No template reads a value of these root keys. It can make a secret of any other, such as a variable of `workload`. */
const UNREAD_BY_TEMPLATES = /^(apiVersion|kind|metadata|defaults|workflow):/;
/** A pair's value or a payload. Its name is elsewhere, and may be a template. */
const NAMELESS_VALUE = /(?<!\$)\b(values?|\w+Value|data|payload)["']?\s*:/;
const ANCHOR_OR_ALIAS = /(^|[\s[{,])[&*][^\s&*"',\]}]/;
/** Any part of its step may read a loop's list. */
const LOOP = /\bloop["']?\s*:/;
/** These keys say which of a step's inputs are secret. */
const NAMES_TOOL = /\b(use|action)["']?\s*:/;
const STARTS_WITH_KEY = /^[\s-]*[\w$@][\w./$@-]*:(\s|$)/;

/** `isParsed`: the text is valid YAML, so its indentation tells which value a line belongs to. */
export function mayHoldSecret(text: string, line: number, isParsed: boolean): boolean {
  if (text !== lastFile.text) lastFile = { text, lines: text.split('\n'), hasSign: null };
  if (!isNearSecret(lastFile.lines, line, isParsed)) return false;
  lastFile.hasSign ??= hasSign(text);
  return lastFile.hasSign;
}

/** Whether the line's own scope has a sign of a secret, or reaches parts of the file that may have one. */
function isNearSecret(lines: readonly string[], line: number, isParsed: boolean): boolean {
  const path = [...outerIndexes(lines, line - 1), line - 1];
  const [root = 0, child = root] = path;
  if (!UNREAD_BY_TEMPLATES.test(lines[root] ?? '')) return true;
  const entry = linesOfValue(lines, lines[root]?.startsWith('workflow') ? child : root);
  const own = path.map((index) => lines[index] ?? '');
  const isPlainMember = isParsed && isBlockMember(own) && !own.some((one) => LOOP.test(one));
  const scope = [...own, ...(isPlainMember ? entry.filter((one) => NAMES_TOOL.test(one)) : entry)];
  const reachesOutside =
    scope.some((one) => NAMELESS_VALUE.test(one)) || [...own, ...entry].some((one) => ANCHOR_OR_ALIAS.test(one));
  // A stray line may be the rest of the value above it.
  const above = isParsed ? '' : (lines.slice(0, line - 1).findLast((one) => depthOf(one) !== null) ?? '');
  return reachesOutside || hasSign([above, ...scope].join('\n'));
}

/** Whether each line has a key, and closes what it opens. Then no other line says what the last one holds. */
function isBlockMember(path: readonly string[]): boolean {
  return path.every((line) => STARTS_WITH_KEY.test(line) && !goesOn(line));
}

/** The line leaves a bracket, a quote or a block of text open. */
function goesOn(line: string): boolean {
  const count = (pattern: RegExp) => line.match(pattern)?.length ?? 0;
  return count(/[[{]/g) !== count(/[\]}]/g) || count(/["']/g) % 2 === 1 || /:\s+[|>]/.test(line);
}

/** Null for a blank line or a comment. An element of a list is below its key even if it is not indented. */
function depthOf(line: string): number | null {
  const indent = line.search(/\S/);
  if (indent === -1 || line[indent] === '#') return null;
  return /^\s*-(\s|$)/.test(line) ? indent + 0.5 : indent;
}

/** The lines that a line is indented under, outermost first. */
export function outerIndexes(lines: readonly string[], index: number): readonly number[] {
  const found: number[] = [];
  let depth = depthOf(lines[index] ?? '') ?? Infinity;
  for (let above = index - 1; above >= 0 && depth > 0; above -= 1) {
    const other = depthOf(lines[above] ?? '') ?? Infinity;
    if (other >= depth) continue;
    depth = other;
    found.unshift(above);
  }
  return found;
}

/** A line, and those below it. */
function linesOfValue(lines: readonly string[], start: number): readonly string[] {
  const depth = depthOf(lines[start] ?? '') ?? 0;
  const end = lines.findIndex((line, index) => index > start && (depthOf(line) ?? Infinity) <= depth);
  return lines.slice(start, end === -1 ? undefined : end);
}
