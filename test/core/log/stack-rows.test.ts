import { expect, test } from 'vitest';
import { appliedWith, newestStackRows, publishedBy, type StackRow } from '../../../src/core/log/stack-rows.ts';

const values = (round: number) => ({ outputs: { round }, resources: {} });
const outputs = (stack: string, round: number): StackRow => ({
  type: 'stack.outputs',
  stack,
  secrets: [],
  digest: null,
  ...values(round),
});
const needs = (needed: string, round: number): StackRow => ({
  type: 'stack.needs',
  stack: 'app',
  needed,
  ...values(round),
});

test('a row replaces only the earlier row of its kind and its stacks', () => {
  const rows = [outputs('app', 1), needs('net', 1), needs('db', 1), outputs('app', 2), needs('net', 3)];
  expect(newestStackRows(rows)).toEqual([outputs('app', 2), needs('net', 3), needs('db', 1)]);
  expect(publishedBy(rows, 'app')).toEqual(outputs('app', 2));
  expect(appliedWith(rows, 'app', 'net')).toEqual(needs('net', 3));
  expect(publishedBy(rows, 'net')).toBeUndefined();
});
