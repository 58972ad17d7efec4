// Commands with unknown values. An unknown boolean or map decides which flags a command has. A plan shows only the
// flags that hold whatever its value turns out to be.
import type { PlannedRequest } from '../../../core/steps/action-spec.ts';
import {
  display,
  isKnown,
  isMap,
  isUnknown,
  jsonEquals,
  knownAfterApply,
  listOf,
  mapMembers,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import type { InputField } from '../../kit/inputs.ts';
import type { Field, Words } from '../kind-types.ts';

const MARKER = '<flags of ';

export function lateFlags(keys: readonly string[]): string {
  return `${MARKER}${keys.join(', ')}>`;
}

/**
 * Plans the step again with the unknown booleans true, and false, and compares the commands. The forms in the digest
 * stay as they are.
 */
export function withoutGuessedFlags(
  inputs: readonly InputField[],
  desired: ValueObject,
  plan: (desired: ValueObject) => readonly PlannedRequest[],
): readonly PlannedRequest[] {
  const requests = plan(desired);
  const late = inputs.filter(
    ({ key, read }) => !isKnown(desired[key] ?? null) && read(desired[key] ?? null, []).isPartial,
  );
  if (late.length === 0) return requests;
  const trials = [true, false].map((isOn) => {
    const values = late.map((input) => [input.key, tried(input, desired[input.key] ?? null, isOn)]);
    return plan({ ...desired, ...Object.fromEntries(values) }).map(argvOfRequest);
  });
  const keys = late.map(({ key }) => key);
  return requests.map((request) => ({
    ...request,
    call: { argv: certainWords(argvOfRequest(request), trials, keys) },
  }));
}

/** Lone surrogates, which no input that takes any text can have. */
const MASKS = 0xdc00;
const masked = (text: string) => text.replace(/[,"'[\]{}]/g, (sign) => String.fromCharCode(MASKS + sign.charCodeAt(0)));
const unmasked = (text: string) =>
  text.replace(/[\udc00-\udc7f]/gu, (mask) => String.fromCharCode(mask.charCodeAt(0) - MASKS));

/**
 * The placeholder of an unknown value may have a comma or a bracket that the value lacks. The commands are planned with
 * those signs masked, so that only a user's own text is quoted.
 */
export function withPlainPlaceholders(
  fields: readonly Field[],
  desired: ValueObject,
  plan: (desired: ValueObject) => readonly PlannedRequest[],
): readonly PlannedRequest[] {
  const late = fields.filter(({ takesAnyText, input }) => takesAnyText && !isKnown(desired[input.key] ?? null));
  if (late.length === 0) return plan(desired);
  const values = late.map(({ input: { key } }) => [key, withMasks(desired[key] ?? null)]);
  return plan({ ...desired, ...Object.fromEntries(values) }).map((request) => ({
    logical: listOf(request.logical).map(String).map(unmasked),
    call: { argv: argvOfRequest(request).map(unmasked) },
  }));
}

function withMasks(value: Value): Value {
  if (Array.isArray(value)) return value.map(withMasks);
  if (isMap(value)) return mapMembers(value, withMasks);
  if (!isUnknown(value)) return value;
  const parts = value.parts?.map((part) => (typeof part === 'string' ? part : masked(knownAfterApply(part)))) ?? [];
  return { ...value, template: null, parts: value.template === null ? parts : [masked(String(display(value)))] };
}

function argvOfRequest({ call }: PlannedRequest): Words {
  return 'argv' in call ? call.argv : [];
}

/** A trial value for an unknown input, with the defaults that the input gets once it is known. */
function tried(input: InputField, value: Value, isOn: boolean): Value {
  const sample = sampleOf(input, value, isOn);
  const reading = input.read(sample, []);
  return reading.problems.length === 0 ? reading.value : sample;
}

const isSwitch = ({ read }: InputField) => read(true, []).value === true;

function sampleOf(input: InputField, value: Value, isOn: boolean): Value {
  const { item, members } = input;
  if (item !== undefined && Array.isArray(value)) return value.map((one: Value) => sampleOf(item, one, isOn));
  if (members !== undefined && isMap(value)) {
    const given = members.filter(({ key }) => key in value);
    return Object.fromEntries(given.map((one) => [one.key, sampleOf(one, value[one.key] ?? null, isOn)]));
  }
  if (!isUnknown(value) || !input.read(value, []).isPartial) return value;
  if (isSwitch(input)) return isOn;
  if (members !== undefined) return Object.fromEntries(members.filter(isSwitch).map(({ key }) => [key, isOn]));
  return isOn ? { sample: 'sample' } : {};
}

/** The command's name, and then each flag with its argument. */
function partsOf(words: Words): readonly Words[] {
  const starts = [...words.keys()].filter(
    (at) => at === 0 || words[at]?.startsWith('--') || words[at]?.startsWith(MARKER),
  );
  return starts.map((start, index) => words.slice(start, starts[index + 1]));
}

function certainWords(words: Words, trials: readonly (readonly Words[])[], keys: readonly string[]): Words {
  const [name = [], ...flags] = partsOf(words);
  const others = trials.map(
    (calls) =>
      calls.find((call) => jsonEquals(call, words)) ?? calls.find((call) => jsonEquals(partsOf(call)[0], name)),
  );
  if (others.every((other) => jsonEquals(other, words))) return words;
  // One of the values sends another command, or none.
  if (others.includes(undefined)) return ['yc', `<the command that ${keys.join(', ')} will need, if any>`];
  const isCertain = (flag: Words) =>
    others.every((other = []) => partsOf(other).some((part) => jsonEquals(part, flag)));
  const certain = flags.filter(isCertain).flat();
  return [...name, ...certain.toSpliced(certain.lastIndexOf('--profile'), 0, lateFlags(keys))];
}
