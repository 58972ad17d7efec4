// Decides whether a line of a playbook may hold a secret, before an error message quotes that line. It works on the raw
// text, because a file with an error may not parse.
import { nearest } from '../text/did-you-mean.ts';
import { hasSecretForm, mayBeCredential } from './secret-forms.ts';

/** A `use` of the user's own module counts too, since it may declare any input secret. */
const SIGN_OF_SECRETS =
  /passw(or)?d|passphrase|secret(?!manager\b)|token|credential|authorization|key|sensitive|(\b|_)(pwd|cookie|(pg|db|ssh|smtp|admin|root)?(pass|pw))(\b|_)|-----BEGIN|\bno_log["']?\s*:|\buse["']?:(?! *["']?infra\/)/i;
/** A line that has an error often has a typo, so a key that resembles one of these is a sign too. */
const OFTEN_MISSPELT = ['password', 'passphrase', 'secret', 'token', 'credentials'];

function hasSign(text: string): boolean {
  const words = text.replace(/([a-z\d])([A-Z])/g, '$1 $2');
  if (SIGN_OF_SECRETS.test(text) || SIGN_OF_SECRETS.test(words) || /auth[A-Z_]/.test(text)) return true;
  const keys = new Set(words.match(/(?<![a-z])[a-z]+(?=["']?\s*:)/gi));
  if ([...keys].some((key) => nearest(key, OFTEN_MISSPELT) !== null)) return true;
  return hasSecretForm(text, false) || [...new Set(text.split(/\s+/))].some(mayBeCredential);
}

/** All errors of a file share one search. Only the last file is kept, so that a long-running program retains no others. */
let lastFile = { text: '', hasSign: false };

/** A template can turn the value of any other root key, such as a variable of `workload`, into a secret. */
const UNREAD_BY_TEMPLATES = /^(apiVersion|kind|metadata|defaults|workflow):/;
/** Whether such a value is secret depends on a name elsewhere, which may be a template. */
const NAMELESS_VALUE = /(?<!\$)\b(values?|\w+Value|data|payload)["']?\s*:/;
const ANCHOR_OR_ALIAS = /(^|[\s[{,])[&*][^\s&*"',\]}]/;
/** Any part of a step may read its loop's list, and so make the values secret. */
const LOOP = /\bloop["']?\s*:/;
/** A step's module or action decides which of its inputs are secret. */
const TOOL = /\b(use|action)["']?\s*:\s*[^\s,]*/g;
const STARTS_WITH_KEY = /^[\s-]*[\w$@][\w./$@-]*:(\s|$)/;

/**
 * Whether the `line` (counted from 1) of a playbook's `text` may hold a secret. Never if nothing in the whole text
 * suggests one. Unless the text `isParsed`, its indentation does not tell which value a line belongs to.
 */
export function mayHoldSecret(text: string, line: number, isParsed: boolean): boolean {
  if (!isNearSecret(text.split('\n'), line, isParsed)) return false;
  if (text !== lastFile.text) lastFile = { text, hasSign: hasSign(text) };
  return lastFile.hasSign;
}

/** Whether the lines around this one suggest a secret, or tie it to other parts of the file, as an alias does. */
function isNearSecret(lines: readonly string[], line: number, isParsed: boolean): boolean {
  const { own, entry } = surroundings(lines, line);
  if (!UNREAD_BY_TEMPLATES.test(own[0] ?? '')) return true;
  const isPlainMember = isParsed && isBlockMember(own) && !own.some((one) => LOOP.test(one));
  const scope = [...own, ...(isPlainMember ? entry.filter((one) => one.search(TOOL) >= 0) : entry)];
  const reachesOutside =
    scope.some((one) => NAMELESS_VALUE.test(one)) || [...own, ...entry].some((one) => ANCHOR_OR_ALIAS.test(one));
  // In invalid YAML, a stray line may be the rest of the value on the line above.
  const above = isParsed ? '' : (lines.slice(0, line - 1).findLast((one) => depthOf(one) !== null) ?? '');
  return reachesOutside || hasSign([above, ...scope].join('\n'));
}

/**
 * Whether the value of a flow map's member, which ends at the offset `end` of its `line`, is known to be no secret. All
 * that precedes it in the line counts as its keys do, because a key with spaces or quotes looks like a value here.
 */
export function isHarmlessMember(lines: readonly string[], line: number, end: number): boolean {
  const { own, entry } = surroundings(lines, line);
  const [outer, text, step] = [own.slice(0, -1), own.at(-1) ?? '', entry.join('\n')];
  if (isCalledSecret(text.slice(end)) || !own[0]?.startsWith('workflow:') || !isBlockMember(outer)) return false;
  const scope = [...outer, text.slice(0, end), ...(step.match(TOOL) ?? [])].join('\n');
  return !(LOOP.test(scope) || NAMELESS_VALUE.test(scope) || ANCHOR_OR_ALIAS.test(step) || hasSign(scope));
}

/** Whether the `rest` of a line after a member calls it a secret: in a comment, or as in `, name: DB_PASSWORD }`. */
function isCalledSecret(rest: string): boolean {
  const [siblings = ''] = rest.split(/[[\]{}]/, 1);
  const names = siblings.split(',').filter((member) => !hasSign(member.split(':', 1).join()));
  return hasSign([...names, /\s#.*/.exec(rest)?.[0] ?? ''].join('\n'));
}

/** Whether each line starts with a key, and leaves no bracket, quote or text block open. */
function isBlockMember(lines: readonly string[]): boolean {
  return lines.every((line) => {
    const count = (pattern: RegExp) => line.match(pattern)?.length ?? 0;
    const goesOn = count(/[[{]/g) !== count(/[\]}]/g) || count(/["']/g) % 2 === 1 || /:\s+[|>]/.test(line);
    return STARTS_WITH_KEY.test(line) && !goesOn;
  });
}

/** Null for a blank line or a comment. A list's element is half a level deeper, as it may be indented like its key. */
function depthOf(line: string): number | null {
  const indent = line.search(/\S/);
  if (indent === -1 || line[indent] === '#') return null;
  return /^\s*-(\s|$)/.test(line) ? indent + 0.5 : indent;
}

/** `own` is the line after those that it is nested under. `entry` is all of its step, or else of its root key. */
export function surroundings(lines: readonly string[], line: number) {
  const path = [line - 1];
  let depth = depthOf(lines[line - 1] ?? '') ?? Infinity;
  for (let above = line - 2; above >= 0 && depth > 0; above -= 1) {
    const other = depthOf(lines[above] ?? '') ?? Infinity;
    if (other < depth) path.unshift(above);
    depth = Math.min(depth, other);
  }
  const [root = 0, step = root] = path;
  const start = lines[root]?.startsWith('workflow') ? step : root;
  const startDepth = depthOf(lines[start] ?? '') ?? 0;
  const end = lines.findIndex((one, index) => index > start && (depthOf(one) ?? Infinity) <= startDepth);
  return { own: path.map((index) => lines[index] ?? ''), entry: lines.slice(start, end === -1 ? undefined : end) };
}
