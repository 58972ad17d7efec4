import { execa } from 'execa';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';

const fuzz = (word: string) =>
  execa(process.execPath, ['scripts/checks/fuzz.mjs', word], { cwd: ROOT, reject: false, timeout: 20_000 });

test.each([
  ['--inputs=-5', '--inputs takes a whole number from 1 up, not "-5".'],
  ['--inputs=0', '--inputs takes a whole number from 1 up, not "0".'],
  ['--input=5', "Unknown option '--input'"],
  ['toml', 'There is no reader "toml".'],
])('npm run fuzz refuses %s', async (word, cause) => {
  expect(await fuzz(word)).toMatchObject({ exitCode: 3, stdout: '', stderr: expect.stringContaining(cause) });
});

test('npm run fuzz has a --help', async () => {
  expect(await fuzz('--help')).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/^Usage: /) });
});
