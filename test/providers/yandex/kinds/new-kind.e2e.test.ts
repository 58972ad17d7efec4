import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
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
  const flags = ['--maxWorkers=1', '--no-color', '--testTimeout=240000'];
  const { stdout } = await node('node_modules/vitest/vitest.mjs', 'run', ...tests, ...flags);
  expect(stdout).toMatch(/Tests +2 passed/);
});

test('its two files compile only once it states its roles', { timeout: 400_000 }, async () => {
  const node = nodeInCopy();
  const { cwd } = await node('scripts/scaffold/new-kind.mjs', 'yandex.redis.cluster');
  const [kind, terraform] = ['src/providers/yandex/kinds', 'src/providers/yandex/terraform/kinds'];
  const files = [kind, terraform].map((folder) => `${folder}/redis-cluster.ts`);
  const config = { extends: './tsconfig.json', files, include: ['src/**/*.d.ts'] };
  writeFileSync(join(cwd, 'kind.json'), JSON.stringify(config));
  const compile = () => node('node_modules/typescript/bin/tsc', '-p', 'kind.json');

  expect(readFileSync(join(cwd, terraform, 'redis-cluster.ts'), 'utf8')).toMatch(
    /type: 'yandex_mdb_redis_cluster',\s+otherTypes: \{ yandex_mdb_redis_cluster_v2: \{\} \}/,
  );
  await expect(compile()).rejects.toMatchObject({ stdout: expect.stringContaining("Property 'roles' is missing") });

  const path = join(cwd, kind, 'redis-cluster.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace('// roles:', 'roles:'));
  expect(await compile()).toMatchObject({ stdout: '' });
});
