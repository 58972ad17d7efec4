import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.runIf(/^26\./.test(process.versions.node))('a short live plan does not optimise its HTTP parser', async () => {
  const cwd = temporaryFolder();
  const plan = ['plan', join(ROOT, 'fixtures/playbooks/org-foundation/playbook.yaml'), '--emulator', '--quiet'];
  const argv = ['--trace-wasm-compilation-times', await builtCli(), ...plan];
  const { stdout, stderr } = await execa(process.execPath, argv, { cwd, env: environment(cwd, {}), extendEnv: false });
  expect(stdout).toContain('using Liftoff');
  expect(stdout).not.toContain('using TurboFan');
  expect(stderr).toBe('');
});
