import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../support/program/cli-process.ts';
import { TEST_FILES } from '../support/runner/parts.ts';

const PROMISES = ['test/architecture', 'test/providers/contract', 'test/whole-product/released'];
const WORKFLOW = '.github/workflows/ci.yml';
const WEEKLY = '.github/workflows/release.yml';
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');

test.each([
  ['actionlint', [WORKFLOW, WEEKLY]],
  ['shellcheck', ['--external-sources', '.ci/run', '.ci/release']],
])("the repository's own files pass %s", (linter, argv) => {
  const { error, status, stdout } = spawnSync(linter, argv, { cwd: ROOT, encoding: 'utf8' });
  expect({ error, status, stdout }).toEqual({ error: undefined, status: 0, stdout: '' });
});

test("GitHub runs the README's two commands, the linter and the tests of the promises", () => {
  const { steps } = parse(read(WORKFLOW)).jobs.check;
  const ofReadme = [...read('README.md').matchAll(/^npm ci && (npm (?:run demo|test))\b/gm)].map(([, line]) => line);
  expect(steps.flatMap(({ run }: { run?: string }) => run ?? [])).toEqual([
    'npm ci',
    ...ofReadme,
    'npm run lint',
    `npx vitest run ${PROMISES.join(' ')}`,
  ]);
  expect(ofReadme).toHaveLength(2);
  // vitest accepts a filter that matches no file, as long as another one matches.
  expect(PROMISES.filter((start) => !TEST_FILES.some((file) => file.startsWith(start)))).toEqual([]);
});

test('it runs the cli and full files on each pull request, in shards', () => {
  const { on, jobs } = parse(read(WORKFLOW));
  const { shard } = jobs.cli.strategy.matrix;
  expect(on).toHaveProperty('pull_request');
  expect(shard).toEqual(shard.map((_: number, at: number) => at + 1));
  expect(jobs.cli.steps.at(-1).run).toMatch(
    /^npm run test:full -- .cli.test.ts .full.test.ts --shard=.*shard.*\/.*job-total/,
  );
});

test('it runs each stage of .ci/release weekly', () => {
  const { on, jobs } = parse(read(WEEKLY));
  const script = read('.ci/release');
  const stages = Array.from(script.matchAll(/^run_(\w+)\(\)/gm), ([, name]) => name);
  expect(on.schedule).toEqual([{ cron: expect.stringMatching(/^\d+ \d+ \* \* \d$/) }]);
  expect(jobs.release.strategy.matrix.stage).toEqual(stages);
  expect(script).toContain(`STAGES=(${stages.join(' ')})`);
});
