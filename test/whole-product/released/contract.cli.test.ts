// What the last release's manual promises to programs. A break is listed here, and has a step in the CHANGELOG.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { EXIT } from '../../../src/library/exit-codes.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { linesOf } from '../../support/program/cli-process.ts';
import { CONTRACT } from './fixtures.ts';
import { lostKeys } from './lost-keys.ts';

/** By schema, the paths that today's lacks on purpose. */
const WITHDRAWN: Readonly<Record<string, readonly string[]>> = {};

/** No run can give these any longer. */
const WITHDRAWN_CODES: readonly string[] = ['OPEN_TO_EVERYBODY', 'PLAYBOOK_CHANGED', 'UNPROTECTED_DATA'];

const rowsOf = (file: string) => linesOf(readFileSync(join(CONTRACT, file), 'utf8')).map((line) => line.split(' '));
const schemaText = (name: string) => String(gunzipSync(readFileSync(join(CONTRACT, `${name}.schema.json.gz`))));

test.each(rowsOf('flags.txt'))('%s has its flags', async (command, ...flags) => {
  const { stdout } = await runInfra([command, '--help']);
  expect(stdout.match(/(?<=^ {2}(-\w, )?)--?[a-z-]+/gm)).toEqual(expect.arrayContaining(flags));
});

test('each error code has its exit code', async () => {
  const codes = rowsOf('codes.txt').filter(([code = '']) => !WITHDRAWN_CODES.includes(code));
  const now = [];
  for (const [code = ''] of codes) {
    const explained = JSON.parse((await runInfra(['explain', code, '--format', 'json'])).stdout);
    now.push([explained.code, String(explained.exit_code ?? 'none')]);
  }
  expect(now).toEqual(codes);
});

test('each exit code exists', () => {
  expect(Object.values(EXIT).map(String)).toEqual(expect.arrayContaining(rowsOf('exit-codes.txt').flat()));
});

test.each(['playbook', 'config', 'policy', 'plan', 'report', 'fact', 'event'])(
  'the schema %s has its keys, with their types and values',
  async (name) => {
    const now = JSON.parse((await runInfra(['schema', name])).stdout);
    expect(lostKeys(JSON.parse(schemaText(name)), now)).toEqual(WITHDRAWN[name] ?? []);
  },
);

test.each([
  ['config', '"expose_env":', '.expose_env'],
  ['playbook', '"ackDeadlineSeconds":', '(google.pubsub.subscriptions.ensure).input.ackDeadlineSeconds'],
  ['plan', '"data-loss"', ' = "data-loss"'],
  ['event', '"const":"drift_result"', '(drift_result)'],
])('the comparison of the schema %s notices the loss of %s', (name, text, path) => {
  const renamed = schemaText(name).replaceAll(text, text.replace(/\w(?=":?$)/, 'X'));
  expect(lostKeys(JSON.parse(schemaText(name)), JSON.parse(renamed)).join('\n')).toContain(path);
});
