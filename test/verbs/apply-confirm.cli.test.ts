import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { infraInside } from '../support/program/cli-host.ts';
import { folderWithPlaybook } from '../support/program/playbook-folder.ts';
import { planned } from '../support/scenes/emulated-plan.ts';

let cwd = '';
beforeEach(() => {
  cwd = folderWithPlaybook();
});

it('applies a stored plan by its digest, once', async () => {
  const digest = await planned(cwd);
  const first = await infraInside(['apply', '--emulator', '--confirm', digest], { cwd });
  expect(first.code).toBe(0);
  expect(first.stdout).toContain('Result: 1 created.');
  const again = await infraInside(['apply', '--emulator', '--confirm', digest, '--format', 'json'], { cwd });
  expect(again.code).toBe(0);
  expect(JSON.parse(again.stdout)).toMatchObject({ command: 'apply', summary: { changed: 0, noop: 1 } });
  const { code, stdout } = await infraInside(['plan', 'p.yaml', '--emulator', '--detailed-exitcode'], { cwd });
  expect(code).toBe(0);
  expect(stdout).toContain('Nothing to do');
});

it('refuses a plan that is too old, or of unknown age', async () => {
  const digest = await planned(cwd);
  expect(await infraInside(['apply', '--emulator', '--confirm', digest, '--max-age', '0s'], { cwd })).toMatchObject({
    code: 5,
  });
  rmSync(join(cwd, '.infra'), { recursive: true });
  const { code, stderr } = await infraInside(
    ['apply', 'p.yaml', '--emulator', '--confirm', digest, '--max-age', '1h'],
    {
      cwd,
    },
  );
  expect(code).toBe(5);
  expect(stderr).toContain('PLAN_TOO_OLD');
});

it('requires a digest when it cannot prompt', async () => {
  const { code, stderr } = await infraInside(['apply', 'p.yaml', '--emulator'], { cwd });
  expect(code).toBe(5);
  expect(stderr).toContain('CONFIRM_REQUIRED');
});
