import { expect, test } from 'vitest';
import { nodeInCopy } from '../../support/repository-copy.ts';

test('a Yandex kind as new:kind writes it passes its own test', { timeout: 400_000 }, async () => {
  const node = nodeInCopy();
  const newKind = (name: string) => node('scripts/scaffold/new-kind.mjs', name);

  // Reports list the first kind already, and the second is unknown.
  const listed = await newKind('yandex.gitlab.instance');
  const unknown = await newKind('yandex.toys.spinning_top');

  expect(listed.stdout).toContain('next: remove the row of "managed-gitlab instance"');
  await expect(newKind('yandex.toys.spinning_top')).rejects.toThrow('is already in src/providers/yandex/kinds');
  const tests = [listed, unknown].map(({ stdout }) => stdout.replace(/.* /s, ''));
  const flags = ['--maxWorkers=1', '--reporter=json', '--testTimeout=240000'];
  const { stdout } = await node('node_modules/vitest/vitest.mjs', 'run', ...tests, ...flags);
  expect(JSON.parse(stdout).numPassedTests).toBe(2);
});
