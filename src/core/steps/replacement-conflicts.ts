import type { JsonObject, ValueObject } from '../values/value.ts';

/**
 * A rule by which two resources of one type can't exist together although their names differ, such as subnets with
 * overlapping ranges.
 */
export interface Clash {
  /** The cloud's rule as a sentence, which the plan shows. */
  readonly reason: string;
  readonly between: (old: JsonObject, next: JsonObject) => boolean;
  /** Deleting the old resource loses data, although its type is not protected by default. */
  readonly losesData?: boolean | undefined;
}

/**
 * `Clash.between` gets each resource's fields. Under this key they have the fields of the `Succession.related`
 * resource.
 */
export const RELATED = '@related';

/**
 * Describes a kind of resource that does not work as soon as it exists, such as a certificate that must be issued
 * first.
 */
export interface WarmUp {
  /** Why the new resource does not work at once, as a sentence that the plan shows. */
  readonly reason: string;
  /**
   * How to use the old and the new resource together until the new resource works. It completes the hint "declare the
   * old and the new resource in a step each, and ...".
   */
  readonly useBoth: string;
  /** Whether a resource that is created with these fields needs time before it works. */
  readonly startsIdle: (declared: JsonObject) => boolean;
  /** Whether the live resource reports that it does not work yet. */
  readonly isIdle: (live: JsonObject) => boolean;
  /** The provider blocks a user's update that switches too early, so the plan needs no warning. */
  readonly blocksEarlySwitch?: true;
  /**
   * Whether the new resource takes over the old resource's job, as a DNS zone for the same domain does, even if
   * different steps declare the two.
   */
  readonly takesOver?: (old: JsonObject, next: JsonObject) => boolean;
}

/** The rules that a plan follows when a new resource takes the place of an old resource of the same type. */
export interface Succession {
  readonly clashes?: readonly Clash[];
  /**
   * Another resource whose fields the clashes depend on, such as the tag value that a tag binding names. `nameIn` gives
   * that resource's name, or an empty string if the name is not known.
   */
  readonly related?: { readonly resourceType: string; readonly nameIn: (fields: ValueObject) => string };
  readonly warmUp?: WarmUp;
}
