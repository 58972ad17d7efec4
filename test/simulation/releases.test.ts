import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

test('after exit 0 a release is in effect or named, in six simulated runs', { timeout: 300_000 }, async () => {
  const { exitCode, output } = await simulate('--releases', '--lives', '6', '--seed', '1');
  expect(output).toContain('6 of 6 lives passed');
  expect(output).not.toContain('(0)');
  expect(exitCode).toBe(0);
});
