import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openNested } from '../../support/scenes/nested-folders.ts';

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
  expect((await run(['plan', 'p.yaml', '--out', 'json=no/such/folder/x.json'])).code).not.toBe(0);
  expect((await run(['plan', 'p.yaml', '--out', 'xml=x'])).code).toBe(3);
});
