// `file_variables`, which fill `${NAME}` in a machine's files.
import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { isPublicText } from '../../../core/secrets/secret-words.ts';
import {
  isUnknown,
  joined,
  mapAt,
  mapMembers,
  sha256Hex,
  textAt,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type InputPath, mapField, problem, scalar } from '../../kit/inputs.ts';

export const PASS_SECRET_ID = "Pass a Lockbox secret's id as SECRET_ID, and let the machine read it.";

export const VARIABLES = 'file_variables';

/**
 * A desired key without an input: where the Compose file has its variables, as in `TAG@41 PORT@77`. With it, a fact is
 * enough to recognise the filled file, although the log has none of its text.
 */
export const COMPOSE_OFFSETS = 'docker_compose_offsets';

const NAME = /^[A-Za-z_]\w*$/;
/** `$$` comes first, so that `$${NAME}` is no placeholder. */
const PLACEHOLDER = /\$\$|\$\{(\w+)\}/g;
/** Stands for an unknown value while a file is checked. */
const SAMPLE = 'unknown';
const DIGEST_LENGTH = 64;
const PASSWORD_NAME = /(^|_)(pg|db|ssh|smtp|admin|root)?(pass|pw)$/i;
/** With these schemes, a lone word before the `@` is a user's name. With others it may be a token. */
const URL_USER = /(?<=\b(postgres(ql)?|mysql|mongodb|ssh):\/\/)[\w.-]+@/g;

export const variablesField = mapField(VARIABLES, (variables, path) => ({
  value: mapMembers(variables, (value) => scalar(value) ?? value),
  problems: Object.entries(variables).flatMap(([name, value]) => variableProblem(name, value, [...path, name]) ?? []),
}));

function variableProblem(name: string, value: Value, path: InputPath) {
  const invalid = (flaw: string, hint: string) =>
    problem(path, `The variable ${JSON.stringify(name)} ${flaw}`, 'INVALID_VALUE', hint);
  if (!NAME.test(name)) return invalid('has no valid name.', 'Use letters, digits and "_", and no digit first.');
  const text = isUnknown(value)
    ? (value.parts?.map((part) => (typeof part === 'string' ? part : SAMPLE)).join('') ?? SAMPLE)
    : scalar(value);
  if (text === null) return invalid('must be a string, a number or a boolean.', 'Give it one value, or "" for none.');
  if (looksSecret(name, text)) {
    const detail = `The variable "${name}" looks like a secret, and both the plan and the machine's metadata would show it.`;
    return problem(
      path,
      detail,
      'SECRET_MISPLACED',
      `${PASS_SECRET_ID} If it is no secret, rename the variable, or write the value into the file.`,
    );
  }
  if (!/["'`$\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u.test(text)) return null;
  return invalid(
    'has a line break, another control character, a quote or a "$".',
    'Write such text into the file itself.',
  );
}

function looksSecret(name: string, text: string): boolean {
  if (PASSWORD_NAME.test(name) && !isPublicText(text)) return true;
  const value = text.replace(URL_USER, '');
  return [name, name.toUpperCase()].some((key) =>
    isHeldBack(value, { [VARIABLES]: { [key]: value } }, [VARIABLES, key]),
  );
}

/** An undeclared placeholder stays. */
export function filled(text: string, variables: ValueObject): string {
  return text.replace(PLACEHOLDER, (whole, name = '') =>
    Object.hasOwn(variables, name) ? (scalar(variables[name] ?? '') ?? SAMPLE) : whole,
  );
}

function placeholdersIn(text: string, variables: ValueObject) {
  return [...text.matchAll(PLACEHOLDER)]
    .map(({ 1: name = '', index }) => ({ name, index }))
    .filter(({ name }) => Object.hasOwn(variables, name));
}

/** A file's digest with the variables that it uses, as in `<digest> TAG='1.2'`. So a changed variable changes the file. */
export function versionOf(digest: string, text: string, variables: ValueObject): Value {
  const names = [...new Set(placeholdersIn(text, variables).map(({ name }) => name))].sort();
  const pieces = names.flatMap((name) => {
    const value = variables[name] ?? '';
    return [` ${name}='`, isUnknown(value) ? value : String(value), "'"];
  });
  return joined([digest, ...pieces]);
}

/** Whether the file of this version uses a variable that is unknown among `variables`. */
export function awaitsVariable(version: string, variables: ValueObject): boolean {
  return Object.entries(variables).some(([name, value]) => isUnknown(value) && version.includes(` ${name}='`));
}

export function offsetsOf(text: string, variables: ValueObject): string {
  return placeholdersIn(text, variables)
    .map(({ name, index }) => `${name}@${index}`)
    .join(' ');
}

/** Whether a step or fact gives this Compose text. Puts the placeholders back, and compares the digest. */
export function isComposeOf(live: string, desired: ValueObject): boolean {
  let text = live;
  for (const [, name = '', offset] of textAt(desired, COMPOSE_OFFSETS).matchAll(/(\w+)@(\d+)/g)) {
    const [value, at] = [mapAt(desired, VARIABLES)[name], Number(offset)];
    if (typeof value !== 'string' || !text.startsWith(value, at)) return false;
    text = `${text.slice(0, at)}\${${name}}${text.slice(at + value.length)}`;
  }
  return sha256Hex(text) === textAt(desired, 'docker_compose_sha256').slice(0, DIGEST_LENGTH);
}
