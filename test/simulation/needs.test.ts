import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

test('stacks that need each other keep the rules in four simulated runs', { timeout: 300_000 }, async () => {
  const { exitCode, output } = await simulate('--needs', '--lives', '4', '--seed', '1');
  expect(output).toContain('4 of 4 lives passed');
  expect(output).not.toContain('(0)');
  expect(exitCode).toBe(0);
});
