import type { Code } from '../../core/diagnostics.ts';
import { nearest } from '../../core/nearest.ts';
import type { InputProblem } from '../../core/resource.ts';
import { isMap, isUnknown, jsonEquals, type Value, type ValueObject } from '../../core/value.ts';

export type InputPath = readonly string[];

/** A problem with an input. A format problem is only a warning where the calls go to another endpoint than the cloud. */
export interface LinkProblem extends InputProblem {
  readonly path: InputPath;
  readonly isFormat: boolean;
  readonly isDoubt?: boolean;
}

export interface Reading {
  readonly value: Value;
  readonly problems: readonly LinkProblem[];
}

/** One input of an action. */
export interface InputField {
  readonly key: string;
  readonly aliases: readonly string[];
  readonly required: boolean;
  /** It steers the change, and is not a field of the resource. */
  readonly isOption?: boolean;
  /** An empty text is a value. Otherwise it counts as left out. */
  readonly mayBeEmpty?: boolean;
  readonly read: (value: Value, path: InputPath) => Reading;
}

export interface InputReading {
  /** By canonical key, without the missing and the invalid ones. */
  readonly values: ValueObject;
  readonly problems: readonly LinkProblem[];
}

export function problem(path: InputPath, detail: string, code: Code = 'INVALID_VALUE', hint?: string): LinkProblem {
  return { path, code, detail, isFormat: false, ...(hint === undefined ? {} : { hint }) };
}

/** Reads a map by its fields. `noun` is what messages call its keys. */
export function readInput(fields: readonly InputField[], input: ValueObject, noun = 'input'): InputReading {
  const problems = unknownKeys(fields, input, noun);
  const values: Record<string, Value> = {};
  for (const field of fields) {
    const reading = readField(field, input);
    if (reading === null) {
      if (field.required) problems.push(missing(field, noun));
      continue;
    }
    problems.push(...reading.problems);
    if (reading.problems.every(({ isFormat }) => isFormat)) values[field.key] = reading.value;
  }
  return { values, problems };
}

/** Reads a map that is nested in an input. */
export function readMembers(
  fields: readonly InputField[],
  value: ValueObject,
  path: InputPath,
): Reading & { readonly value: ValueObject } {
  const { values, problems } = readInput(fields, value);
  return { value: values, problems: problems.map((found) => ({ ...found, path: [...path, ...found.path] })) };
}

/** Every spelling that the fields accept. */
export function inputKeysOf(fields: readonly InputField[]): readonly string[] {
  return fields.flatMap(({ key, aliases }) => [key, ...aliases]);
}

function readField(field: InputField, input: ValueObject): Reading | null {
  const isGiven = (key: string) => input[key] != null && (input[key] !== '' || field.mayBeEmpty === true);
  const [first, ...others] = [field.key, ...field.aliases].filter(isGiven);
  if (first === undefined) return null;
  const read = (key: string) => field.read(input[key] ?? null, [key]);
  const reading = read(first);
  const other = others.find((key) => !jsonEquals(comparable(read(key).value), comparable(reading.value)));
  if (other === undefined) return reading;
  const detail = `"${first}" and "${other}" are two spellings of one input and differ.`;
  return { value: null, problems: [problem([other], detail, 'INPUT_CONFLICT', 'Keep one of them.')] };
}

function comparable(value: Value): Value {
  return isUnknown(value) ? JSON.stringify(value.parts ?? value.template) : value;
}

function missing({ key, aliases }: InputField, noun: string): LinkProblem {
  const hint = aliases.length === 0 ? undefined : `It may also be written ${aliases.join(', ')}.`;
  return problem([], `The ${noun} "${key}" is missing.`, 'MISSING_KEY', hint);
}

function unknownKeys(fields: readonly InputField[], input: ValueObject, noun: string): LinkProblem[] {
  return Object.keys(input)
    .filter((key) => !fields.some((field) => field.key === key || field.aliases.includes(key)))
    .map((key) => {
      const known = inputKeysOf(fields);
      const close = nearest(key, known);
      const hint = close === null ? `Known ${noun}s: ${known.join(', ') || 'none'}.` : `Did you mean "${close}"?`;
      return problem([key], `The action has no ${noun} "${key}".`, 'UNKNOWN_KEY', hint);
    });
}

/** Says what is wrong with a text, or null. */
export type Rule = (value: string) => string | null;

export interface FormatProblem {
  readonly detail: string;
  readonly hint?: string;
  /** The cloud may accept the value after all, so this is never more than a warning. */
  readonly isDoubt?: boolean;
  /** No server accepts the value, so this is an error even with an endpoint. */
  readonly certain?: boolean;
}

/** A rule of the real cloud, which another endpoint need not have. */
export type FormatRule = (value: string) => FormatProblem | null;

export interface FieldOptions {
  readonly aliases?: readonly string[];
  readonly required?: boolean;
  /** The value must be known before anything runs. Other values may be results of steps, and are checked later. */
  readonly isStatic?: boolean;
}

export interface TextOptions extends FieldOptions {
  /** Runs before the checks. */
  readonly normalize?: (text: string) => string;
  readonly rule?: Rule;
  readonly format?: FormatRule;
}

interface Bounds extends FieldOptions {
  readonly min: number;
  readonly max: number;
}

function field(key: string, options: FieldOptions, readKnown: InputField['read']): InputField {
  const { aliases = [], required = false, isStatic = false } = options;
  const read: InputField['read'] = (value, path) => {
    if (!isUnknown(value)) return readKnown(value, path);
    return isStatic ? { value: null, problems: [notStatic(key, path)] } : accepted(value);
  };
  return { key, aliases, required, read };
}

/** Numbers and booleans become their text. */
export function textField(key: string, options: TextOptions = {}): InputField {
  return field(key, options, (value, path) => {
    const given = scalar(value);
    if (given === null) return rejected(path, `"${key}" must be text.`);
    const text = options.normalize?.(given) ?? given;
    const wrong = options.rule?.(text) ?? null;
    if (wrong !== null) return rejected(path, wrong);
    const format = options.format?.(text) ?? null;
    return { value: text, problems: format === null ? [] : [formatProblem(path, format)] };
  });
}

export function choiceField(key: string, choices: readonly string[], options: TextOptions = {}): InputField {
  const rule: Rule = (value) => (choices.includes(value) ? null : `"${key}" must be one of ${choices.join(', ')}.`);
  return textField(key, { ...options, rule });
}

export function numberField(key: string, options: Bounds & { readonly step?: number }): InputField {
  const { min, max, step = 1 } = options;
  return field(key, options, (value, path) => {
    const number = typeof value === 'string' && /^\d{1,10}(\.\d{1,4})?$/.test(value) ? Number(value) : value;
    if (typeof number === 'number' && number >= min && number <= max && isWhole(number / step)) return accepted(number);
    const kind = step === 1 ? 'a whole number' : `a multiple of ${step}`;
    return rejected(path, `"${key}" must be ${kind} from ${min} to ${max}.`);
  });
}

/** Allows for the rounding of floating point. */
function isWhole(number: number): boolean {
  return Math.abs(number - Math.round(number)) < 1e-9 * Math.max(1, number);
}

export function booleanField(key: string, isStatic = true): InputField {
  return field(key, { isStatic }, (value, path) => {
    const text = scalar(value);
    if (text === 'true' || text === 'false') return accepted(text === 'true');
    return rejected(path, `"${key}" must be true or false.`);
  });
}

export function mapField(
  key: string,
  read: (value: ValueObject, path: InputPath) => Reading,
  isStatic = true,
): InputField {
  return field(key, { isStatic }, (value, path) =>
    isMap(value) ? read(value, path) : rejected(path, `"${key}" must be a map.`),
  );
}

/** A list of `item`, under its key. `finish` checks or orders the items once each of them is valid. */
export function listField(
  item: InputField,
  options: Bounds,
  finish: (items: readonly Value[], path: InputPath) => Reading = accepted,
): InputField {
  const { min, max } = options;
  return field(item.key, options, (value, path) => {
    if (!Array.isArray(value) || value.length < min || value.length > max)
      return rejected(path, `"${item.key}" must be a list of ${min} to ${max} entries.`);
    const readings = value.map((each: Value, index) => item.read(each, [...path, String(index)]));
    const problems = readings.flatMap((reading) => reading.problems);
    const items = readings.map((reading) => reading.value);
    return problems.length > 0 ? { value: items, problems } : finish(items, path);
  });
}

/** The text of a string, number or boolean; else null. */
export function scalar(value: Value): string | null {
  return typeof value === 'object' ? null : String(value);
}

export function accepted(value: Value): Reading {
  return { value, problems: [] };
}

export function rejected(...what: Parameters<typeof problem>): Reading {
  return { value: null, problems: [problem(...what)] };
}

export function formatProblem(path: InputPath, found: FormatProblem): LinkProblem {
  return { path, isFormat: found.certain !== true, code: 'INVALID_VALUE', ...found };
}

export function notStatic(key: string, path: InputPath): LinkProblem {
  const detail = `"${key}" must be known before anything runs, so it can't depend on the result of a step.`;
  return problem(path, detail, 'STATIC_REQUIRED', 'Take it from a literal, workload or env.');
}
