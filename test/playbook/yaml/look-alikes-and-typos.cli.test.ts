import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function plan(files: Record<string, string | Buffer>, ...flags: string[]) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries({ 'p.yaml': FOLDER_PLAYBOOK, ...files }))
    writeFileSync(join(cwd, name), text);
  return runInfra(['plan', 'p.yaml', '--offline', '--no-save', ...flags], { cwd });
}
const edited = (from: string, to: string) => plan({ 'p.yaml': FOLDER_PLAYBOOK.replace(from, to) });

test.each(['x #1 y', '#1', '&co ltd', '! now', '*now'])('--set keeps the text %j whole', async (text) => {
  expect((await plan({}, '--set', `name=${text}`)).stderr).toContain(`"${text}"`);
});

test.each([
  ['"{{ workload.name }}"', '{{ workload.name }}'],
  ['"{{ workload.name }}"', 'a-{{ workload.name }}'],
  ['enforce', '{{ workload.name }}'],
  ['enforce', '{{ workload.name }}-x'],
])('an unquoted template is one error that says so: %s as %s', async (from, to) => {
  const { code, stderr } = await edited(from, to);
  expect(code).toBe(3);
  expect(stderr).toMatch(/not quoted.*\n1 error/s);
});

test.each([
  ['  reconcile', '\u00a0\u00a0reconcile', 'no-break space (U+00A0)'],
  ['reconcile: ', 'reconcile:\u00a0', 'no-break space (U+00A0)'],
  ['parent', 'p\u0430rent', 'Cyrillic letter in a Latin word (U+0430)'],
  ['789012', '789012\u200b', 'invisible character (U+200B)'],
  ['name: shared', 'name: sh\u0430red', 'p.yaml:3:21'],
  ['name: shared', 'name: \u201cshared\u201d', 'typographic quote'],
])('a look-alike is named: %j as %j', async (from, to, words) => {
  expect((await edited(from, to)).stderr).toContain(words);
});

test('other alphabets and comments are left alone', async () => {
  expect((await edited('shared }', 'Общая-prod } # a\u00a0note')).stderr).not.toContain('LOOK_ALIKE');
});

test.each([
  ['stack:', 'stack: expected a string, not nothing'],
  ['playbooks: org.yaml', 'expected a list'],
  ['parallelism: 0', 'expected at least 1'],
  ['ignore: [{ urn: a }]', 'reason: expected a string, but it is missing'],
  ['ignore: [{ urn: a, reason: b, until: 2027-02-30 }]', 'must be a date'],
])('infra.yaml says what it expects of %j', async (text, words) => {
  expect(await plan({ 'infra.yaml': text })).toMatchObject({ code: 3, stderr: expect.stringContaining(words) });
});

test('a workload file and infra.yaml may be UTF-16', async () => {
  const utf16 = (text: string) => Buffer.from(`\ufeff${text}\r\n`, 'utf16le');
  const { stdout } = await plan(
    { 'w.yaml': utf16('name: other'), 'infra.yaml': utf16('stack: wide') },
    '--workload',
    'w.yaml',
  );
  expect(stdout).toMatch(/stack wide.*"other"/s);
});
