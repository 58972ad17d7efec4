import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('the build fails when an upgraded package words a replaced text differently', { timeout: 180_000 }, () => {
  const checkout = temporaryFolder();
  mkdirSync(join(checkout, 'node_modules'));
  for (const path of ['src', 'scripts', 'LICENSE', 'package.json', 'package-lock.json', 'node_modules/yaml'])
    cpSync(join(ROOT, path), join(checkout, path), { recursive: true });
  for (const name of readdirSync(join(ROOT, 'node_modules')).filter((entry) => entry !== 'yaml'))
    symlinkSync(join(ROOT, 'node_modules', name), join(checkout, 'node_modules', name));
  const parser = join(checkout, 'node_modules/yaml/dist/parse/parser.js');
  writeFileSync(parser, readFileSync(parser, 'utf8').replace('env.LOG_TOKENS', "env['LOG_TOKENS']"));

  const { status, stderr } = spawnSync(process.execPath, ['scripts/build/build.ts'], {
    cwd: checkout,
    encoding: 'utf8',
  });
  expect(stderr).toContain('no longer matches:\nyaml has "node_process.env.LOG_TOKENS" 0 times, not 1\n');
  expect(status).toBe(1);
  expect(existsSync(join(checkout, 'dist'))).toBe(false);
});
