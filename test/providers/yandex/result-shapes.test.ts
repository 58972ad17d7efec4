import { expect, test } from 'vitest';
import { ACTIONS } from '../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import { LIST_RESULT, RESULT } from '../../../src/providers/yandex/spec.ts';

test('lists hold many of what the other actions give', () => {
  for (const { spec, verb } of ACTIONS.values())
    expect(yandexCatalogue.resultOf?.(spec)).toBe(verb === 'list' || verb === 'discover' ? LIST_RESULT : RESULT);
});
