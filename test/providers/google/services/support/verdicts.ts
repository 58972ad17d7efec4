import { describe, expect, it } from 'vitest';
import { type Json, type JsonObject, objectOf } from '../../../../../src/core/values/value.ts';
import { mergePatch } from '../../../../../src/providers/google/tables/tables.ts';
import { applied, merging } from '../../support/merging.ts';

/** `moved`: Google's value stays, with a note. `elsewhere`: blocked, and a replacement is not advised. */
export type Verdict = 'same' | 'moved' | 'update' | 'uncertain' | 'fixed' | 'elsewhere';

/** `rest` is the rest of the live resource. */
export type Fact = [path: string, live: Json, declared: Json, verdict: Verdict, rest?: JsonObject];

/** A resource with one value. `[]` after a key stands for a list of one element. */
export function withOnly(path: string, value: Json): JsonObject {
  const wrap = (inner: Json, key: string) => (key.endsWith('[]') ? { [key.slice(0, -2)]: [inner] } : { [key]: inner });
  return objectOf(path.split('.').reduceRight<Json>(wrap, value));
}

export async function verdictOn(kind: string, declared: JsonObject, live: JsonObject): Promise<Verdict> {
  const { seen, leaves, codes } = await merging(kind, declared, live, applied(live));
  if (seen.change.refusals.length > 0) return seen.change.fixed.length > 0 ? 'fixed' : 'elsewhere';
  if (leaves.length === 0) return codes.includes('FIELD_MOVED') ? 'moved' : 'same';
  return leaves.every(({ changeable }) => changeable === 'yes') ? 'update' : 'uncertain';
}

export const fixed = (...paths: string[]) => paths.map((path): Fact => [path, '1', '2', 'fixed']);
export const swapped = (path: string, a: Json, b: Json, verdict: Verdict): Fact => [path, [a, b], [b, a], verdict];
export const [PAST, SOON, LATER] = ['2020-01-01T00:00:00Z', '2200-01-01T00:00:00Z', '2300-01-01T00:00:00Z'];

/** Tests what the merge makes of each edit of one value. */
export function describeEdits(kind: string, facts: readonly Fact[]): void {
  describe(kind, () => {
    it.for(facts)('%s from %j to %j: %s', async ([path, live, declared, verdict, rest = {}]) => {
      expect(await verdictOn(kind, withOnly(path, declared), mergePatch(rest, withOnly(path, live)))).toBe(verdict);
    });
  });
}
