import { expect, test } from 'vitest';
import { Budget, OverBudget } from '../../../src/policy/condition/budget.ts';

test('each condition has a million steps, and 16 characters are one step', () => {
  const budget = new Budget();
  budget.spend(999_999);
  budget.spendOnText(16);
  expect(() => budget.spend(500)).toThrow(OverBudget);
  budget.startCondition();
  budget.spend(1);
  expect([budget.spent, budget.spentByRun]).toEqual([1, 1_000_001]);
});

test('a run has a hundred million', () => {
  const budget = new Budget();
  budget.spendOfRun(100_000_000);
  budget.spend(1);
  expect(budget.isUsedUp).toBe(false);
  budget.startCondition();
  expect(budget.isUsedUp).toBe(true);
});
