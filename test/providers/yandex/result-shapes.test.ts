import { expect, test } from 'vitest';
import { ACTIONS } from '../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import { LIST_RESULT, RESULT } from '../../../src/providers/yandex/spec.ts';

test('list and discover give a list of resources; the other actions give one', () => {
  for (const { spec, verb } of ACTIONS.values())
    expect(yandexCatalogue.resultOf?.(spec)).toBe(verb === 'list' || verb === 'discover' ? LIST_RESULT : RESULT);
});
