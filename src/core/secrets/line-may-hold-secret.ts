// Decides whether a line of a playbook may hold a secret, before an error message quotes that line. It works on the raw
// text, because a file with an error may not parse.
import { nearest } from '../text/did-you-mean.ts';
import { hasSecretForm, mayBeCredential } from './secret-forms.ts';

/**
 * Words that suggest a secret nearby. A `use` of the user's own module counts too, since it may declare any input
 * secret.
 */
const SIGN_OF_SECRETS =
  /passw(or)?d|passphrase|secret|token|credential|authorization|key|sensitive|(\b|_)(pwd|cookie|(pg|db|ssh|smtp|admin|root)?(pass|pw))(\b|_)|-----BEGIN|\bno_log["']?\s*:|\buse["']?:(?! *["']?infra\/)/i;
/** Fields such as `authToken` suggest a secret. The key `auth` alone does not: only its contents can. */
const AUTH_FIELD = /auth[A-Z_]/;
/**
 * The name of the Secret Manager API, as in a list of services or a role. It contains "secret", but suggests no secret.
 */
const PRODUCT_NAME = /\bsecretmanager\b/g;

/** A line that has an error often has a typo, so a key with a word that resembles one of these suggests a secret too. */
const OFTEN_MISSPELT = ['password', 'passphrase', 'secret', 'token', 'credentials'];

function hasMisspeltKey(words: string): boolean {
  const lastWords = new Set(words.match(/(?<![a-z])[a-z]+(?=["']?\s*:)/gi));
  return [...lastWords].some((word) => nearest(word, OFTEN_MISSPELT) !== null);
}

function hasSign(text: string): boolean {
  const plain = text.replace(PRODUCT_NAME, '');
  const words = plain.replace(/([a-z\d])([A-Z])/g, '$1 $2');
  if (SIGN_OF_SECRETS.test(plain) || SIGN_OF_SECRETS.test(words) || AUTH_FIELD.test(plain)) return true;
  return hasMisspeltKey(words) || hasSecretForm(text, false) || [...new Set(text.split(/\s+/))].some(mayBeCredential);
}

/**
 * A cache of the last file's lines and of whether it mentions a secret, shared by all errors in that file. It holds
 * only one file, so that a long-running program does not retain earlier files.
 */
let lastFile: { text: string; lines: readonly string[]; hasSign: boolean | null } = {
  text: '',
  lines: [''],
  hasSign: null,
};

/**
 * The root keys whose values no template can read. A template can turn any other value, such as a variable of
 * `workload`, into a secret.
 */
const UNREAD_BY_TEMPLATES = /^(apiVersion|kind|metadata|defaults|workflow):/;
/**
 * A key such as `value:` or `data:`. Whether its value is secret depends on a name elsewhere, which may be a template.
 */
const NAMELESS_VALUE = /(?<!\$)\b(values?|\w+Value|data|payload)["']?\s*:/;
const ANCHOR_OR_ALIAS = /(^|[\s[{,])[&*][^\s&*"',\]}]/;
/** The key `loop:`. Any part of the step may read the loop's list, and so make its values secret. */
const LOOP = /\bloop["']?\s*:/;
/** The keys `use:` and `action:`, whose values decide which of a step's inputs are secret. */
const NAMES_TOOL = /\b(use|action)["']?\s*:/;
const TOOL = /\b(use|action)["']?\s*:\s*[^\s,]*/g;
const STARTS_WITH_KEY = /^[\s-]*[\w$@][\w./$@-]*:(\s|$)/;

/**
 * Whether the `line` (counted from 1) of a playbook's `text` may hold a secret. Always false if nothing in the whole
 * text suggests a secret, as the word `password` does. `isParsed` says that the text is valid YAML, so that its
 * indentation tells which value a line belongs to; otherwise more lines count as possibly secret.
 */
export function mayHoldSecret(text: string, line: number, isParsed: boolean): boolean {
  if (text !== lastFile.text) lastFile = { text, lines: text.split('\n'), hasSign: null };
  if (!isNearSecret(lastFile.lines, line, isParsed)) return false;
  lastFile.hasSign ??= hasSign(text);
  return lastFile.hasSign;
}

/**
 * Whether the `line` (counted from 1) of a playbook may be part of a secret, judged by its surroundings. Always true
 * under a root key that templates can read, such as `workload`. Elsewhere, true if the lines around it suggest a
 * secret, as the word `password` does, or tie it to other parts of the file, as a YAML alias does. `isParsed` says that
 * the `lines` are valid YAML; if they are not, more lines count as surroundings.
 */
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
  // In invalid YAML, a stray line may be the rest of the value on the line above, so check that line too.
  const above = isParsed ? '' : (lines.slice(0, line - 1).findLast((one) => depthOf(one) !== null) ?? '');
  return reachesOutside || hasSign([above, ...scope].join('\n'));
}

/**
 * Whether the value of a flow map's member is known to be no secret. It ends at the offset `end` of its `line`. All that
 * precedes it in the line counts as its keys do, because a key with spaces or quotes is not told from a value here. The
 * `lines` are valid YAML.
 */
export function isHarmlessMember(lines: readonly string[], line: number, end: number): boolean {
  const text = lines[line - 1] ?? '';
  if (isCalledSecret(text.slice(end))) return false;
  const path = [...outerIndexes(lines, line - 1), line - 1];
  const [root = 0, step = root] = path;
  const outer = path.slice(0, -1).map((index) => lines[index] ?? '');
  if (!lines[root]?.startsWith('workflow:') || !isBlockMember(outer)) return false;
  const entry = linesOfValue(lines, step).join('\n');
  const scope = [...outer, text.slice(0, end), ...(entry.match(TOOL) ?? [])].join('\n');
  return !(LOOP.test(scope) || NAMELESS_VALUE.test(scope) || ANCHOR_OR_ALIAS.test(entry) || hasSign(scope));
}

/** Whether the `rest` of a line after a member calls it a secret: in a comment, or as in `, name: DB_PASSWORD }`. */
function isCalledSecret(rest: string): boolean {
  const [siblings = ''] = rest.split(/[[\]{}]/, 1);
  const names = siblings.split(',').filter((member) => !hasSign(member.split(':', 1).join()));
  return hasSign([...names, /\s#.*/.exec(rest)?.[0] ?? ''].join('\n'));
}

/**
 * `path` has the YAML lines that a line is nested under, and then that line. True if each of them starts with a key,
 * and leaves no bracket, quote or text block open. These lines alone then tell what the last line's value is.
 */
function isBlockMember(path: readonly string[]): boolean {
  return path.every((line) => STARTS_WITH_KEY.test(line) && !goesOn(line));
}

/** Whether the line's value continues on the next line, because it leaves a bracket, a quote or a text block open. */
function goesOn(line: string): boolean {
  const count = (pattern: RegExp) => line.match(pattern)?.length ?? 0;
  return count(/[[{]/g) !== count(/[\]}]/g) || count(/["']/g) % 2 === 1 || /:\s+[|>]/.test(line);
}

/**
 * The line's nesting depth, by its indentation. Null for a blank line or a comment. A list element counts as half a
 * level deeper, because YAML allows it at the same indentation as its key.
 */
function depthOf(line: string): number | null {
  const indent = line.search(/\S/);
  if (indent === -1 || line[indent] === '#') return null;
  return /^\s*-(\s|$)/.test(line) ? indent + 0.5 : indent;
}

/** The indexes of the lines that the line at `index` is nested under, outermost first. */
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

/** The line at `start`, and the following lines that are nested under it. */
function linesOfValue(lines: readonly string[], start: number): readonly string[] {
  const depth = depthOf(lines[start] ?? '') ?? 0;
  const end = lines.findIndex((line, index) => index > start && (depthOf(line) ?? Infinity) <= depth);
  return lines.slice(start, end === -1 ? undefined : end);
}
