// The command's operands and report. test/eventlog/copy.cli.test.ts has the rules of copying.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { context, factRow } from '../eventlog/support/facts.ts';
import { openLog } from '../eventlog/support/log.ts';
import { infraInside } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

async function copied(cwd: string, ...operands: readonly string[]) {
  const { code, stdout } = await infraInside(['log', 'copy', ...operands, '--format', 'json'], { cwd });
  return { code, ...JSON.parse(stdout) };
}

test('copies FROM to TO, and reports the rows and the head', async () => {
  const cwd = temporaryFolder();
  const source = openLog(join(cwd, 'from'));
  await source.append(context(), [factRow('a'), factRow('b')]);
  expect(await copied(cwd, 'from', 'to')).toMatchObject({ code: 0, rows: 2, copied: 2, head: await source.head() });
  expect(readFileSync(join(cwd, 'to'), 'utf8')).toBe(readFileSync(join(cwd, 'from'), 'utf8'));
});

test.each([
  [['from'], 'USAGE'],
  [['from', '-'], 'LOG_READ_ONLY'],
])('refuses the operands %j as %s', async (operands, code) => {
  expect((await copied(temporaryFolder(), ...operands)).diagnostics).toMatchObject([{ code }]);
});
