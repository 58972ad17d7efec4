import { describe, expect, it } from 'vitest';
import { Budget } from '../../../src/playbook/template/cost-budget.ts';
import { evaluateTemplate } from '../../../src/playbook/template/evaluator.ts';
import { TemplateError } from '../../../src/playbook/template/expression.ts';
import { parseExpression } from '../../../src/playbook/template/parser.ts';
import { REFUSALS, VALUES } from './support/filters.ts';

function run(text: string): unknown {
  return evaluateTemplate(
    { parts: [parseExpression(text)], whole: true },
    { lookup: () => null, budget: new Budget() },
  );
}

describe('an expression', () => {
  it.each(VALUES)('%s', (text, expected) => {
    expect(run(text)).toEqual(expected);
  });

  it.each(REFUSALS)('%s is refused', (text, expected) => {
    expect(() => run(text)).toThrow(TemplateError);
    expect(() => run(text)).toThrow(expected);
  });
});
