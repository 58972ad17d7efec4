import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../support/program/cli-process.ts';
import { nodeInCopy } from '../../support/repository-copy.ts';

const OWN_TEST = 'test/providers/google/services/pubsub/pubsub-schema.cli.test.ts';
const CLASSING_TESTS = [
  'test/providers/google/effects-of-every-kind.test.ts',
  'test/providers/kit/dangers-of-every-kind.test.ts',
];
/** A contributor who follows docs/maintainers/adding-a-google-kind.md has these files already. */
const WRITTEN = ['src/providers/google/services/pubsub/pubsub-schema.ts', 'fixtures/kinds/pubsub-schema.yaml'];

test('a kind as new:kind writes it passes its own test and the test of all examples', {
  timeout: 400_000,
}, async () => {
  const node = nodeInCopy(WRITTEN);

  const written = await node('scripts/scaffold/new-kind.mjs', 'google.pubsub.schemas');

  expect(written.stdout.split('\n').at(-1)).toBe(`next: npx vitest run ${[OWN_TEST, ...CLASSING_TESTS].join(' ')}`);
  expect(CLASSING_TESTS.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);

  const tests = [OWN_TEST, 'test/providers/google/curated-kinds.cli.test.ts', '--testNamePattern', 'is created'];
  // The copy has no cache, so its first test also transforms the source.
  const flags = ['--maxWorkers=1', '--no-color', '--testTimeout=240000'];
  const { stdout } = await node('node_modules/vitest/vitest.mjs', 'run', ...tests, ...flags);
  expect(stdout).toMatch(/Tests +2 passed/);
});

test("new:kind writes a small service's kind into its entry of the table", { timeout: 200_000 }, async () => {
  const node = nodeInCopy(WRITTEN);
  const table = 'src/providers/google/services/small-services.ts';
  // The entry has this kind, has only other kinds, and has no kinds.
  for (const kind of ['netapp.volumes.snapshots', 'netapp.hostGroups', 'modelarmor.templates']) {
    const newKind = () => node('scripts/scaffold/new-kind.mjs', `google.${kind}`);
    const { stdout } = await newKind();
    expect(stdout.split('\n').filter((line) => line.includes(' src/'))).toEqual([`edited ${table}`]);
    await expect(newKind()).rejects.toThrow(`google.${kind} is already written out in ${table}.`);
  }
});
