import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FLAG_GROUPS } from '../../src/cli/flag-groups.ts';
import { VERBS } from '../../src/cli/program.ts';
import { FLAGS } from '../../src/library/flags.ts';
import { runInfra } from '../support/program/cli-host.ts';

test('every flag has one group', () => {
  expect(Object.values(FLAG_GROUPS).flat().sort()).toEqual(Object.keys(FLAGS).sort());
});

test("a verb's help has the common flags first", async () => {
  const { stdout } = await runInfra(['apply', '--help']);
  expect(stdout).toMatch(/^Options:\n {2}--confirm .*\n {2}--stack /m);
  expect(stdout).toMatch(/^Overrides:\n {2}--allow-endpoint /m);
});

test("plan's help leads with ten flags", async () => {
  const [, first = ''] = /^Options:\n(.*?)\n\n/ms.exec((await runInfra(['plan', '--help'])).stdout) ?? [];
  expect(first.match(/(?<=^ {2}--)[a-z-]+/gm)?.join(' ')).toBe(
    'stack all env set target prune brief emulator format out',
  );
});

test.each(VERBS.map(([name]) => name))(
  '%s -h is about one screen, and explains the flags of its examples',
  async (verb) => {
    const { code, stdout } = await runInfra([verb, '-h'], { env: { COLUMNS: '80' } });
    const [flags = '', examples = ''] = stdout.split(/^Examples?:$/m);
    expect([code, examples]).toEqual([0, expect.stringContaining(`infra ${verb}`)]);
    expect(stdout.split('\n').filter(Boolean).length).toBeLessThanOrEqual(40);
    const own = examples.replace(/ -- .*/g, '').match(/(?<= )--[a-z-]+/g) ?? [];
    for (const flag of own) expect(flags).toContain(`${flag} `);
  },
);

test('-h names --help, which has the rare flags too', async () => {
  const { stdout } = await runInfra(['plan', '-h']);
  expect(stdout).toContain('--help every flag');
  expect(stdout).not.toContain('--take-over');
  for (const argv of [
    ['plan', '--help'],
    ['plan', '-h', '--help'],
    ['help', 'plan'],
  ])
    expect((await runInfra(argv)).stdout).toContain('--take-over');
});

test('infra alone lists the verbs, and fails', async () => {
  const { code, stdout, stderr } = await runInfra([]);
  expect([code, stdout]).toEqual([3, '']);
  expect(stderr).toMatch(/^Make a change:\n {2}plan +show what apply would do/m);
});

test('the help ends with the path of the manual', async () => {
  const [, path = ''] = /\nManual:\n {2}(.+)\n$/.exec((await runInfra(['--help'])).stdout) ?? [];
  expect(readFileSync(path, 'utf8')).toMatch(/^# The manual\n/);
});
