import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../../support/program/cli-host.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const cwd = temporaryFolder();
const explain = (...words: string[]) => infraInside(['explain', ...words], { cwd });

test("describes each key of the manual's tables in the manual's words", async () => {
  const pages = ['reference/playbook.md', 'guides/modules.md'].map((page) =>
    readFileSync(join(ROOT, 'docs', page), 'utf8'),
  );
  const tables = pages.join('').match(/generated: (?!CALLER)\w+_KEYS.*?<!-- end/gs) ?? [];
  const rows = [...tables.join('').matchAll(/^\| `(\w+)` \| (.*) \|$/gm)];
  const rare = [...tables.join('').matchAll(/(?<=^The table leaves out.*: .*)`(\w+)`/gm)];
  expect(rows.length + rare.length).toBeGreaterThan(65);
  for (const [, key = ''] of rare) expect((await explain(key)).stdout, key).toContain(`${key}: a key of`);
  for (const [, key = '', meaning = ''] of rows)
    expect((await explain(key)).stdout.replace(/\s+/g, ' '), key).toContain(meaning);
});

test.each([
  ['defaults', /a key of a playbook.*The keys of defaults:.* prune/s],
  ['playbook', /apiVersion, .*outputs/s],
  ['reconcile', /a key of a step, or of defaults\n.*Value: report, enforce or adopt/s],
  ['defaults.prune', /^prune: a key of defaults/],
  ['require_org', /a key of a guard.*organisation number/s],
  ['ignore_file', /a key of a fileset.*\.gitignore/s],
  ['exclusive', /^exclusive: a key of infra\.yaml\n.*another stack's resource/s],
  ['expose_env', /^expose_env: a key of config\.yaml\n.*secret environment variables/s],
  ['public_env', /^public_env: a key of config\.yaml\n.*plain values/s],
  ['ephemeral', /^ephemeral: a key of a stack in infra\.yaml\n/],
  ['environments', /a key of infra\.yaml.*The keys of an environment in infra\.yaml:.* after/s],
  ['eventlog', /a key of infra\.yaml.*a key of config\.yaml/s],
  ['retry', /has no effect/],
  ['secret', /an input's declaration.*google\.secretmanager\.secrets/s],
])('explains %s', async (subject, text) => {
  expect(await explain(subject)).toMatchObject({ code: 0, stdout: expect.stringMatching(text) });
});

test('a key that is also a code in lower case keeps the JSON of the code', async () => {
  expect(JSON.parse((await explain('guard', '--format', 'json')).stdout)).toMatchObject({
    key: 'guard',
    code: 'GUARD',
    exit_code: 5,
  });
});

test('a folder does not hide the key of its name', async () => {
  mkdirSync(join(cwd, 'data'));
  writeFileSync(join(cwd, 'data/teams.yaml'), 'web: 1');
  expect((await explain('data')).stdout).toContain('a key of a playbook');
});

test.each([
  ['for_each', 'loop'],
  ['count', 'loop'],
  ['lookup', '`files`'],
  ['templatefile', '`files`'],
  ['variables', 'workload'],
  ['depend_on', '"depends_on"'],
  ['defualts', '"defaults"'],
])('leads from %s to %s', async (word, key) => {
  expect(await explain(word)).toMatchObject({ code: 3, stderr: expect.stringContaining(key) });
});
