// Says which path was meant by a reference to something that a step's result never has.

import { advice, type Hint, harmless } from '../../core/command-hints.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import { type Misfit, misfit, type ResultShape } from '../../core/steps/result-shape.ts';
import type { Step } from '../../core/steps/step.ts';
import { nearest } from '../../core/text/did-you-mean.ts';
import { indexedPath, isPosition, type Keys } from '../../core/value-paths.ts';

export interface Referred {
  readonly step: Step;
  readonly action: ActionSpec | null;
  readonly shape: ResultShape;
}

/** What other tools have in the place of `resource`. */
const WRAPPERS = ['outputs', 'output', 'result', 'data', 'attributes'];
const PAYLOAD = /^(?:data|payload|value|result|password|secret_?data|text_value|plaintext)$/i;
const MOST_GUESSES = 2;
const DEEPEST_SEARCH = 3;

const membersOf = (shape: ResultShape | undefined) => (typeof shape === 'object' && 'keys' in shape ? shape.keys : {});
const plain = (key: string) => key.replaceAll('_', '').toLowerCase();
const wordsOf = (key: string) =>
  key.split(/_|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase().replace(/e?s+(?:es)?$/, ''));

/** The hint for a reference to a `path` that the step's result never has: the path that was probably meant. */
export function resultHint({ step, action, shape }: Referred, path: Keys, wrong: Misfit): Hint {
  const [first = '', ...rest] = path;
  if (action?.secrets?.hasPayload && path.some((key) => PAYLOAD.test(key))) return `write ${expressionOf(step)}.value`;
  const { resource = 'any', ...beside } = membersOf(shape);
  if (Object.hasOwn(beside, first)) return misfitHint(wrong, path);
  // Terraform has a resource's attributes directly below its address.
  const isWrapped = nearest(first, ['resource']) !== null || (WRAPPERS.includes(first) && rest.length > 0);
  const fields = isWrapped ? rest : path;
  const byName = action?.hasFullName ? nameFor(fields, action, resource) : null;
  if (byName !== null) return `write \`${byName}\` in place of ${indexedPath(path)}`;
  const deep = { keys: { ...membersOf(resource), ...action?.fieldMarks?.fieldShapes?.() } };
  const meant = misfit(resource, fields) === null ? fields : mended(deep, fields);
  const guesses = (meant ? [meant] : pathsTo(deep, fields)).map((one) => `"${difference(path, ['resource', ...one])}"`);
  if (guesses.length > 0) return `did you mean ${guesses.join(' or ')}?`;
  const inResource = first === 'resource' ? null : misfit(shape, ['resource', ...fields]);
  return inResource === null
    ? misfitHint(wrong, path)
    : advice`its fields are under "resource"; ${misfitHint(inResource, path)}`;
}

/** The one key that differs, else the whole path. */
function difference(written: Keys, meant: Keys): string {
  const changed = meant.filter((key, index) => key !== written[index]);
  return indexedPath(changed.length === 1 && written.length === meant.length ? changed : meant);
}

function expressionOf({ segments, name }: Step): string {
  const own = segments?.at(-1) ?? { name, keys: [] };
  return `steps${/^[A-Za-z_]\w*$/.test(own.name) ? `.${own.name}` : `['${own.name}']`}${own.keys.map(() => '[<key>]').join('')}`;
}

/**
 * The expression to use for a Terraform attribute that means the resource's name: its `id` is the API's `name`, and its
 * `secret_id` the last part of that. Null for any other key, such as `uid`.
 */
function nameFor([key = '', ...rest]: Keys, action: ActionSpec, resource: ResultShape): string | null {
  const known = Object.keys(membersOf(resource)).map(plain);
  if (rest.length > 0 || !known.includes('name') || known.includes(plain(key))) return null;
  if (key === 'id') return 'resource.name';
  const noun = plain(action.name.split('.').at(-2) ?? '')
    .replace(/ies$/, 'y')
    .replace(/s$/, '');
  if (![`${noun}id`, `${noun}name`, 'shortname'].includes(plain(key))) return null;
  return action.hasFullName?.() ? 'resource.name | basename' : 'resource.name';
}

/** The path with each key in its nearest spelling, and with a position exactly where the shape has a list. */
function mended(shape: ResultShape, path: Keys): Keys | null {
  const [key, ...rest] = path;
  if (key === undefined || shape === 'any') return path;
  if (shape === 'value') return null;
  const after = (first: string, below: Keys | null) => below && [first, ...below];
  if ('items' in shape)
    return isPosition(key) ? after(key, mended(shape.items, rest)) : after('0', mended(shape.items, path));
  if (key === '0') return mended(shape, rest);
  const known = Object.keys(shape.keys);
  // `ip` is no typo of `id`.
  const near = known.find((one) => plain(one) === plain(key)) ?? (key.length > 2 ? nearest(key, known) : null);
  if (near === null) return null;
  const inner = shape.keys[near] ?? 'any';
  const wantsOne = rest.length === 0 && [`${plain(key)}s`, `${plain(key)}es`].includes(plain(near));
  if (!wantsOne || inner === 'value') return after(near, mended(inner, rest));
  // One `ipAddress` is not the list `ipAddresses`, and the tables may not say what that list holds.
  if (inner === 'any' || !('items' in inner)) return null;
  return after(near, inner.items === 'value' ? ['0'] : mended(inner, [key]));
}

/**
 * The paths at which the shape has the last key of `path`, if they are few. Only a key of several words, such as
 * `natIP`, is searched for: one word could be anything.
 */
function pathsTo(shape: ResultShape, path: Keys): readonly Keys[] {
  const wanted = path.at(-1) ?? '';
  const search = (within: ResultShape, depth: number): readonly Keys[] => {
    if (typeof within !== 'object' || depth === 0) return [];
    if ('items' in within) return search(within.items, depth).map((below) => ['0', ...below]);
    return Object.entries(within.keys).flatMap(([key, inner]) =>
      plain(key) === plain(wanted) ? [[key]] : search(inner, depth - 1).map((below) => [key, ...below]),
    );
  };
  const found = wordsOf(wanted).length > 1 ? search(shape, DEEPEST_SEARCH) : [];
  return found.length > MOST_GUESSES ? [] : found;
}

export function misfitHint({ before, key, within }: Misfit, path: Keys): Hint {
  if (within === 'value') return `${before.join('.')} is one plain value: refer to it as a whole`;
  if ('items' in within) return `${before.join('.')} is a list: choose an item, such as [0]`;
  const known = Object.keys(within.keys);
  // Terraform's service accounts have a `member` attribute, so its users are likely to try that key.
  if (key === 'member' && known.includes('email'))
    return 'write the type before the address: serviceAccount:{{ steps.<step>.resource.email }}';
  // Terraform's Redis instances have an `auth_string` attribute, so its users are likely to try that key.
  if (/^auth_?string$/i.test(key) && known.includes('authEnabled'))
    return advice`no step reads this secret; let the client run: ${harmless('gcloud redis instances get-auth-string <instance> --region <region>')}`;
  const words = wordsOf(path.at(-1) ?? '').flatMap((word) => (word === 'ip' ? [word, ...wordsOf('address')] : word));
  const likeness = (one: string) => wordsOf(one).filter((word) => words.includes(word)).length;
  const shown = (one: string) =>
    misfit(within, [one, '0']) === null && within.keys[one] !== 'any' ? `${one}[0]` : one;
  return `it has ${known
    .toSorted((a, b) => likeness(b) - likeness(a))
    .map(shown)
    .join(', ')}`;
}
