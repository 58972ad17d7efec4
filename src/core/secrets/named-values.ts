// A named value is a variable, a header or a metadata item. People keep secrets in them under any name, so a live one
// is shown only as far as the playbook has declared it. So is an argument or a command, and a payload: a request's
// body, a message or a script.

import { eachLeaf, type Keys, mapLeaves, memberAt, placeText } from '../paths.ts';
import type { Json } from '../values/value.ts';
import { REDACTED } from './redaction.ts';
import type { Rendered } from './secret.ts';

/** The fields that hold named values, as a map or as a list of pairs. */
const HOLDER = /(^env|Env|[eE]nvVars|[vV]ariables|[hH]eaders?|HeadersToAdds?|[mM]etadata|^substitutions)$/;
/** Their elements are texts: `NAME=value`, `Name: value`. */
const TEXT_HOLDER = /^(env|custom(Request|Response)Headers)$/;
const PAIR_VALUE = /^(values?|stringValue|headerValue)$/;
const PAIR_NAMES = ['name', 'key', 'variable', 'header', 'headerName'];
/** The members of an object called `metadata` that describe its resource. */
const ENVELOPE =
  /^(name|namespace|kind|fingerprint|uid|selfLink|resourceVersion|generation|creationTimestamp|@type|(cre|upd)ateTime)$/;
/** The members of such an object that are no free values. */
const ENVELOPE_PARTS = /^(items|labels|annotations|ownerReferences|finalizers)$/;
const ARGUMENTS = /(^args|Args|^arguments|Arguments|^commands?|(container|harness|run)Command|^entrypoint)$/;
/** They describe an element of a list, such as a parameter of a SQL routine. */
const SIGNATURE = /^(name|key|typeKind|argumentKind|mode)$/;
const OPTION = /^--[a-z][a-z\d-]{0,30}(?==|$)/;
const PAYLOAD = /(?<![lL]abels)\.(body|script|startupScript|pubsubTarget\.(data|attributes\..+))$/;
/** The metadata items that a machine runs: `startup-script`, `windows-startup-script-ps1`, `user-data`. */
const SCRIPT_NAME = /-script(-(ps1|cmd|bat))?$|^user-data$/;
/** `debug`, `FALSE`, `8080`. */
const PLAIN_WORD = /^([a-z][a-z_-]{0,15}|[A-Z][A-Z_-]{0,15}|[\d.]{1,5})$/;

export interface NamedValue {
  readonly keys: Keys;
  readonly name: string;
  /** The name with its holder's path. It is the same on the live and the declared side. */
  readonly id: string;
  readonly text: string;
}

export function namedValuesIn(root: Json): readonly NamedValue[] {
  const found: NamedValue[] = [];
  eachLeaf(root, (leaf, keys) => {
    const named = typeof leaf === 'string' || typeof leaf === 'number' ? namedValueAt(root, keys) : null;
    if (named !== null) found.push(named);
  });
  return found;
}

/** Null if the leaf at `keys` is no named value. */
export function namedValueAt(root: Rendered, keys: Keys): NamedValue | null {
  const fields = keys.filter((key) => !/^\d+$/.test(key));
  const [key = '', holder = '', outer = ''] = fields.toReversed();
  const named = (name: string, path: Keys): NamedValue => {
    return { keys, name, id: [...path, name].join('.'), text: String(memberAt(root, keys)) };
  };
  if (TEXT_HOLDER.test(key) && keys.at(-1) !== key)
    return named(String(memberAt(root, keys)).replace(/[=:].*/s, ''), fields);
  const isInHolder = holdsNamedValues([outer, holder]);
  // A project's metadata item is a resource of its own.
  if (PAIR_VALUE.test(key) && (isInHolder || keys.length === 1)) {
    const pair = memberAt(root, keys.slice(0, keys.lastIndexOf(key)));
    const name = (isInHolder ? PAIR_NAMES : ['key']).map((one) => memberAt(pair, [one])).find(Boolean);
    if (typeof name === 'string') return named(name, fields.slice(0, -1));
  }
  const isEntry = isInHolder && keys.at(-2) === holder && holder !== 'header';
  return isEntry && !(holder === 'metadata' && ENVELOPE.test(key)) ? named(key, fields.slice(0, -1)) : null;
}

/** Whether the keys lead to arguments or a command, or into them. */
export function isInArguments(keys: Keys): boolean {
  return keys.some((key, at) => ARGUMENTS.test(key) && !/[lL]abels$/.test(keys[at - 1] ?? ''));
}

/** `--port` of `--port=80`; '' for any other argument. */
export function optionOf(argument: string): string {
  return OPTION.exec(argument)?.[0] ?? '';
}

/** A variable or a metadata item may be an object or a list. */
function isInsideNamedValue(keys: Keys): boolean {
  return keys.some((key, at) => {
    const [name = '', ...inner] = keys.slice(at + 1);
    if (/^\d+$/.test(name)) return key === 'variables' && inner.length === 0;
    return inner.length > 0 && HOLDER.test(key) && key !== 'header' && !ENVELOPE_PARTS.test(name);
  });
}

/** The arguments, the commands, and the texts inside named values. Each is named by its option, else by its place. */
export function innerValuesIn(root: Json): readonly NamedValue[] {
  const found: NamedValue[] = [];
  eachLeaf(root, (text, keys) => {
    if (typeof text !== 'string' || !(isInArguments(keys) || isInsideNamedValue(keys))) return;
    const isSignature = SIGNATURE.test(keys.at(-1) ?? '') && keys.slice(-3).some((key) => /^\d+$/.test(key));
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

/** Without the positions in lists. */
function pathOf(keys: Keys): string {
  return keys.map((key) => (/^\d+$/.test(key) ? '' : `.${key}`)).join('');
}

/** The places of the live payloads in fields that none of `declared` has. */
export function undeclaredPayloads(live: Json, ...declared: readonly Json[]): readonly Pick<NamedValue, 'keys'>[] {
  const found: { keys: Keys }[] = [];
  eachLeaf(live, (leaf, keys) => {
    if (typeof leaf === 'string' && leaf !== '' && PAYLOAD.test(pathOf(keys))) found.push({ keys });
  });
  if (found.length === 0) return found;
  const known = new Set(declared.flatMap((fields) => undeclaredPayloads(fields).map(({ keys }) => pathOf(keys))));
  return found.filter(({ keys }) => !known.has(pathOf(keys)));
}

/** A payload, or a named value that is a script or a file. No name tells whether it has a secret inside. */
export function isOpaque(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (typeof leaf !== 'string' || leaf === '') return false;
  const named = namedValueAt(root, keys);
  return named === null ? PAYLOAD.test(pathOf(keys)) : SCRIPT_NAME.test(named.name) || leaf.trim().includes('\n');
}

/** Whether the leaf is a named value or an argument, and more than a plain word. */
export function isFreeValue(leaf: string, root: Rendered, keys: Keys): boolean {
  const isInner = isInArguments(keys) || isInsideNamedValue(keys);
  const value = isInner ? withoutOption(leaf) : (namedValueAt(root, keys)?.text ?? '');
  return value !== '' && !PLAIN_WORD.test(value);
}

function withoutOption(argument: string): string {
  const option = optionOf(argument);
  return option === '' ? argument : argument.slice(option.length + 1);
}

/** Whether the field at the end of these keys holds named values. */
export function holdsNamedValues(fields: Keys): boolean {
  const [key = '', outer = ''] = fields.toReversed();
  return HOLDER.test(key) || (key === 'items' && HOLDER.test(outer));
}

/** The name of an element of such a field, if it has one. */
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

/** Whether a text is a secret, or may say where one is kept. */
export function mentionsSecret(text: string): boolean {
  return /secret|^(sm|berglas|vault):/i.test(text) || text.includes(REDACTED);
}

/**
 * The live named values and arguments that neither the step nor its last fact has. If the step declares the name with a
 * plain text, a plain word in its place is shown too, so that drift can say `info → debug`.
 */
export function undeclaredValues(live: Json, declared: Json, applied: Json): readonly NamedValue[] {
  return [NAMED, INNER].flatMap(({ findIn, identityOf, wordOf }) => {
    const found = findIn(live);
    if (found.length === 0) return found;
    const now = findIn(declared);
    const known = new Set([...now, ...findIn(applied)].map(identityOf));
    const plain = new Set(now.flatMap(({ id, text }) => (mentionsSecret(text) ? [] : id)));
    const isShown = (one: NamedValue) =>
      wordOf(one.text) === '' || known.has(identityOf(one)) || (plain.has(one.id) && PLAIN_WORD.test(wordOf(one.text)));
    return found.filter((one) => !isShown(one));
  });
}

const NAMED = {
  findIn: namedValuesIn,
  identityOf: ({ id, text }: NamedValue) => `${id}\n${text.trim()}`,
  wordOf: (text: string) => text,
};

/** A declared argument stays visible when it moves within its field. */
const INNER = {
  findIn: innerValuesIn,
  identityOf: ({ keys, text }: NamedValue) => `${pathOf(keys)}\n${text.trim()}`,
  wordOf: withoutOption,
};
