import { expect, test } from 'vitest';
import { GENERIC_KINDS } from '../../src/providers/google/actions.ts';
import { NO_RULES } from '../../src/providers/google/generic/model/kind-rules.ts';

/** Lower it when a key goes. A need of one kind belongs in that kind's `hooks`. */
const MAX_KEYS_OF_ONE_KIND = 38;

const GROUPS = new Set(Object.keys(NO_RULES));

/** The keys that a kind sets, such as `lock` and `changes.fixed`. */
function keysOf(rules: object): readonly string[] {
  return Object.entries(rules)
    .filter(([key]) => key !== 'hooks')
    .flatMap(([key, value]) => (GROUPS.has(key) ? Object.keys(value).map((inner) => `${key}.${inner}`) : key));
}

test('no further rule key serves only one Google kind', () => {
  const uses = GENERIC_KINDS.refinements.flatMap(keysOf);
  const ofOneKind = uses.filter((key) => uses.indexOf(key) === uses.lastIndexOf(key)).sort();
  expect(ofOneKind.length, ofOneKind.join(', ')).toBe(MAX_KEYS_OF_ONE_KIND);
});
