import type { Json } from '../../../core/values/value.ts';
import type { Around } from './field-facts.ts';

export type DefaultValue = Json | RegExp | ((value: Json, around: Around) => boolean);

/** For a field none of whose values equals its absence, whatever another source says. */
export const NEVER: DefaultValue = () => false;

/**
 * A default is what an absent field means in Google's response. A path also matches at the end of a longer one. With a
 * leading dot it matches only at the top.
 */
export interface Defaults {
  /** The paths at which `false`, `0` or `{}` is the default, separated by white space. */
  readonly zeros?: string;
  /** An object is the default only as a whole. */
  readonly values?: Readonly<Record<string, DefaultValue>>;
  /**
   * No defaults, but values that a create sets unasked. An import leaves them out too. A resource that gains or loses
   * one has changed.
   */
  readonly ofCreate?: Readonly<Record<string, DefaultValue>>;
}

/** By a service's name, or by kind. */
export type DefaultsByKind = Readonly<Record<string, Defaults>>;
