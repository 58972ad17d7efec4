import { describe, expect, it } from 'vitest';
import { renderTemplate } from '../../whole-product/fuzz/templates.ts';
import { REFUSALS, VALUES } from './support/jinja.ts';

const render = (expression: string) => renderTemplate(`{{ ${expression} }}`);

describe('an expression', () => {
  it.each(VALUES)('%s', (expression, value) => {
    expect(render(expression)).toEqual({ value, diagnostics: [] });
  });

  it.each(REFUSALS)('%s is refused', (expression, detail) => {
    expect(render(expression)).toMatchObject({
      value: undefined,
      diagnostics: [{ detail: expect.stringContaining(detail) }],
    });
  });
});
