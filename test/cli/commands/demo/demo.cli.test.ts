import { expect, it } from 'vitest';
import { runCli } from '../../../../src/cli/program.ts';
import { fakeHost } from '../../../support/program/cli-host.ts';

it.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('%s during its apply ends the demo with %i, and is no bug', async (signal, exitCode) => {
  const host = fakeHost();
  const write = (text: string) => {
    host.stderr.write(text);
    if (text.includes('creating')) host.send(signal);
  };
  const code = await runCli(['demo', '-v'], { ...host, stderr: { ...host.stderr, write } });
  expect(host.written.stderr).not.toContain('BUG');
  expect(host.written.stdout).not.toContain('infra drift');
  expect(code).toBe(exitCode);
});
