// A named value is an environment variable, a header or a metadata item. People keep secrets in them under any name, so
// a live value is shown only if the playbook has declared it. The same holds for arguments and commands, and for
// payloads: request bodies, messages and scripts.

import {
  anchoredPath,
  eachLeafBelow,
  fieldKeys,
  isPosition,
  type Keys,
  mapLeaves,
  memberAt,
  placeText,
} from '../value-paths.ts';
import { holdsHidden, REDACTED } from '../values/redaction-marks.ts';
import { type Json, once } from '../values/value.ts';
import type { Rendered } from './secret.ts';
import { PAIR_VALUE } from './secret-words.ts';

/** The names of the fields that hold named values, either as a map or as a list of name-value pairs. */
const HOLDER = /(^env|Env|[eE]nvVars|[vV]ariables|[hH]eaders?|HeadersToAdds?|[mM]etadata|^substitutions)$/;
/** The names of the list fields whose elements are single strings such as `NAME=value` or `Name: value`. */
const TEXT_HOLDER = /^(env|custom(Request|Response)Headers)$/;
const PAIR_NAMES = ['name', 'key', 'variable', 'header', 'headerName'];
/** The keys of a Kubernetes-style `metadata` object that describe the resource itself, and so are not named values. */
const ENVELOPE =
  /^(name|namespace|kind|fingerprint|uid|selfLink|resourceVersion|generation|creationTimestamp|@type|(cre|upd)ateTime)$/;
/** The nested parts of a `metadata` object that are structure, and not the value of a metadata item. */
const ENVELOPE_PARTS = /^(items|labels|annotations|ownerReferences|finalizers)$/;
const ARGUMENTS = /(^args|Args|^arguments|Arguments|^commands?|(container|harness|run)Command|^entrypoint)$/;
/**
 * Keys that describe an element of an argument list, such as a SQL routine's parameter, and hold no argument's value.
 */
const SIGNATURE = /^(name|key|typeKind|argumentKind|mode)$/;
const OPTION = /^--[a-z][a-z\d-]{0,30}(?==|$)/;
const PAYLOAD = /(?<![lL]abels)\.(body|script|startupScript|pubsubTarget\.(data|attributes\..+))$/;
/** The names of the metadata items that a machine runs as scripts, such as `startup-script` and `user-data`. */
const SCRIPT_NAME = /-script(-(ps1|cmd|bat))?$|^user-data$/;
/** A short word or number that is taken to be no secret, such as `debug`, `FALSE` or `8080`. */
const PLAIN_WORD = /^([a-z][a-z_-]{0,15}|[A-Z][A-Z_-]{0,15}|[\d.]{1,5})$/;

// These say below which keys each sort of value can be, so that a search skips all other leaves.
const mayHoldNamed = once((key) => isHolder(key) || PAIR_VALUE.test(key));
const mayHoldInner = once((key) => HOLDER.test(key) || ARGUMENTS.test(key));
const mayHoldPayload = once((key) => /(body|[sS]cript)$|pubsubTarget/.test(key));

export interface NamedValue {
  readonly keys: Keys;
  readonly name: string;
  /**
   * The name after the path of its field, such as `template.containers.env.DB_HOST`. It has no list positions, so it
   * matches a live value with its declared value.
   */
  readonly id: string;
  readonly text: string;
}

export function namedValuesIn(root: Json): readonly NamedValue[] {
  const found: NamedValue[] = [];
  eachLeafBelow(root, mayHoldNamed, (leaf, keys) => {
    const named = typeof leaf === 'string' || typeof leaf === 'number' ? namedValueAt(root, keys) : null;
    if (named !== null) found.push(named);
  });
  return found;
}

function isHolder(key: string): boolean {
  return HOLDER.test(key) || TEXT_HOLDER.test(key);
}

/**
 * The variable, header or metadata item whose value is at `keys` in `root`. Null if the value there is none of these.
 */
export function namedValueAt(root: Rendered, keys: Keys): NamedValue | null {
  if (keys.length > 1 && !keys.some(isHolder)) return null;
  const fields = fieldKeys(keys);
  const [key = '', holder = '', outer = ''] = fields.toReversed();
  const named = (name: string, path: Keys): NamedValue => {
    return { keys, name, id: [...path, name].join('.'), text: String(memberAt(root, keys)) };
  };
  if (TEXT_HOLDER.test(key) && keys.at(-1) !== key)
    return named(String(memberAt(root, keys)).replace(/[=:].*/s, ''), fields);
  const isInHolder = holdsNamedValues([outer, holder]);
  // A top-level `value` counts too, because a project's metadata item is a resource of its own with `key` and `value`.
  if (PAIR_VALUE.test(key) && (isInHolder || keys.length === 1)) {
    const pair = memberAt(root, keys.slice(0, keys.lastIndexOf(key)));
    const name = (isInHolder ? PAIR_NAMES : ['key']).map((one) => memberAt(pair, [one])).find(Boolean);
    if (typeof name === 'string') return named(name, fields.slice(0, -1));
  }
  const isEntry = isInHolder && keys.at(-2) === holder && holder !== 'header';
  return isEntry && !(holder === 'metadata' && ENVELOPE.test(key)) ? named(key, fields.slice(0, -1)) : null;
}

/** The lists that compare a request's headers or parameters with values, and those that pass parameters on. */
const PARAMETERS = /(header|Parameter)Matches$|^(parameters|params)$/;
/** The members with which a variable refers to a stored secret. */
const SECRET_REFERENCE = /^(secret|secretVersion|version|projectId|id|\w+_id|environment_variable)$/;

/**
 * Whether `fields`, a path without list positions, leads to any part of a named value other than its name or its
 * source. Unlike `namedValueAt` it needs no resource, and so can't tell a map's entry `name` from a pair's.
 */
export function isInNamedValue(fields: Keys): boolean {
  const [key = '', ...outer] = fields.toReversed();
  if (TEXT_HOLDER.test(key) || /[vV]ariables$/.test(key)) return true;
  if (outer.length === 0) return PAIR_VALUE.test(key);
  const isInHolder = outer.some((one) => HOLDER.test(one) || PARAMETERS.test(one));
  return isInHolder && !PAIR_NAMES.includes(key) && !ENVELOPE.test(key) && !SECRET_REFERENCE.test(key);
}

const URL_FIELD = /(ur[il]s?|endpoint|\.httpCheck\.path)$/i;

/** Whether people put secrets at these keys: in a variable, a header, an argument, a script, a body or a URL. */
export function mayCarrySecret(root: Rendered, keys: Keys): boolean {
  const fields = fieldKeys(keys);
  if (namedValueAt(root, keys) !== null || isInNamedValue(fields) || isInArguments(keys)) return true;
  return [PAYLOAD, URL_FIELD].some((field) => field.test(anchoredPath(keys)));
}

export function isPlainWord(text: string): boolean {
  return PLAIN_WORD.test(text);
}

/** Whether the keys lead to a field of arguments or commands, or to a value inside such a field. */
export function isInArguments(keys: Keys): boolean {
  return keys.some((key, at) => ARGUMENTS.test(key) && !/[lL]abels$/.test(keys[at - 1] ?? ''));
}

/** The option that an argument starts with: `--port=80` gives `--port`. Empty if the argument is not a long option. */
export function optionOf(argument: string): string {
  return OPTION.exec(argument)?.[0] ?? '';
}

/** Whether the keys lead into a variable or metadata item whose value is itself an object or a list. */
function isInsideNamedValue(keys: Keys): boolean {
  return keys.some((key, at) => {
    const [name = '', ...inner] = keys.slice(at + 1);
    if (isPosition(name)) return key === 'variables' && inner.length === 0;
    return inner.length > 0 && HOLDER.test(key) && key !== 'header' && !ENVELOPE_PARTS.test(name);
  });
}

/**
 * Finds in `root` the arguments, the commands, and the strings inside any variable or metadata item whose value is an
 * object or a list. A plain variable such as `env.HOST` is left out. The `id` of a long option is its list's path with
 * the option, so that `--port=80` and `--port=81` match; any other string's `id` is its own path.
 */
export function innerValuesIn(root: Json): readonly NamedValue[] {
  const found: NamedValue[] = [];
  eachLeafBelow(root, mayHoldInner, (text, keys) => {
    if (typeof text !== 'string' || !(isInArguments(keys) || isInsideNamedValue(keys))) return;
    const isSignature = SIGNATURE.test(keys.at(-1) ?? '') && keys.slice(-3).some(isPosition);
    if (isSignature || namedValueAt(root, keys) !== null) return;
    const name = optionOf(text);
    found.push({
      keys,
      name,
      id: name === '' ? placeText(root, keys) : placeText(root, keys.slice(0, -1)) + name,
      text,
    });
  });
  return found;
}

/**
 * The paths (`keys`) of the request bodies, messages and scripts in `live` whose field none of the `declared` objects
 * sets. A field that is declared with another text is not returned.
 */
export function undeclaredPayloads(live: Json, ...declared: readonly Json[]): readonly Pick<NamedValue, 'keys'>[] {
  const found: { keys: Keys }[] = [];
  eachLeafBelow(live, mayHoldPayload, (leaf, keys) => {
    if (typeof leaf === 'string' && leaf !== '' && PAYLOAD.test(anchoredPath(keys))) found.push({ keys });
  });
  if (found.length === 0) return found;
  const known = new Set(declared.flatMap((fields) => undeclaredPayloads(fields).map(({ keys }) => anchoredPath(keys))));
  return found.filter(({ keys }) => !known.has(anchoredPath(keys)));
}

/**
 * Whether `leaf`, the value at `keys` in `root`, is a string whose name can't tell whether there is a secret inside.
 * That is a request body, a message or a script, such as `startup-script`, or any variable, header or metadata item of
 * several lines.
 */
export function isOpaque(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (typeof leaf !== 'string' || leaf === '') return false;
  const named = namedValueAt(root, keys);
  return named === null ? PAYLOAD.test(anchoredPath(keys)) : SCRIPT_NAME.test(named.name) || leaf.trim().includes('\n');
}

/**
 * Whether `leaf`, the string at `keys` in `root`, is the value of a variable, header, metadata item or argument, and is
 * more than a short plain word or number such as `debug` or `8080`. Such a string may be a secret, whatever its name.
 * Of an argument such as `--port=80`, only the part after `=` is judged.
 */
export function isFreeValue(leaf: string, root: Rendered, keys: Keys): boolean {
  const isInner = isInArguments(keys) || isInsideNamedValue(keys);
  const value = isInner ? withoutOption(leaf) : (namedValueAt(root, keys)?.text ?? '');
  return value !== '' && !PLAIN_WORD.test(value);
}

export function withoutOption(argument: string): string {
  const option = optionOf(argument);
  return option === '' ? argument : argument.slice(option.length + 1);
}

/**
 * Whether the path `fields` ends in a field that holds variables, headers or metadata items, as `['template', 'env']`
 * and `['metadata', 'items']` do.
 */
export function holdsNamedValues(fields: Keys): boolean {
  const [key = '', outer = ''] = fields.toReversed();
  return HOLDER.test(key) || (key === 'items' && HOLDER.test(outer));
}

/**
 * The name in one element of a list of variables, headers or metadata items: `NAME=value` gives `NAME`. Null if none.
 */
export function pairName(element: Json): string | null {
  const [name] =
    typeof element === 'string'
      ? (/^[\w.-]+(?=[=:]|$)/.exec(element) ?? [])
      : PAIR_NAMES.flatMap((key) => memberAt(element, [key]) || []);
  return typeof name === 'string' ? name : null;
}

/** `value` with `***redacted***` at each of these places. */
export function hideAt(value: Json, places: readonly Pick<NamedValue, 'keys'>[]): Json {
  if (places.length === 0) return value;
  const paths = new Set(places.map(({ keys }) => keys.join('\n')));
  return mapLeaves(value, (leaf, keys) => (paths.has(keys.join('\n')) ? REDACTED : leaf)) as Json;
}

/** A resource that no step declares, without the values of its variables, headers, arguments and payloads. */
export function withoutFreeValues(resource: Json): Json {
  return hideAt(resource, [...namedValuesIn(resource), ...innerValuesIn(resource), ...undeclaredPayloads(resource)]);
}

/**
 * Whether a string is a redacted secret, or may point to a secret, as `sm://db` or any string with "secret" in it does.
 */
export function mentionsSecret(text: string): boolean {
  return /secret|^(sm|berglas|vault):/i.test(text) || holdsHidden(text);
}

/**
 * The variables, headers, metadata items and arguments in `live` that must be hidden, because neither the step
 * (`declared`) nor its last fact (`applied`) has their values. Empty values and bare options such as `--verbose` are
 * not hidden. Nor is a live plain word whose name the step declares with a public text, so that drift can say
 * `info → debug`. `mayShow` accepts further values there, and under a new name if no declared value is secret.
 */
export function undeclaredValues(
  live: Json,
  declared: Json,
  applied: Json,
  mayShow: (text: string) => boolean = () => false,
): readonly NamedValue[] {
  const undeclaredOf = ({ findIn, identityOf, wordOf }: typeof NAMED) => {
    const found = findIn(live);
    if (found.length === 0) return found;
    const now = findIn(declared);
    const known = new Set([...now, ...findIn(applied)].map(identityOf));
    const plain = new Set(now.flatMap(({ id, text }) => (mentionsSecret(text) ? [] : id)));
    const isShown = (one: NamedValue) => {
      const word = wordOf(one.text);
      if (word === '' || known.has(identityOf(one))) return true;
      if (plain.has(one.id)) return PLAIN_WORD.test(word) || mayShow(word);
      return mayShow(word) && now.every(({ id }) => plain.has(id));
    };
    return found.filter((one) => !isShown(one));
  };
  return [...undeclaredOf(NAMED), ...undeclaredOf(INNER)];
}

const NAMED = {
  findIn: namedValuesIn,
  identityOf: ({ id, text }: NamedValue) => `${id}\n${text.trim()}`,
  wordOf: (text: string) => text,
};

/**
 * How arguments are matched: by field and text, not by position. So a declared argument stays visible when it moves.
 */
const INNER = {
  findIn: innerValuesIn,
  identityOf: ({ keys, text }: NamedValue) => `${anchoredPath(keys)}\n${text.trim()}`,
  wordOf: withoutOption,
};
