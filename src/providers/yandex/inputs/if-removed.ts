// The decisions that a kind's table takes for an input that leaves its step. read/removed-inputs.ts carries them out.

import type { Json, JsonObject } from '../../../core/values/value.ts';

/** Why a removal stays an open edit. `explain` prints these words. */
export const OBSTACLES = {
  unsendable: "yc can't unset it",
  unknown: 'the cloud picks the default',
  data: 'that could lose data',
  limit: 'that would lower a limit',
  protection: 'that would lower a protection',
  access: 'that would open access',
  login: 'whoever has it could still sign in',
} as const;

type Obstacle = keyof typeof OBSTACLES;

export interface IfRemoved {
  /** `cleared`: an update sends `fresh`. `open`: the edit is open while the value stays. `warns`: the plan warns once. */
  readonly way: 'cleared' | 'open' | 'warns';
  /**
   * What a create without the input gives, as a read shows it. Of a field with `comparesDeclaredKeys` or `itemKey`,
   * each member is cleared by itself, and one that is not listed here stays open.
   */
  readonly fresh?: Json | ((live: JsonObject) => Json) | undefined;
  readonly why?: Obstacle;
  /** The live values for which a clear is open all the same. */
  readonly isRisky?: (live: Json, fresh: Json) => boolean;
  /** The input is a list whose items have this identity, and `fresh` has their optional members. */
  readonly itemKey?: string;
}

export function clearedTo(fresh: IfRemoved['fresh'], unless?: Pick<IfRemoved, 'why' | 'isRisky'>): IfRemoved {
  return { way: 'cleared', fresh, ...unless };
}

/** A removed value that equals `fresh` opens no edit. */
export function staysOpen(why: Obstacle, fresh?: Json): IfRemoved {
  return { way: 'open', why, fresh };
}

export const WARNS: IfRemoved = { way: 'warns' };

const isHigher = (live: Json, fresh: Json) => Number(live) > Number(fresh);

export const UNLESS_LOWER = { why: 'limit', isRisky: isHigher } as const;
export const UNLESS_SHORTER = { why: 'data', isRisky: isHigher } as const;
