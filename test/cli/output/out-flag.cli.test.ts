import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../../support/program/cli-playbooks.ts';
import { openNested } from '../../support/scenes/nested-folders.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('--out writes the result in other formats, and fails on an unwritable path', async () => {
  const { cwd, run } = openNested();
  const done = await run([
    'plan',
    'p.yaml',
    '--out',
    'json=plan.json',
    '--out',
    'ndjson=plan.ndjson',
    '--out',
    'plan.txt',
  ]);
  expect(done.code).toBe(0);
  expect(JSON.parse(readFileSync(join(cwd, 'plan.json'), 'utf8'))).toMatchObject({ command: 'plan' });
  const lines = readFileSync(join(cwd, 'plan.ndjson'), 'utf8').trimEnd().split('\n');
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ type: 'version' });
  expect(readFileSync(join(cwd, 'plan.txt'), 'utf8')).toContain('Plan: 3 to create');
  expect((await run(['plan', 'p.yaml', '--out', 'json=no/such/folder/x.json'])).code).toBe(3);
  expect((await run(['plan', 'p.yaml', '--out', 'xml=x'])).code).toBe(3);
});

it('exec also writes its lines to a file', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK);
  const { code, stdout } = await infraInside(['exec', 'p.yaml', '--offline', '--out', 'json=lines.json'], { cwd });
  expect(code).toBe(0);
  expect(stdout).toContain('"step":"shared"');
  expect(readFileSync(join(cwd, 'lines.json'), 'utf8')).toBe(stdout);
});
