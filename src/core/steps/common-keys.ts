import type { Unknown, ValueObject } from '../values/value.ts';

/** The keys that say where a step's resource is. */
export const PLACE_KEYS = ['project', 'region', 'zone'] as const;
export type PlaceKey = (typeof PLACE_KEYS)[number];

export const COMMON_KEYS: readonly string[] = [...PLACE_KEYS, 'labels'];

/** The fields that the key `labels` may go to. A kind that has several takes the first. */
export const LABEL_FIELDS = ['settings.userLabels', 'userLabels', 'resourceLabels', 'labels'];

export function isPlaceKey(key: unknown): key is PlaceKey {
  return PLACE_KEYS.some((one) => one === key);
}

/**
 * The values that many steps share, each from the nearest of the step, the steps that use its module, and `defaults`.
 * The provider completes the step's input with them where it parses it.
 */
export interface CommonKeys extends Readonly<Partial<Record<PlaceKey, string | Unknown>>> {
  readonly labels?: ValueObject;
  /** The inputs that the step has only from `defaults.input`. Where one does not fit the step, it is left out. */
  readonly defaultedInputs?: readonly string[];
}

/** A step's `input`, with the keys beside it that complete it. */
export interface WrittenInput {
  readonly input: ValueObject;
  readonly modifiers?: ValueObject | undefined;
  readonly commonKeys?: CommonKeys | undefined;
}

/** The keys of place that complete a step's input, each with the input that says the same. Null if no input does. */
export type UsedKeys = ReadonlyMap<PlaceKey, string | null>;

/** For messages. */
export const EXAMPLE_PLACES: Readonly<Record<PlaceKey, string>> = {
  project: 'acme-shop',
  region: 'europe-west1',
  zone: 'europe-west1-b',
};
