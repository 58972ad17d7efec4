// Follows docs/tutorial.md block by block: it saves the playbook, makes the edits, runs the commands and reads their output.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../support/cli-host.ts';
import { expectQuoted, sideOf } from '../support/quoted-output.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const PAGE = readFileSync(new URL('../../docs/tutorial.md', import.meta.url), 'utf8');

test('the tutorial leads from an empty folder to a service, an edit, drift and destroy', async () => {
  const cwd = temporaryFolder();
  const playbook = join(cwd, 'shop.yaml');
  const terminal = { cwd, home: cwd, env: { NO_COLOR: '1' }, tty: true, answers: ['yes'] };
  let [printed, digest] = ['', ''];

  async function type(line: string) {
    const [command = '', exit = '0'] = line.split(/ +# exit /);
    const { code, stdout, stderr } = await runInfra(command.replace('DIGEST', digest).split(' ').slice(1), terminal);
    expect(code, `${line}\n${stdout}${stderr}`).toBe(Number(exit));
    digest = /--confirm\s[\s\\]*(\w{64})/.exec(stdout)?.[1] ?? '';
    printed += stdout + stderr;
  }

  for (const [, language, block = ''] of PAGE.matchAll(/```(\w+)\n(.*?)```/gs)) {
    if (language === 'yaml') writeFileSync(playbook, block);
    if (language === 'text') expectQuoted(printed, block);
    if (language === 'diff') {
      const text = readFileSync(playbook, 'utf8');
      expect(text).toContain(sideOf(block, '+'));
      writeFileSync(playbook, text.replace(sideOf(block, '+'), sideOf(block, '-')));
    }
    if (language === 'sh') {
      printed = '';
      for (const line of block.trim().split('\n')) await type(line);
    }
  }

  expect(readFileSync(playbook, 'utf8')).toContain('instances: 10');
  const { stdout } = await runInfra(['log', 'owned', '--emulator'], terminal);
  expect(stdout).toContain('0 resources owned, 4 deleted or given up');
});
