import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FLAG_GROUPS } from '../../src/cli/flag-groups.ts';
import { FLAGS } from '../../src/library/flags.ts';
import { runInfra } from '../support/program/cli-host.ts';

test('every flag has one group', () => {
  expect(Object.values(FLAG_GROUPS).flat().sort()).toEqual(Object.keys(FLAGS).sort());
});

test("a verb's help has the common flags first", async () => {
  const { stdout } = await runInfra(['apply', '--help']);
  expect(stdout).toMatch(/^Options:\n {2}--confirm .*\n {2}--stack /m);
  expect(stdout).toMatch(/^Lifting a safeguard:\n {2}--allow-endpoint /m);
});

test("plan's help leads with ten flags", async () => {
  const [, first = ''] = /^Options:\n(.*?)\n\n/ms.exec((await runInfra(['plan', '--help'])).stdout) ?? [];
  expect(first.match(/(?<=^ {2}--)[a-z-]+/gm)?.join(' ')).toBe(
    'stack all env set target prune brief emulator format out',
  );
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
