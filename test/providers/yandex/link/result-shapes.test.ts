import { expect, test } from 'vitest';
import { misfit } from '../../../../src/core/steps/result-shape.ts';
import { ACTIONS } from '../../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';

test('list and discover give a list of resources; the other actions give one', () => {
  for (const { spec, verb } of ACTIONS.values()) {
    const shape = yandexCatalogue.results.shapeOf(spec) ?? 'any';
    const isList = verb === 'list' || verb === 'discover';
    expect([['resources', '0', 'id'], ['id']].map((path) => misfit(shape, path) === null)).toEqual([isList, !isList]);
  }
});
