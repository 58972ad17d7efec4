// Does a plan name the mistakes that Google would refuse? The recordings bring their own measure.
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';
import { runMeasure } from './support/measure.ts';

declare module 'vitest' {
  interface ProvidedContext {
    refusals: string;
  }
}

test('a plan names 60 % of the reported mistakes and 84 % of the validated ones, and no right step', async () => {
  // The measure reads its cases with our YAML reader.
  const env = { NODE_PATH: join(ROOT, 'node_modules') };
  const stdout = await runMeasure(inject('refusals'), env);
  const shareOf = (word: string) => {
    const [, count, total] = new RegExp(`${word} (\\d+)/(\\d+)`).exec(stdout) ?? [];
    return Number(count) / Number(total);
  };
  expect(shareOf('quiet'), stdout).toBe(1);
  expect(shareOf('reported'), stdout).toBeGreaterThanOrEqual(0.6);
  expect(shareOf('validated'), stdout).toBeGreaterThanOrEqual(0.84);
});
