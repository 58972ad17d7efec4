import { describe, expect, it } from 'vitest';
import { allWorlds, CHOICES, combinations, coverOfPairs, IMPOSSIBLE, nameOf, type SmallWorld } from './table.ts';

const DIMENSIONS = Object.keys(CHOICES) as (keyof SmallWorld)[];

describe('the table of small worlds', () => {
  const all = allWorlds();
  const cover = coverOfPairs(all);

  it.each(DIMENSIONS)('has each %s', (dimension) => {
    expect(new Set(all.map((world) => world[dimension]))).toEqual(new Set(CHOICES[dimension]));
  });

  it.each(DIMENSIONS.flatMap((one, index) => DIMENSIONS.slice(index + 1).map((other) => [one, other] as const)))(
    'covers each possible pair of %s and %s',
    (one, other) => {
      const pairsIn = (worlds: SmallWorld[]) => new Set(worlds.map((world) => `${world[one]} ${world[other]}`));
      expect(pairsIn(cover)).toEqual(pairsIn(all));
    },
  );

  it('chooses the same small cover in any order', () => {
    expect(coverOfPairs(all.toReversed()).map(nameOf).reverse()).toEqual(cover.map(nameOf));
    expect(cover.length).toBeLessThan(160);
  });

  it('has no rule that the others make needless', () => {
    const rulesAgainst = (world: SmallWorld) => Object.keys(IMPOSSIBLE).filter((name) => IMPOSSIBLE[name]?.(world));
    const deciding = combinations()
      .map(rulesAgainst)
      .filter((names) => names.length === 1);
    expect(new Set(deciding.flat())).toEqual(new Set(Object.keys(IMPOSSIBLE)));
  });
});
