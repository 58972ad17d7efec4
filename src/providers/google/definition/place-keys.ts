// Completes an input with the keys `project`, `region` and `zone`.

import { type CommonKeys, EXAMPLE_PLACES, type PlaceKey } from '../../../core/steps/common-keys.ts';
import { withDeclared } from '../../../core/values/declared-results.ts';
import {
  atOtherPath,
  isUnknown,
  soleReference,
  type Unknown,
  unknownOf,
  type Value,
} from '../../../core/values/value.ts';
import { type InputPath, type LinkProblem, missingKey } from '../../kit/inputs.ts';

/** A parent or reference that the step gives by its short name, with the full name that it stands for. */
export interface ShortName {
  readonly path: InputPath;
  readonly name: string;
  /** The API of the resource, if several have such names. */
  readonly service?: string;
  /** The step whose `name` is the short name. The last id of `name` is then `*`. */
  readonly from?: string | undefined;
}

/** The record of completing one step's input. */
export class InputCompletion {
  readonly used = new Map<PlaceKey, string | null>();
  readonly shortNames: ShortName[] = [];
  readonly problems: LinkProblem[] = [];
  readonly #keys: CommonKeys;
  readonly #isTargetWritten: boolean;

  /** A step that deletes or is authoritative takes no place from the keys: its target is always written. */
  constructor(keys: CommonKeys = {}, isTargetWritten = false) {
    this.#keys = keys;
    this.#isTargetWritten = isTargetWritten;
  }

  /** The key's value in place of the input `inputKey`. Without such an input, the value can't wait for a result. */
  take(key: PlaceKey, inputKey: string | null): string | Unknown | undefined {
    const value = this.#isTargetWritten ? undefined : this.#keys[key];
    if (value === undefined || (inputKey === null && isUnknown(value))) return undefined;
    this.used.set(key, inputKey);
    return value;
  }

  has(key: PlaceKey): boolean {
    return !this.#isTargetWritten && this.#keys[key] !== undefined;
  }

  isDefaulted(inputKey: string): boolean {
    return this.#keys.defaultedInputs?.includes(inputKey) === true;
  }

  /** One error for all the `inputs` that `subject` lacks. Each has the key that could give it, if there is one. */
  refuseMissing(subject: string, inputs: readonly (readonly [string, PlaceKey | null])[], otherWay = ''): void {
    const line = (key: string, place: PlaceKey | null) =>
      `${key}: ${place === null ? '<name>' : EXAMPLE_PLACES[place]}`;
    const ofKeys = inputs.flatMap(([, place]) => (place === null || this.#isTargetWritten ? [] : line(place, place)));
    const ofInput = inputs.flatMap(([key, place]) => (place === null || this.#isTargetWritten ? line(key, place) : []));
    const ways = [
      ...(ofInput.length > 0 ? [`${ofInput.join(', ')} in the input`] : []),
      ...(ofKeys.length > 0 ? [`${ofKeys.join(', ')} in defaults or on the step`] : []),
    ];
    const ignoresKey = this.#isTargetWritten && inputs.some(([, place]) => place !== null && place in this.#keys);
    const why = ignoresKey ? ' A step that deletes or is authoritative takes no place from the keys.' : '';
    const detail = `${subject} needs ${inputs.map(([key]) => `"${key}"`).join(' and ')}.${why}`;
    this.problems.push(
      missingKey(
        inputs.map(([key]) => key),
        detail,
        `write ${ways.join(', and ')}${otherWay}`,
      ),
    );
  }
}

/** The id that a value gives, also through the name that another step declares. Null if it is no bare id. */
export function shortIdOf(value: Value | undefined): string | null {
  const text = isUnknown(value) ? withDeclared(value) : value;
  return typeof text === 'string' && text !== '' && !text.includes('/') ? text : null;
}

/** The address `x`, if the value is `"{{ steps.x.resource.name }}"` and nothing else. */
export function stepNamedBy(value: Value | undefined): string | undefined {
  const only = soleReference(value);
  return only?.path === 'resource.name' ? only.address : undefined;
}

/** The name with a step's `selfLink` in place of the `name` or `id` that it starts with. Null if it starts otherwise. */
export function withLinkFirst({ parts }: Unknown): Unknown | null {
  const [first, ...rest] = parts?.filter((part) => part !== '') ?? [];
  if (typeof first !== 'object' || !/^resource\.(?:name|id)$/.test(first.path)) return null;
  return unknownOf([atOtherPath(first, 'resource.selfLink'), ...rest]);
}
