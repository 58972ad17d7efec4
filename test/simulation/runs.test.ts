import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

test('the nine rules hold in four simulated runs', { timeout: 180_000 }, async () => {
  const { exitCode, output } = await simulate('--lives', '4', '--seed', '1');
  expect(output).toContain('4 of 4 lives passed');
  expect(output).toMatch(/Google: Writer \([1-4]\).*Yandex: update \([1-4]\)/);
  expect(exitCode).toBe(0);
});
