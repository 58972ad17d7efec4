import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';
import { folderWithPlaybook } from '../../support/program/playbook-folder.ts';

/** Runs a line of bash in which `infra` is the built program. */
function shell(cwd: string, line: string): Promise<{ code: unknown; output: string }> {
  const script = `infra() { "$NODE" "$INFRA" "$@"; }; ${line}`;
  const env = { PATH: process.env['PATH'], HOME: cwd, NODE: process.execPath, INFRA: join(ROOT, 'bin/infra.js') };
  return new Promise((resolve) => {
    execFile('bash', ['-c', script], { cwd, env, timeout: 30_000 }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    );
  });
}

test.skipIf(process.platform === 'win32').each([
  ['cat p.yaml | infra VERB /dev/stdin', 'infra apply /dev/stdin'],
  ['infra VERB <(cat p.yaml)', "infra apply '<(...)'"],
  ['infra VERB p.yaml --workload <(echo name: piped)', "infra apply p.yaml --workload '<(...)'"],
])('the pipe of `%s` must be repeated', async (line, asked) => {
  const cwd = folderWithPlaybook();
  const { output } = await shell(cwd, `${line.replace('VERB', 'plan')} --emulator`);
  const [confirmation = ''] = /--emulator --confirm \w+/.exec(output) ?? expect.unreachable(output);
  expect(output).toContain(`${asked} ${confirmation}`);
  const refused = await shell(cwd, `infra apply ${confirmation}`);
  expect(refused).toEqual({ code: 5, output: expect.stringContaining('The plan read a pipe') });
  expect(refused.output).toContain(asked);
  expect(await shell(cwd, `${line.replace('VERB', 'apply')} ${confirmation}`)).toMatchObject({ code: 0 });
});
