// The building blocks of the schemas of results.

import * as z from 'zod/mini';
import type { Json } from '../../values/value.ts';
import { GAP_REASONS } from '../unchecked-reasons.ts';

export type Shape<Key extends PropertyKey = string> = Record<Key, z.ZodMiniType>;

/** The type of the values that a schema, or the keys of an object's schema, describe. */
export type Printed<Schema> = Frozen<z.output<Schema extends Shape ? z.ZodMiniObject<Schema> : Schema>>;
type Frozen<Value> = Json extends Value ? Value : { readonly [Key in keyof Value]: Frozen<Value[Key]> };

export const text = z.string();
export const texts = z.array(text);
export const maybeText = z.nullable(text);
export const count = z.int().check(z.gte(0));
export const json = z.unknown() as z.ZodMiniType<Json>;
export const object = z.record(text, json);
export const digest = text.check(z.regex(/^[0-9a-f]{64}$/));
/** Other tools' ids have 64 bits, which is beyond `z.int()`. */
export const executionId = z.union([z.number(), text]);
export const listOf = <Keys extends Shape>(shape: Keys) => z.array(z.object(shape));
export const countsOf = <Key extends string>(keys: readonly Key[]) =>
  z.object(Object.fromEntries(keys.map((key) => [key, count])) as Record<Key, typeof count>);
export const named = <Keys extends Shape>(id: string, shape: Keys) => z.object(shape).check(z.meta({ id }));

export const source = z.object({ file: text, line: count, column: count });
export const diagnostic = named('diagnostic', {
  code: text,
  severity: z.enum(['error', 'warning', 'note']),
  summary: text,
  detail: text,
  address: maybeText,
  urn: maybeText,
  source: z.nullable(source),
  hint: maybeText,
  operation: maybeText,
  retryable: z.nullable(z.boolean()),
  reason: z.optional(z.string()),
});
export const diagnostics = z.array(diagnostic);

export const notChecked = listOf({
  reason: z.enum(GAP_REASONS),
  count,
  failed: z.boolean(),
  text,
  routine: z.optional(z.boolean()),
});

/** The coverage of a search by `orphans --unmanaged`. */
export const SEARCHED = {
  managed: z.optional(count),
  left_out: z.optional(listOf({ reason: text, count })),
  not_searched: z.optional(texts),
};

export const KNOWN = {
  /** The report of `--known` has this finding too. On a resource: it has all of the resource's findings. */
  known: z.optional(z.literal(true)),
};

/** A fixed, on-demand list price for a month, without usage and discounts. */
export const price = named('price', {
  currency: text,
  /** After the write, or live. Null if no part has a price. */
  monthly: z.nullable(z.number()),
  /** Live, or as last applied. Missing for an orphan, and in an offline plan. */
  monthly_before: z.optional(z.nullable(z.number())),
  /** The parts that both figures leave out. */
  unpriced: texts,
  assumes: texts,
});
/** The sums for each currency. A resource with an unpriced part counts under `not_priced`, and adds its other parts. */
export const prices = listOf({
  currency: text,
  /** The date of the table of prices. */
  as_of: text,
  monthly: z.number(),
  monthly_before: z.optional(z.number()),
  priced: count,
  not_priced: count,
});
