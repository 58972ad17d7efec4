import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { chainPlaybook } from '../../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** At an endpoint, a name that Google would refuse is a warning. */
function plan(format: string, tty: boolean) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), chainPlaybook('http://127.0.0.1:1', 1).replace('folder-0', 'f'.repeat(40)));
  return runInfra(['plan', 'p.yaml', '--offline', '-q', '--format', format], { cwd, tty });
}

test.each([
  ['json', true],
  ['ndjson', false],
  ['human', false],
])('a warning is repeated on stderr when stdout has %s (terminal: %s)', async (format, tty) => {
  expect(await plan(format, tty)).toMatchObject({ code: 0, stderr: expect.stringContaining('warning[') });
});

test('a person at a terminal reads a warning once', async () => {
  expect(await plan('human', true)).toMatchObject({ stderr: '', stdout: expect.stringContaining('warning[') });
});
