import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function written(verb: readonly string[], file: string, ...flags: readonly string[]): Promise<string> {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK);
  const ended = await runInfra([...verb, '--offline', '--out', file, ...flags], { cwd });
  expect(ended.stderr).not.toContain('error[');
  return readFileSync(join(cwd, file.replace(/^[a-z]+=/, '')), 'utf8');
}

const PLAN = ['plan', 'p.yaml', '--no-save'];

it.each(['plan.json', 'PLAN.JSON', 'json=plan'])('--out %s is JSON', async (file) => {
  expect(JSON.parse(await written(PLAN, file))).toMatchObject({ command: 'plan' });
});

it.each(['plan.ndjson', 'plan.jsonl'])('--out %s is one line per event', async (file) => {
  const [first = ''] = (await written(PLAN, file)).split('\n');
  expect(JSON.parse(first)).toMatchObject({ type: 'version' });
});

it('--out drift.md is Markdown', async () => {
  expect(await written(['drift', 'p.yaml'], 'drift.md')).toMatch(/^### /);
  expect(await written(PLAN, 'plan.md')).toMatch(/^### Plan of/);
});

it('other extensions get text, and an explicit format overrides the extension', async () => {
  expect(await written(PLAN, 'plan.txt')).toMatch(/^Plan of/);
  expect(JSON.parse(await written(PLAN, 'plan.txt', '--format', 'json'))).toMatchObject({ command: 'plan' });
  const lines = (await written(PLAN, 'events.json', '--format', 'ndjson')).trimEnd().split('\n');
  expect(lines.length).toBeGreaterThan(1);
  expect(await written(PLAN, 'human=plan.json')).toMatch(/^Plan of/);
});
