// An unknown boolean or map decides which flags a command has. A plan shows only the flags that hold whatever its value
// turns out to be.
import type { PlannedRequest } from '../../../core/steps/resource.ts';
import { isKnown, isMap, isUnknown, jsonEquals, type Value, type ValueObject } from '../../../core/values/value.ts';
import type { InputField } from '../../kit/inputs.ts';
import type { Words } from '../model.ts';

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
