import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';
import { ensureBuilt, infra, ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it("names the source's functions, files and lines in the stack trace of the built program", async () => {
  await ensureBuilt();
  const cwd = temporaryFolder();
  const sabotage = join(cwd, 'sabotage.cjs');
  writeFileSync(
    sabotage,
    "const crypto = require('node:crypto'); crypto.hash = crypto.createHash = () => { throw new TypeError('sabotaged'); };",
  );
  const playbook = join(ROOT, 'fixtures/playbooks/org-foundation/playbook.yaml');
  const env = { NODE_OPTIONS: `--require ${sabotage}` };
  const { code, stderr } = await infra(['plan', playbook, '--offline'], { cwd, env });
  expect(code).toBe(1);
  const [, line] = /at sha256Hex \(src\/core\/values\/value\.ts:(\d+):\d+\)/.exec(stderr) ?? [];
  expect(readFileSync(join(ROOT, 'src/core/values/value.ts'), 'utf8').split('\n')[Number(line) - 1], stderr).toContain(
    "hash('sha256'",
  );
  expect(stderr).not.toMatch(/(main|workflow)\.cjs/);
});

it("keeps the builder's folder out of the build's code and maps", async () => {
  const dist = dirname(await builtCli());
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(cjs|map)$/.test(name));
  expect(files.filter((name) => readFileSync(join(dist, name)).includes(join(ROOT, 'dist')))).toEqual([]);
});
