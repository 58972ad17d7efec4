import { expect, test } from 'vitest';
import { casesOf } from '../../support/soak.ts';
import { tryTemplate } from '../../whole-product/fuzz/templates.ts';

test('a damaged template gives a value or a diagnostic, quickly and without its secret', () => {
  for (let seed = 0; seed < casesOf(2000); seed += 1) expect(() => tryTemplate(seed)).not.toThrow();
});
